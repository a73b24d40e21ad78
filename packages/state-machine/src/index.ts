export { defineStateMachine } from './define.js';
export type { Client, CommandTransaction, DefinedStateMachine, Definition, Message } from './types.js';
export { copy } from './values/copy.js';
