/**
 * The stages of a write and their source files. The first match wins.
 * @type {readonly [string, RegExp][]}
 */
const stages = [
  ['the clients that measure', /\/tooling\/bench\//],
  ['disk', /\/packages\/storage-|\/better-sqlite3\/|\/core\/dist\/(disk|storage)\//],
  ['network', /\/packages\/(transport-|wire\/)|\/protobufjs\//],
  ['log: entries and their checksums', /\/core\/dist\/(log\/|contracts\/entry-block)/],
  ['consensus', /\/core\/dist\/consensus\//],
  ['apply and answer', /\/core\/dist\/node\/(raft-node|writes\/|apply\/|config\/codecs|loop\/pending-calls)/],
  ['the rest of the node', /\/core\/dist\//],
];

/** Node's event loop, streams and promises, when no stage above is the caller. */
export const elsewhere = 'event loop';

/** @param {{ functionName: string, url: string }} frame */
export function stageOfFrame({ functionName, url }) {
  if (functionName === '(garbage collector)') return 'garbage collection';
  return stages.find(([, pattern]) => pattern.test(url))?.[0];
}
