export { ExitCode } from './exit-codes.js';
export type { Io } from './io.js';
export { type NodeProgram, runNodeProcess } from './launcher/node-process.js';
export { run } from './program.js';
