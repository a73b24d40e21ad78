/** The leader of the probe, and the clients that call it. */
import { connect } from 'node:net';
import { runLoad } from '../lib/load.mjs';
import { serve } from '../lib/worker.mjs';
import { encodeFrame, FrameReader } from './frames.mjs';
import { ProbeLog } from './log.mjs';

/** @typedef {{ command: Uint8Array, resolve: () => void }} Waiting */

/**
 * Minimal replication without failure handling. One batch at a time is sent to both followers and written locally in
 * parallel. It is acknowledged when it is on this disk and one other. The next batch accumulates meanwhile.
 */
class ProbeLeader {
  #log;
  #sockets;
  /** How many commands each follower has acknowledged. */
  #acknowledged;
  /** @type {Waiting[]} */
  #waiting = [];
  /** @type {Waiting[]} */
  #batch = [];
  #scheduled = false;
  #sent = 0;
  #written = 0;

  /**
   * @param {ProbeLog} log
   * @param {import('node:net').Socket[]} sockets
   */
  constructor(log, sockets) {
    this.#log = log;
    this.#sockets = sockets;
    this.#acknowledged = sockets.map(() => 0);
    for (const [follower, socket] of sockets.entries()) {
      const reader = new FrameReader();
      socket.on('data', (piece) => {
        reader.push(piece, (count) => {
          this.#acknowledged[follower] = (this.#acknowledged[follower] ?? 0) + count;
        });
        this.#settle();
      });
    }
  }

  /** Whether every follower has everything. */
  get isSettled() {
    return this.#acknowledged.every((count) => count === this.#sent);
  }

  /** Resolves when the command is on two of three disks. @param {Uint8Array} command @returns {Promise<void>} */
  append(command) {
    return new Promise((resolve) => {
      this.#waiting.push({ command, resolve });
      this.#schedule();
    });
  }

  #schedule() {
    if (this.#scheduled || this.#batch.length > 0) return;
    this.#scheduled = true;
    setImmediate(() => this.#replicate());
  }

  #replicate() {
    this.#scheduled = false;
    this.#batch = this.#waiting;
    this.#waiting = [];
    const commands = this.#batch.map(({ command }) => command);
    const frame = encodeFrame(commands);
    for (const socket of this.#sockets) socket.write(frame);
    this.#sent += commands.length;
    this.#log.append(commands);
    this.#written = this.#sent;
    this.#settle();
  }

  #settle() {
    if (this.#written < this.#sent || Math.max(...this.#acknowledged) < this.#sent) return;
    const batch = this.#batch;
    this.#batch = [];
    for (const { resolve } of batch) resolve();
    if (this.#waiting.length > 0) this.#schedule();
  }
}

/** @type {ProbeLeader | undefined} */
let leader;

const methods = {
  /**
   * @param {string} path where its log goes
   * @param {number[]} ports of the followers
   */
  async start(path, ports) {
    const sockets = ports.map((port) => connect({ port, host: '127.0.0.1', noDelay: true }));
    await Promise.all(sockets.map((socket) => new Promise((resolve) => socket.once('connect', resolve))));
    leader = new ProbeLeader(new ProbeLog(path), sockets);
  },
  /** @param {import('../lib/load.mjs').Load & { bytes: number }} load */
  async load(load) {
    const probe = /** @type {ProbeLeader} */ (leader);
    const command = Buffer.alloc(load.bytes, 7);
    const window = await runLoad(load, () => probe.append(command));
    while (!probe.isSettled) await new Promise((resolve) => setTimeout(resolve, 1));
    return window;
  },
};

/** @typedef {typeof methods} LeaderMethods */

serve(methods);
