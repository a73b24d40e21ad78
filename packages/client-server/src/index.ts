export type { Carrier, ClientConnection, ConnectionOptions, Permit, StateCalls } from './contracts.js';
export { ClientServer, type ClientServerOptions } from './server.js';
