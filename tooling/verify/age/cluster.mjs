/**
 * Three members whose live state is constant, while all else comes and goes under new names. They run in this process and thread, and
 * never restart, so that whatever they keep adds up.
 */
// biome-ignore assist/source/organizeImports: the timers are counted from this import on.
import { bytesIn, processFigures } from './figures.mjs';
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { silentLogger } from '@raft/core';
import { freePorts } from '../../processes/ports.mjs';
import { serve } from '../../processes/serve.mjs';
import { until } from '../../processes/until.mjs';
import { embeddedMember } from '../../vitest/embedded-member.mjs';
import { seeded } from './random.mjs';
import { bookOrders, shortLifeMs, visit } from './visitors.mjs';

const { place, seed } = JSON.parse(String(process.env.RAFT_AGE_PLAN));
const random = seeded(seed);
const ids = ['a', 'b', 'c'];
const ports = await freePorts(2 * ids.length);
const adminPorts = ports.slice(ids.length);
const endpoints = adminPorts.map((port) => `127.0.0.1:${port}`);

/** Short lifetimes and small caches reach their bounds in the first third. A busy machine must not depose the leader. */
const config = {
  raft: {
    session_ttl: shortLifeMs,
    trailing_logs: 100,
    log_cache_size: '256KiB',
    election_timeout_min: '5s',
    election_timeout_max: '6s',
  },
  map: { history: { max_changes: 20_000 } },
  advanced: { loop_stall_timeout: '2m', disk_stall_timeout: '2m' },
};

const peers = ids.map((id, i) => `${id}=127.0.0.1:${ports[i]}`);
// The node itself books orders much faster than a client.
const starting = Promise.all(
  ids.map((id, i) => {
    const adminPort = Number(adminPorts[i]);
    return embeddedMember({ id, peers, dir: join(place, id), adminPort, logger: silentLogger, config });
  }),
);

async function elect() {
  const members = await starting;
  const followers = members.filter(({ node }) => !node.isLeader);
  const next = /** @type {(typeof members)[number]} */ (followers[random.below(followers.length)]);
  await next.node.transferLeadership(next.node.nodeId);
  await until('all follow the new leader', () => members.every(({ node }) => node.leader === next.node.nodeId), {
    everyMs: 10,
  });
  return next;
}

/** @param {string} endpoint */
async function seriesOf(endpoint) {
  const response = await fetch(`http://${endpoint}/consensus/metrics`);
  assert.equal(response.status, 200);
  return (await response.text()).split('\n').filter((line) => /^\w/.test(line)).length;
}

const sum = (/** @type {number[]} */ values) => values.reduce((total, value) => total + value, 0);

serve({
  async round() {
    const members = await starting;
    // A write that an election interrupts could outlast its short session, so the two take turns.
    await elect();
    await visit(endpoints, (await elect()).kv, random);
    const leader = await elect();
    await bookOrders(leader.node, random);
    await sleep(shortLifeMs);
    // Sessions expire when an entry advances the cluster's time.
    await leader.kv.set('round', random.name());
    await Promise.all(members.map(({ node }) => node.barrier()));
    const snapshots = await Promise.all(members.map(({ node }) => node.snapshot()));
    return {
      diskBytes: bytesIn(place),
      snapshotBytes: sum(snapshots.map(({ bytes }) => bytes)),
      mapBytes: (await leader.kv.usage()).bytes,
      series: sum(await Promise.all(endpoints.map(seriesOf))),
      ...(await processFigures()),
    };
  },
});
