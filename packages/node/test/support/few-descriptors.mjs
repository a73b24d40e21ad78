/** Uses a feature for the first time while the process has only `spare` free file descriptors, and again afterwards. */
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { get } from 'node:http';
import { clientProtocol } from '@raft/base/client-protocol';
import { queue } from '@raft/coordination';
import { embeddedMember } from '../../../../tooling/vitest/embedded-member.mjs';

const [feature, dir, port, adminPort, spare] = process.argv.slice(2);
const isRemote = feature === 'a remote client';
const { kv, node } = await embeddedMember({
  id: 'a',
  peers: [`a=127.0.0.1:${port}`],
  dir,
  ...(isRemote && { adminPort: Number(adminPort) }),
  config: { observability: { logging: { level: 'error' } } },
});

/** Without `@raft/client`, which would load `ws` for the server too. */
async function shakeHands() {
  const headers = {
    connection: 'upgrade',
    upgrade: 'websocket',
    'sec-websocket-version': '13',
    'sec-websocket-key': Buffer.alloc(16).toString('base64'),
    'sec-websocket-protocol': clientProtocol,
  };
  const request = get(`http://127.0.0.1:${adminPort}/client`, { headers });
  const [{ statusCode }] = await Promise.race([once(request, 'upgrade'), once(request, 'response')]);
  if (statusCode !== 101) throw new Error(`the handshake was answered with ${statusCode}`);
}

const use = {
  'a remote client': shakeHands,
  'the metrics': () => node.metricsOnDemand(),
  'a traced job': () => {
    // An OpenTelemetry SDK registers itself here.
    globalThis[Symbol.for('opentelemetry.js.api.1')] = {};
    return queue(kv, 'q').push(1);
  },
}[feature];

const taken = [];
try {
  for (;;) taken.push(openSync('/dev/null'));
} catch {
  for (const descriptor of taken.splice(0, Number(spare))) closeSync(descriptor);
  // One for each end of the connection.
  if (isRemote) for (const descriptor of taken.splice(-2)) closeSync(descriptor);
}
await use().catch((error) => {
  if (spare !== '0' || error.code !== 'RAFT_OVERLOADED') throw error;
});
for (const descriptor of taken) closeSync(descriptor);
await use();
process.stdout.write('works\n', () => process.exit());
