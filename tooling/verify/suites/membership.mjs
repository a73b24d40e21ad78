/**
 * Every change of the membership and of leadership while callers write, with the default timing of elections: in the
 * simulator, and with real processes, TCP and SQLite.
 *
 *   npm run verify -- membership [--seeds N] [--rounds N]
 *
 * Passes when during each change there was always an acknowledged write within one election timeout, and every write that
 * was acknowledged was done exactly once on every member.
 */
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as engine from '@raft/core';
import { runAvailability } from '@raft/testing/simulator';
import * as wire from '@raft/wire';
import { until } from '../../bench/lib/until.mjs';
import { WorkerProcess } from '../../bench/lib/worker-process.mjs';
import { checkArguments, forms, readArguments } from '../../scripts/lib/arguments.mjs';
import { freePorts } from '../../services/ports.mjs';

/** The default of `electionTimeoutMaxMs`. */
const electionTimeoutMs = 2_000;
const writers = 32;
/** Clients write on this member. It is never removed, and may be leader or follower. */
const witness = 'n1';

/**
 * @typedef {WorkerProcess<import('../membership/member.mjs').MemberMethods>} Member
 * @typedef {import('@raft/core').PeerAddress} PeerAddress
 */

/** @param {{ root: string, args: string[], log: (line: string) => void }} context */
export async function run({ root, args, log }) {
  const usage = 'usage: npm run verify -- membership [--seeds N] [--rounds N]';
  const { values } = readArguments(usage, {
    args,
    options: { seeds: { type: 'string', default: '100' }, rounds: { type: 'string', default: '10' } },
  });
  checkArguments({ seeds: values.seeds, rounds: values.rounds }, forms.integer, usage);
  const simulator = await simulate(Number(values.seeds));
  log(`${simulator.seeds} seeds, ${simulator.failing.length} failing`);
  const processes = await runProcesses(root, Number(values.rounds), log);
  return { passed: simulator.failing.length === 0 && processes.passed, simulator, processes };
}

/** @param {number} seeds */
async function simulate(seeds) {
  /** @type {Record<string, number>} */
  const longestGapMs = {};
  const failing = [];
  let acknowledged = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    const result = await runAvailability(seed, { engine, wire });
    acknowledged += result.acknowledged;
    for (const [name, gap] of Object.entries(result.gapsMs))
      longestGapMs[name] = Math.max(gap, longestGapMs[name] ?? 0);
    if (result.violation !== null) failing.push({ seed, ...result.violation });
  }
  return { seeds, longestGapMs, acknowledged, failing };
}

/** @param {string} root @param {number} rounds @param {(line: string) => void} log */
async function runProcesses(root, rounds, log) {
  const folder = await mkdtemp(join(tmpdir(), 'raft-membership-'));
  const cluster = new Cluster(root, folder);
  /** @type {Record<string, number[]>} */
  const gaps = {};
  try {
    await cluster.found(3);
    await cluster.member(witness).call('beginWrites', writers);
    for (let round = 1; round <= rounds; round++) {
      for (const [name, change] of Object.entries(changes)) {
        await cluster.member(witness).call('gap');
        await change(cluster);
        // A change includes its after-effects, such as an election.
        await sleep(1_000);
        const gap = await cluster.member(witness).call('gap');
        gaps[name] = [...(gaps[name] ?? []), Math.round(gap)];
      }
      log(`round ${round} of ${rounds}`);
    }
    const acknowledged = await cluster.member(witness).call('endWrites');
    const totals = await Promise.all(cluster.ids.map((id) => cluster.member(id).call('total')));
    const longestGapMs = Object.fromEntries(Object.entries(gaps).map(([name, all]) => [name, Math.max(...all)]));
    const isAvailable = Object.values(longestGapMs).every((gap) => gap <= electionTimeoutMs);
    const isWhole = totals.every((total) => total === acknowledged);
    return { passed: isAvailable && isWhole, electionTimeoutMs, longestGapMs, gapsMs: gaps, acknowledged, totals };
  } finally {
    await cluster.stop();
    await rm(folder, { recursive: true, force: true });
  }
}

/** Each begins and ends with three voters, and is asked for on the member that stays. @type {Record<string, (cluster: Cluster) => Promise<void>>} */
const changes = {
  async 'add a member'(cluster) {
    await cluster.member(witness).call('add', await cluster.prepare());
  },
  async 'demote and promote it'(cluster) {
    const newest = cluster.ids.at(-1) ?? '';
    await cluster.member(witness).call('demote', newest);
    await cluster.member(witness).call('promote', newest);
  },
  async 'transfer leadership'(cluster) {
    const leader = await cluster.leader();
    const [target = ''] = cluster.ids.filter((id) => id !== witness && id !== leader);
    await cluster.member(witness).call('transfer', target);
  },
  async 'remove the leader'(cluster) {
    await cluster.dismiss(await cluster.leader(), (id) => cluster.member(witness).call('remove', id));
  },
  async 'replace a follower'(cluster) {
    const leader = await cluster.leader();
    const [old = ''] = cluster.ids.filter((id) => id !== witness && id !== leader);
    const peer = await cluster.prepare();
    await cluster.dismiss(old, (id) => cluster.member(witness).call('replace', [peer], [id]));
  },
};

class Cluster {
  #root;
  #folder;
  #made = 0;
  /** @type {Map<string, Member>} */
  #members = new Map();

  /** @param {string} root @param {string} folder */
  constructor(root, folder) {
    this.#root = root;
    this.#folder = folder;
  }

  get ids() {
    return [...this.#members.keys()];
  }

  /** @param {string} id */
  member(id) {
    const member = this.#members.get(id);
    if (member === undefined) throw new Error(`${id} is not running`);
    return member;
  }

  leader() {
    return until('the election of a leader', async () => (await this.member(witness).call('leader')) ?? undefined);
  }

  /** @param {number} count */
  async found(count) {
    const peers = await this.#addresses(count);
    await Promise.all(peers.map((peer) => this.#run(peer, peers)));
    await this.leader();
  }

  /** Starts one more, which waits to be added. */
  async prepare() {
    const [peer] = await this.#addresses(1);
    if (peer === undefined) throw new Error('no port is free');
    await this.#run(peer, []);
    return peer;
  }

  /** @param {string} id @param {(id: string) => Promise<unknown>} remove */
  async dismiss(id, remove) {
    await remove(id);
    const member = this.member(id);
    this.#members.delete(id);
    await member.kill();
  }

  async stop() {
    await Promise.all([...this.#members.values()].map((member) => member.kill()));
  }

  /** @param {number} count @returns {Promise<PeerAddress[]>} */
  async #addresses(count) {
    const ports = await freePorts(count);
    return ports.map((port) => ({ id: `n${++this.#made}`, address: '127.0.0.1', port }));
  }

  /** @param {PeerAddress} self @param {PeerAddress[]} peers */
  async #run({ id, port }, peers) {
    /** @type {Member} */
    const member = new WorkerProcess(id, new URL('../membership/member.mjs', import.meta.url));
    this.#members.set(id, member);
    const folder = join(this.#folder, id);
    await mkdir(folder);
    await member.call('start', { root: this.#root, id, port, peers, folder });
  }
}
