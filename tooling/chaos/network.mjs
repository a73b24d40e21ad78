import { once } from 'node:events';
import { connect, createServer } from 'node:net';

/**
 * What happens to bytes from one host to another. `reset`: connections are broken. `hold`: bytes arrive after the heal.
 * `dead`: the connection stays open and silent for ever, also after the heal.
 * @typedef {'reset' | 'hold' | 'dead'} Mode
 */

/** @param {string} host @param {(socket: import('node:net').Socket) => void} onConnection */
async function listen(host, onConnection) {
  const server = createServer({ noDelay: true }, onConnection);
  await once(server.listen(0, host), 'listening');
  return /** @type {import('node:net').AddressInfo} */ (server.address()).port;
}

/** A proxy in front of each node. Unlike `TcpProxy` it tells senders apart, by source address, and cuts one direction. */
export class Network {
  /** How often a cut has stopped traffic: the evidence that a partition happened. */
  blocked = 0;
  /** @type {Map<string, Mode>} */
  #cuts = new Map();
  /** The port at which each host is proxied now. @type {Map<string, number>} */
  #ports = new Map();
  /** @type {Set<() => void>} */
  #flushes = new Set();

  /**
   * Proxies `host:port` at a new port, which it returns. The previous one resets every connection from now on.
   * @param {string} host
   * @param {number} port
   */
  async expose(host, port) {
    const exposed = await listen(host, (near) => {
      if (near.localPort === this.#ports.get(host)) this.#carry(near, host, port);
      else near.destroy();
    });
    this.#ports.set(host, exposed);
    return exposed;
  }

  /** @param {string} from @param {string} to @param {Mode} mode */
  cut(from, to, mode) {
    this.#cuts.set(`${from}>${to}`, mode);
  }

  heal() {
    this.#cuts.clear();
    for (const flush of this.#flushes) flush();
  }

  /** @param {import('node:net').Socket} near @param {string} host @param {number} port */
  #carry(near, host, port) {
    const far = connect({ host, port, noDelay: true });
    let isDead = false;
    for (const { source, sink, link } of [
      { source: near, sink: far, link: `${near.remoteAddress}>${host}` },
      { source: far, sink: near, link: `${host}>${near.remoteAddress}` },
    ]) {
      /** Null is the end of the stream. @type {(Buffer | null)[]} */
      const queue = [];
      const flush = () => {
        for (const chunk of queue.splice(0)) {
          if (chunk === null) this.#flushes.delete(flush);
          if (isDead) continue;
          if (chunk === null) sink.destroySoon();
          else if (sink.writable) sink.write(chunk);
        }
      };
      const receive = (/** @type {Buffer | null} */ chunk) => {
        const mode = this.#cuts.get(link);
        queue.push(chunk);
        if (mode !== undefined) this.blocked++;
        if (mode === 'reset') for (const socket of [near, far]) socket.destroy();
        isDead ||= mode === 'dead';
        if (mode !== 'hold') flush();
      };
      this.#flushes.add(flush);
      source
        .on('data', receive)
        .on('close', () => receive(null))
        .on('error', () => {});
    }
  }
}
