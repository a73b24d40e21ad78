export { defineStateMachine } from './define.js';
export type { Client, DefinedStateMachine, Definition, Message } from './types.js';
export { copy } from './values/copy.js';
