/**
 * Full-size checks of the transports.
 *
 *   npm run verify -- transport [kits wires rotation]
 */
import { passes, runParts } from '../lib/parts.mjs';

const names = ['tcp', 'grpc'];

const parts = {
  /** Every combination of TLS, cluster secret and compression, ten times the corrupt streams, 1,000 unidentified connections. */
  async *kits() {
    for (const name of names)
      yield passes(`packages/transport-${name}/test/conformance`, { RAFT_TRANSPORT_EFFORT: '10' });
  },
  /** Real processes that are killed under load, over each wire. */
  async *wires() {
    for (const wire of names.flatMap((name) => ['', '+deflate', '+tls', '+tls+deflate'].map((more) => name + more))) {
      yield passes('apps/cluster/test/kill', { RAFT_KILL_WIRE: wire });
    }
  },
  /** A running cluster whose authority and certificates are all replaced. */
  async *rotation() {
    yield passes('apps/cluster/test/certificates');
  },
};

/** @param {{ args: string[] }} context */
export const run = ({ args }) => runParts(parts, args);
