// Loads the parser at its first use. Only CommonJS can do that synchronously and in a way that bundlers follow.
exports.loadCronParser = () => require('cron-parser');
