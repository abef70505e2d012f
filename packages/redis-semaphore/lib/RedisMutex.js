const { Mutex } = require("../dist/index.cjs");

module.exports = { __esModule: true, default: Mutex };
