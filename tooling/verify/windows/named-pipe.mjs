/** The name of the member's pipe, which every user can list, is of no use without the keys in the directory. */
import assert from 'node:assert/strict';
import { subscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { joinCluster } from '@raft/node';
import { joined } from './processes.mjs';

let path = '';
subscribe('tracing:net.server.listen:asyncStart', (message) => {
  path = /** @type {{ options: { path: string } }} */ (message).options.path;
});
const member = await joinCluster({ dir: 'piped', thread: false });
assert.ok(path.startsWith('\\\\.\\pipe\\raft-'));

const hello = Buffer.from(JSON.stringify({ type: 'hello', release: 14, visit: 'admin' }));
const client = connect(path).resume();
await once(client, 'connect');
client.write(Buffer.concat([Buffer.of(0, 0, 0, 0, hello.length), hello]));
await Promise.race([once(client, 'close'), once(client, 'data')]);
assert.equal(client.bytesRead, 0);
await member.stop();

// A listener that takes the free name gets no frame, and does not prevent the next start.
let received = '';
const other = createServer((socket) => socket.on('data', (chunk) => (received += chunk)).on('error', () => {}));
await once(other.listen({ path }), 'listening');
await (await joined('piped')).kill();
other.close();
assert.notEqual(received, '');
assert.doesNotMatch(received, /hello/);
