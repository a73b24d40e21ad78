import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { TcpProxy } from '@raft/testing/transport';
import { until } from '../../bench/lib/until.mjs';
import { WorkerProcess } from '../../bench/lib/worker-process.mjs';
import { freePorts } from '../../services/ports.mjs';

/**
 * @typedef {WorkerProcess<import('./member.mjs').MemberMethods>} Member
 * @typedef {import('@raft/core').PeerAddress} PeerAddress
 *
 * @typedef {object} Plan
 * @property {string} root the workspace
 * @property {string} folder for data
 * @property {string} transport
 * @property {number} snapshotBytes
 */

/** The defaults of the engine: what the gaps are judged by. */
const heartbeatIntervalMs = 150;
const electionTimeoutMinMs = 1_000;

/**
 * Measures the heartbeat gaps while an empty node receives a large snapshot and its connections break once.
 * @param {Plan} plan
 */
export async function installBulk(plan) {
  const ports = await freePorts(4);
  const peers = ports.map((port, index) => ({ id: `n${index + 1}`, address: '127.0.0.1', port }));
  const founders = peers.slice(0, 3);
  const newcomer = /** @type {PeerAddress} */ (peers[3]);
  /** @type {Member[]} */
  const members = [];
  /** @param {PeerAddress} peer @param {PeerAddress[]} known */
  const start = async (peer, known) => {
    const member = await startMember(plan, peer, known);
    members.push(member);
    return member;
  };
  const proxy = await TcpProxy.start(newcomer);
  try {
    await Promise.all(founders.map((peer) => start(peer, founders)));
    await (await leaderOf(members)).call('write');
    // Each has its own, so that it does not matter which is leader.
    for (const member of members) await member.call('snapshot');
    const leader = await leaderOf(members);
    const joiner = await start(newcomer, []);
    const followers = members.filter((member) => member !== leader);
    await Promise.all(followers.map((member) => member.call('watch')));
    const term = await leader.call('term');
    const began = performance.now();
    const joined = leader.call('addNode', { ...newcomer, ...proxy.address });
    await breakOnce(joiner, proxy, plan.snapshotBytes / 2);
    await joined;
    const seconds = (performance.now() - began) / 1_000;
    const heard = await Promise.all(followers.map((member) => member.call('heard')));
    return judge({ heard, offsets: (await joiner.call('heard')).offsets, seconds }, (await leader.call('term')) - term);
  } finally {
    await Promise.all(members.map((member) => member.kill()));
    await proxy.close();
  }
}

/**
 * @param {Plan} plan
 * @param {PeerAddress} peer
 * @param {PeerAddress[]} peers
 * @returns {Promise<Member>}
 */
async function startMember({ folder, ...plan }, { id, port }, peers) {
  /** @type {Member} */
  const member = new WorkerProcess(id, new URL('./member.mjs', import.meta.url));
  const own = join(folder, id);
  await mkdir(own, { recursive: true });
  await member.call('start', { ...plan, id, port, peers, folder: own });
  return member;
}

/** @param {readonly Member[]} members */
function leaderOf(members) {
  return until('the election of a leader', async () => {
    const leads = await Promise.all(members.map((member) => member.call('leads')));
    return members[leads.indexOf(true)];
  });
}

/**
 * Breaks every connection to `member` once it has that much of the snapshot.
 * @param {Member} member
 * @param {TcpProxy} proxy
 * @param {number} offset
 */
async function breakOnce(member, proxy, offset) {
  for (;;) {
    const { offsets } = await member.call('heard');
    if ((offsets.at(-1) ?? 0) >= offset) break;
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
  proxy.cut();
}

/**
 * @param {{ heard: import('./member.mjs').Heard[], offsets: number[], seconds: number }} seen
 * @param {number} elections
 */
function judge({ heard, offsets, seconds }, elections) {
  const gaps = heard.flatMap(({ gapsMs }) => gapsMs).sort((a, b) => a - b);
  const p99Ms = gaps[Math.floor(gaps.length * 0.99)] ?? Number.NaN;
  const longestMs = gaps.at(-1) ?? Number.NaN;
  const beginnings = offsets.filter((offset) => offset === 0).length;
  const passed =
    p99Ms <= 2 * heartbeatIntervalMs && longestMs < electionTimeoutMinMs && elections === 0 && beginnings === 1;
  return { passed, seconds, heartbeats: gaps.length, p99Ms, longestMs, elections, beginnings };
}
