export { defineStateMachine } from './define.js';
export type { Client, DefinedStateMachine, Definition, Message } from './types.js';
