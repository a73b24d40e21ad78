import { delayLine } from '../lib/delay-line.mjs';

/**
 * Holds back every message that `transport` receives for half a round trip, in order.
 * @param {import('@raft/core').Transport} transport is changed
 * @param {number} roundTripMs
 */
export function delayMessages(transport, roundTripMs) {
  const start = transport.start.bind(transport);
  const after = delayLine();
  transport.start = (context) =>
    start({
      ...context,
      onMessage(from, message) {
        after(roundTripMs / 2, () => context.onMessage(from, message));
      },
    });
}
