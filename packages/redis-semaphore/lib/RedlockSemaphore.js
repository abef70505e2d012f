const { RedlockSemaphore } = require("../dist/index.cjs");

module.exports = { __esModule: true, default: RedlockSemaphore };
