const { MultiSemaphore } = require("../dist/index.cjs");

module.exports = { __esModule: true, default: MultiSemaphore };
