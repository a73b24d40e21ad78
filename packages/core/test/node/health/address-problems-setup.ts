import { memoryTransport } from '../../../src/index.js';
import { addressOf } from '../support/cluster.js';

export const ids = ['a', 'b', 'c'];
const addressProblem = { message: 'the look-up has failed', nextStep: 'check DNS' };

/** Starts members whose transports report a failed look-up for the peers in `failing`. */
export async function startWithNames(cluster, failing, started = ids, options = {}) {
  for (const id of started) {
    const transport = memoryTransport({ network: cluster.network, port: addressOf(id).port });
    const peers = () => failing.map((id) => ({ id, queuedBytes: 0, addressProblem }));
    transport.stats = () => ({ sent: {}, received: {}, peers: peers() });
    await cluster.start(id, { transport, ...options });
  }
}
