import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { freePorts } from '../../processes/ports.mjs';
import { delayLine } from '../lib/delay-line.mjs';
import { median } from '../lib/statistics.mjs';

/**
 * @typedef {{ port: number, hiddenPort: number }} Route others connect to `port`, and the server listens on `hiddenPort`
 * @typedef {import('node:net').Socket} Socket
 */

const host = '127.0.0.1';

/** Proxies on loopback that delay bytes, so that a protocol's own flow control meets the delay too. */
export class Network {
  roundTripMs = 0;
  /** @type {import('node:net').Server[]} */
  #servers = [];

  /** @param {number} count @returns {Promise<Route[]>} */
  async routes(count) {
    return Promise.all(
      (await freePorts(count)).map(async (hiddenPort) => ({ port: await this.#proxy(hiddenPort), hiddenPort })),
    );
  }

  /** The time of an echo. It is longer than `roundTripMs`, because timers fire late. */
  async measureMs() {
    const echoPort = await this.#listen((socket) => socket.pipe(socket));
    const socket = connect({ host, port: await this.#proxy(echoPort), noDelay: true });
    const timesMs = [];
    while (timesMs.length < 21) {
      const startedAt = performance.now();
      socket.write('x');
      await once(socket, 'data');
      timesMs.push(performance.now() - startedAt);
    }
    socket.end();
    return median(timesMs);
  }

  close() {
    for (const server of this.#servers) server.close();
  }

  /** @param {number} port */
  #proxy(port) {
    return this.#listen((near) => {
      const far = connect({ host, port, noDelay: true });
      this.#carry(near, far);
      this.#carry(far, near);
    });
  }

  /** @param {(socket: Socket) => void} onConnection */
  async #listen(onConnection) {
    const server = createServer({ noDelay: true }, onConnection);
    this.#servers.push(server);
    await once(server.listen(0, host), 'listening');
    return /** @type {import('node:net').AddressInfo} */ (server.address()).port;
  }

  /** @param {Socket} source @param {Socket} sink */
  #carry(source, sink) {
    const after = delayLine();
    source.on('data', (chunk) => after(this.roundTripMs / 2, () => sink.write(chunk)));
    source.on('close', () => after(this.roundTripMs / 2, () => sink.destroySoon()));
    source.on('error', () => {});
  }
}

/** @param {number} port */
export async function isListening(port) {
  const socket = connect({ host, port });
  const [{ status }] = await Promise.allSettled([once(socket, 'connect')]);
  socket.destroy();
  return status === 'fulfilled';
}
