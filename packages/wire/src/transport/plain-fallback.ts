/**
 * Plain connections of a node that has a secret. They serve peers without a secret under `allowUnauthenticated`. Any other
 * peer learns from one why it is rejected.
 */
import type { Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { type ClusterKey, keyedClientOptions } from './keys.js';

/** The connections that one dial tries: one with each key, and then a plain one. */
export class DialAttempts {
  /** The first is the current attempt. Undefined stands for a connection without a key. */
  #attempts: readonly (ClusterKey | undefined)[];
  #hasNext = false;
  #isBlocked = false;

  /** @param keys empty if the secret does not encrypt */
  constructor(private readonly keys: readonly ClusterKey[]) {
    this.#attempts = [...keys, undefined];
  }

  /** The TLS options of the current attempt. */
  get options(): ConnectionOptions | undefined {
    const [key] = this.#attempts;
    // A port that is closed or silent is the same for every attempt, and the failover must learn of it at once.
    const onOffered = (): void => {
      this.#hasNext = this.#attempts.length > 1;
      this.#isBlocked = !this.#hasNext;
    };
    return key && keyedClientOptions(key, onOffered);
  }

  /** Whether the repeated attempt has failed, although the peer has that key. */
  get isBlocked(): boolean {
    return this.#isBlocked;
  }

  /** The peer has answered, so the current attempt decides the dial. */
  onAnswer(): void {
    this.#hasNext = false;
    this.#isBlocked = false;
  }

  /** Call it when a connection has closed. Returns whether another attempt follows. */
  advance(): boolean {
    if (!this.#hasNext) return false;
    this.#hasNext = false;
    this.#attempts = this.#attempts.slice(1);
    return true;
  }

  /**
   * Whether a connection on which the peer has proved `key` must be closed, because it is plain.
   * The peer may have started after the attempt with that key, so that one is repeated once.
   */
  rejects(key: ClusterKey): boolean {
    if (this.keys.length === 0 || this.#attempts[0] !== undefined) return false;
    this.#attempts = [undefined, key];
    this.#hasNext = true;
    return true;
  }
}

/** The type and the version of a TLS record. */
const tlsPrefixBytes = 3;

/** No handshake frame, HTTP request or HTTP/2 preface begins as a TLS handshake does. */
const beginsTls = ([type, major, minor = 0]: Buffer): boolean => type === 22 && major === 3 && minor > 0;

/** Waits for the first bytes of an accepted socket, and leaves them unread. */
export function detectTls(socket: Socket, onDetected: (isTls: boolean) => void): void {
  const onReadable = (): void => {
    // All that has arrived stays one chunk. Node's HTTP/2 throws an uncaught error if an earlier chunk ends its session.
    const prefix: Buffer | null = socket.read(Math.max(tlsPrefixBytes, socket.readableLength));
    if (prefix === null || prefix.length < tlsPrefixBytes) return;
    socket.off('readable', onReadable).unshift(prefix);
    onDetected(beginsTls(prefix));
  };
  socket.on('readable', onReadable);
}
