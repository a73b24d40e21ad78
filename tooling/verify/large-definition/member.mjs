/** A member of `joinCluster` with a bank, on this process's own thread, whose turns it measures. */
import { setTimeout as sleep } from 'node:timers/promises';
import { silentLogger } from '@raft/core';
import { joinCluster } from '@raft/node';
import { defineStateMachine } from '@raft/state-machine';
import { serve } from '../../processes/serve.mjs';

/** @typedef {{ owner: string, balance: bigint, opened: Date }} Account */

const patiently = { timeoutMs: 300_000 };
const accountsPerCommand = 2_000;

const bank = defineStateMachine({
  initial: { accounts: /** @type {Map<string, Account>} */ (new Map()), booked: 0 },
  commands: {
    open({ accounts }, /** @type {{ from: number, to: number }} */ { from, to }) {
      for (let n = from; n < to; n++) {
        accounts.set(`account-${n}`, { owner: `owner ${n}`, balance: 0n, opened: new Date(n) });
      }
    },
    book(state, /** @type {number} */ n) {
      const account = state.accounts.get(`account-${n}`);
      if (account === undefined) throw new Error(`there is no account ${n}`);
      account.balance++;
      state.booked++;
    },
  },
  queries: { totals: ({ accounts, booked }) => ({ records: accounts.size, booked }) },
});

/** @type {import('@raft/node').JoinedCluster & import('@raft/node').WithMachines<{ bank: typeof bank }>} */
let cluster;
let url = '';
let isBooking = false;
const peak = { turnMs: 0, heapBytes: 0 };

/** CPU time, so that other processes on the machine do not count. */
function usedMs() {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
}

let lastMs = usedMs();
setInterval(() => {
  peak.turnMs = Math.max(peak.turnMs, usedMs() - lastMs);
  peak.heapBytes = Math.max(peak.heapBytes, process.memoryUsage().heapUsed);
  lastMs = usedMs();
}, 2);

const stats = async () => Object(await (await fetch(`${url}/status`)).json()).stats;

const methods = {
  /** @param {import('../../processes/cluster.mjs').MemberPlan & { join?: string[] }} plan */
  async start({ id, peers, join, address, port, folder: dir, adminPort }) {
    const place = join === undefined ? { peers } : { join, address: `${address}:${port}` };
    // A short log makes a new member need the snapshot.
    const config = { raft: { trailing_logs: 1 } };
    const options = { id, dir, adminPort, config, thread: false, logger: silentLogger };
    cluster = await joinCluster({ ...options, ...place, machines: { bank } });
    url = `http://127.0.0.1:${adminPort}/consensus`;
  },
  isLeader: async () => (await stats()).role === 'leader',
  term: async () => Number((await stats()).term),
  /** @param {number} records */
  async fill(records) {
    for (let from = 0; from < records; from += accountsPerCommand) {
      await cluster.machines.bank.apply('open', { from, to: Math.min(records, from + accountsPerCommand) }, patiently);
    }
  },
  /** Books until `stopBooking`, and returns the number of bookings. @param {number} records */
  async book(records) {
    let count = 0;
    for (isBooking = true; isBooking; await sleep(5)) {
      await cluster.machines.bank.apply('book', (count++ * 7_919) % records, patiently);
    }
    return count;
  },
  stopBooking() {
    isBooking = false;
  },
  snapshot: async () => void (await cluster.snapshot(patiently)),
  totals: async () => (await cluster.machines.bank.read('totals', undefined, patiently)).value,
  /** The peaks since the last call. */
  takePeaks() {
    const taken = { ...peak };
    Object.assign(peak, { turnMs: 0, heapBytes: 0 });
    return taken;
  },
  liveHeapBytes() {
    globalThis.gc?.();
    lastMs = usedMs();
    return process.memoryUsage().heapUsed;
  },
};

/** @typedef {typeof methods} MemberMethods */

serve(methods);
