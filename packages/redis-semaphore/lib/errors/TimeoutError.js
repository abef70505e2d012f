const { TimeoutError } = require("../../dist/index.cjs");

module.exports = { __esModule: true, default: TimeoutError };
