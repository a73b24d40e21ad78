import { subscribe } from 'node:diagnostics_channel';

let connectErrors: WeakSet<object> | undefined;

/**
 * Starts to record the errors with which Node's `fetch` fails to open a connection: in the name's look-up, in TCP, at a proxy or in
 * the TLS handshake. An error's code does not tell: `ECONNRESET` occurs both in a handshake and after a request was sent.
 */
export function recordConnectErrors(): void {
  if (connectErrors !== undefined) return;
  const errors = new WeakSet<object>();
  connectErrors = errors;
  subscribe('undici:client:connectError', (message) => errors.add(Object(Object(message).error)));
}

/** Whether `fetch` threw this before it had a connection, so that it certainly sent nothing. */
export function failedToConnect(thrown: unknown): boolean {
  return connectErrors?.has(Object(thrown).cause) ?? false;
}
