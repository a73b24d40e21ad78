/**
 * Holds back every message that `transport` receives for half a round trip, in order. Node's timers count whole
 * milliseconds, so a message waits up to one more; it never waits less.
 * @param {import('@raft/core').Transport} transport is changed
 * @param {number} roundTripMs
 */
export function delayMessages(transport, roundTripMs) {
  const start = transport.start.bind(transport);
  /** @type {{ dueAt: number, deliver: () => void }[]} */
  const held = [];
  let isScheduled = false;

  function schedule() {
    if (isScheduled || held[0] === undefined) return;
    isScheduled = true;
    setTimeout(deliverDue, Math.max(1, held[0].dueAt - performance.now()));
  }

  function deliverDue() {
    const now = performance.now();
    while (held[0] !== undefined && held[0].dueAt <= now) held.shift()?.deliver();
    isScheduled = false;
    schedule();
  }

  transport.start = (context) =>
    start({
      ...context,
      onMessage(from, message) {
        held.push({ dueAt: performance.now() + roundTripMs / 2, deliver: () => context.onMessage(from, message) });
        schedule();
      },
    });
}
