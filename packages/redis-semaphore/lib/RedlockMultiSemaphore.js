const { RedlockMultiSemaphore } = require("../dist/index.cjs");

module.exports = { __esModule: true, default: RedlockMultiSemaphore };
