export type { Carrier, ClientConnection, ConnectionOptions, Permit } from './contracts.js';
export { ClientServer, type ClientServerOptions } from './server.js';
