/**
 * What the CLI needs to import an etcd cluster's keys. It can change in any minor version.
 * @internal
 * @module
 */

export { etcdClient } from './etcd-client.js';
