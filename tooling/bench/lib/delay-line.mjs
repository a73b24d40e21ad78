/**
 * Returns a function that delays deliveries and keeps their order. Node's timers count whole milliseconds, so a delivery
 * waits up to one more; it never waits less.
 * @returns {(delayMs: number, deliver: () => void) => void}
 */
export function delayLine() {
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

  return (delayMs, deliver) => {
    if (delayMs === 0 && held.length === 0) return deliver();
    held.push({ dueAt: performance.now() + delayMs, deliver });
    schedule();
  };
}
