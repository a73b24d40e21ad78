import { IncomingMessage, STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import { problemResponse } from '@raft/middleware';

const asksForUpgrade = Symbol('asksForUpgrade');

/**
 * A server that listens for `upgrade` gets every request with that header there, including the offer of HTTP/2 that
 * curl and Java add to ordinary requests. With this class only WebSocket handshakes count as upgrades.
 */
export class AdminMessage extends IncomingMessage {
  declare [asksForUpgrade]: boolean | null;

  get upgrade(): boolean {
    if (this[asksForUpgrade] !== true) return false;
    return this.method === 'CONNECT' || this.headers.upgrade?.toLowerCase() === 'websocket';
  }

  set upgrade(value: boolean | null) {
    this[asksForUpgrade] = value;
  }
}

/** A handshake as a web request. Its method is POST, because the connection can make changes. */
export function handshakeOf({ headers, url = '/', socket }: IncomingMessage): Request {
  const scheme = 'encrypted' in socket ? 'https' : 'http';
  const given = `${scheme}://${headers.host ?? ''}`;
  const origin = URL.canParse(given) ? new URL(given).origin : `${scheme}://localhost`;
  const pairs = Object.entries(headers).map(([name, value]): [string, string] => [name, String(value)]);
  return new Request(origin + (url.startsWith('/') ? url : '/'), { method: 'POST', headers: pairs });
}

/** Responds to a handshake with a problem document, and disconnects. */
export async function rejectHandshake(socket: Duplex, error: unknown): Promise<void> {
  const response = problemResponse(error, { leader: null, leaderUrl: null });
  const body = await response.text();
  const headers = [...response.headers, ['connection', 'close'], ['content-length', Buffer.byteLength(body)]];
  const head = headers.map(([name, value]) => `${name}: ${value}\r\n`).join('');
  socket.end(`HTTP/1.1 ${response.status} ${STATUS_CODES[response.status]}\r\n${head}\r\n${body}`, () =>
    socket.destroy(),
  );
}
