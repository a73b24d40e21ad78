// Libraries that many programs never need, and that synchronous code uses. A bundler finds a `require` in CommonJS, but not
// one that comes from `createRequire`.
exports.loadPino = () => require('pino');
exports.loadPinoPretty = () => require('pino-pretty');
exports.loadYaml = () => require('yaml');
