const { LostLockError } = require("../../dist/index.cjs");

module.exports = { __esModule: true, default: LostLockError };
