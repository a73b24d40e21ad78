export { connect } from './connect.js';
export type { ClientTls, ConnectOptions } from './options.js';
export type { CloseOptions, RemoteNode } from './remote-node.js';
