export type { MapNode } from './backend.js';
export type { EtcdServerOptions } from './options.js';
export { type EtcdServer, etcdServer } from './server.js';
