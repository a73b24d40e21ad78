import type { PeerAddress, RaftError } from '@raft/core';
import type { CircuitBreaker } from '@raft/resilience';
import type { Environment } from './environment.js';
import type { Purpose } from './handshakes.js';
import { Outbound, type OutboundEvents } from './outbound.js';

/** An outbound connection, pending or established. */
export type Dialled = Pick<Outbound, 'session' | 'lastResponseAt' | 'probe' | 'touch' | 'drain' | 'close'>;

/** Dials, or calls `onDown` at once if `circuit` is open. The circuit records the handshake's result. */
export function dialThrough(
  circuit: CircuitBreaker,
  peer: PeerAddress,
  purpose: Purpose,
  environment: Environment,
  events: OutboundEvents,
): Dialled {
  let outbound: Outbound | undefined;
  const dialledAt = environment.context.clock.now();
  let closed = false;
  let settle = () => {};
  const attempt = () =>
    new Promise<void>((resolve, reject) => {
      settle = resolve;
      if (closed) return resolve();
      const onUp: OutboundEvents['onUp'] = (connection, agreement) => {
        resolve();
        events.onUp(connection, agreement);
      };
      const onDown = (reason: RaftError) => {
        reject(reason);
        events.onDown(reason);
      };
      outbound = new Outbound(peer, purpose, environment, { ...events, onUp, onDown });
    });
  circuit.run(attempt).catch((reason: RaftError) => {
    // Otherwise the connection has already reported the failure.
    if (outbound === undefined && !closed) events.onDown(reason);
  });
  return {
    get session() {
      return outbound?.session;
    },
    get lastResponseAt() {
      return outbound?.lastResponseAt ?? dialledAt;
    },
    probe: () => outbound?.probe(),
    touch: () => outbound?.touch(),
    drain: (onDone) => outbound?.drain(onDone),
    close() {
      closed = true;
      settle();
      outbound?.close();
    },
  };
}
