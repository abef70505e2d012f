const { RedlockMutex } = require("../dist/index.cjs");

module.exports = { __esModule: true, default: RedlockMutex };
