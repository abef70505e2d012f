const { Semaphore } = require("../dist/index.cjs");

module.exports = { __esModule: true, default: Semaphore };
