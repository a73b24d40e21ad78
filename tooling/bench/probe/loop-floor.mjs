/** What any leader must do at a steady rate: be woken by a timer, write to two sockets, and read two responses. No Raft, no disk. */
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { overdueShare, watchEventLoop, writeSteadily } from '../cluster/steady-load.mjs';
import { serve } from '../lib/worker.mjs';

/** @type {import('node:net').Socket[]} */
let followers = [];

const methods = {
  /** Responds to each message after `syncMs`. Returns the port. @param {number} syncMs */
  async follow(syncMs) {
    const server = createServer({ noDelay: true }, (socket) => {
      socket.on('error', () => {}).on('data', () => setTimeout(() => socket.write('.'), syncMs));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return /** @type {import('node:net').AddressInfo} */ (server.address()).port;
  },
  /** @param {number[]} ports */
  lead(ports) {
    followers = ports.map((port) =>
      connect({ host: '127.0.0.1', port, noDelay: true })
        .on('error', () => {})
        .resume(),
    );
  },
  /** One batch at a time, like a node. @param {{ perSecond: number, durationMs: number, bytes: number }} load */
  async measure(load) {
    const batch = Buffer.alloc(load.bytes);
    let waiting = 0;
    let isSending = false;
    const send = () => {
      isSending = waiting > 0;
      waiting = 0;
      if (isSending) for (const follower of followers) follower.write(batch);
    };
    followers[0]?.on('data', send);
    const write = async () => {
      waiting++;
      if (!isSending) send();
    };
    const [loop] = await Promise.all([watchEventLoop(load.durationMs), writeSteadily(write, load)]);
    const [overdue] = await Promise.all([overdueShare(load.durationMs), writeSteadily(write, load)]);
    followers[0]?.off('data', send);
    return { busy: loop.busy, overdue };
  },
};

/** @typedef {typeof methods} LoopFloorMethods */

serve(methods);
