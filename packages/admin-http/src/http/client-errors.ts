import { STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import { ownProblem } from './own-problem.js';

interface Timeouts {
  readonly headersTimeout: number;
  readonly requestTimeout: number;
}

function describe(code: string | undefined, { headersTimeout, requestTimeout }: Timeouts): [number, string] {
  if (code === 'HPE_HEADER_OVERFLOW') return [431, 'the headers are too large'];
  if (code !== 'ERR_HTTP_REQUEST_TIMEOUT') {
    return [400, 'the request is not valid HTTP; check whether the URL needs http or https'];
  }
  return [
    408,
    `the request took too long; send the headers within ${headersTimeout} ms, and all of it within ${requestTimeout} ms`,
  ];
}

/** Responds to a request that Node's parser rejected, with a problem document instead of Node's empty body, and disconnects. */
export function rejectClient(
  error: NodeJS.ErrnoException,
  socket: Duplex,
  timeouts: Timeouts,
  isResponding: boolean,
): void {
  if (socket.writable && !isResponding) {
    const [status, detail] = describe(error.code, timeouts);
    const body = ownProblem(status, detail);
    const head = `Connection: close\r\nContent-Type: application/problem+json\r\nContent-Length: ${body.length}`;
    socket.write(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n${head}\r\n\r\n${body}`);
  }
  socket.destroy();
}
