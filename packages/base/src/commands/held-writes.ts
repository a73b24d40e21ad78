/**
 * Sends the writes that a recipe has held back to batch them. Every other write calls it first, so that commands keep
 * the order of their calls. There is one for the whole process, because many clients can share a node, and sending
 * early is always safe.
 */

let sendHeld: (() => void) | undefined;

/** Registers `send` to be called once, before the next write. */
export function beforeNextWrite(send: () => void): void {
  if (sendHeld !== send) sendHeldWrites();
  sendHeld = send;
}

export function sendHeldWrites(): void {
  const send = sendHeld;
  sendHeld = undefined;
  send?.();
}
