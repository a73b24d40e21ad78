/**
 * Full-size checks of the transports:
 *
 * - `kits`: both transports through their kit, in every combination of TLS, cluster secret and compression, with ten times the
 *   corrupt streams and 1,000 unidentified connections at once
 * - `messages`: the messages of simulated nodes under faults, carried over each wire
 * - `wires`: real processes that are killed under load, over each wire
 * - `rotation`: a running cluster whose authority and certificates are all replaced
 * - `speed`: writes over gRPC beside writes over TCP, in windows that alternate
 * - `bulk`: heartbeats while a snapshot of 1 GiB is on its way and its connection breaks
 *
 *   node tooling/verify/run.mjs transport [kits messages wires rotation speed bulk]
 *
 * Takes about half an hour.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { compare } from '../../bench/lib/compare.mjs';
import { Cluster } from '../../bench/subjects/cluster.mjs';
import { vitest } from '../lib/programs.mjs';
import { installBulk } from '../transport/bulk.mjs';
import { carry, simulatedMessages } from '../transport/messages.mjs';

/** @typedef {{ root: string, folder: string, log: (line: string) => void }} Context */

const names = /** @type {const} */ (['tcp', 'grpc']);
const everyWire = names.flatMap((name) => ['', '+deflate', '+tls', '+tls+deflate'].map((more) => name + more));
/** Simulated runs whose messages are carried. */
const runs = 4;
/** gRPC has at least this share of the writes of TCP. */
const leastShare = 0.75;

const parts = { kits, messages, wires, rotation, speed, bulk };

/** @param {{ root: string, args: string[], log: (line: string) => void }} context */
export async function run({ root, args, log }) {
  const chosen = Object.entries(parts).filter(([name]) => args.length === 0 || args.includes(name));
  // Not in the system's temporary folder, which may be memory: a snapshot of 1 GiB belongs on a disk.
  const folder = await mkdtemp(join(root, '.cache', 'transport-'));
  /** @type {Record<string, { passed: boolean }>} */
  const figures = {};
  try {
    for (const [name, part] of chosen) {
      figures[name] = await part({ root, folder, log });
      log(`${name}: ${JSON.stringify(figures[name])}`);
    }
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
  return { passed: chosen.length > 0 && Object.values(figures).every(({ passed }) => passed), ...figures };
}

/** @param {Context} context */
async function kits({ root }) {
  /** @type {Record<string, { passed: number, failed: number }>} */
  const results = {};
  // At the same time: hostile connections mostly wait.
  await Promise.all(
    names.map(async (name) => {
      const effort = { RAFT_TRANSPORT_EFFORT: '10' };
      results[name] = await vitest(root, `packages/transport-${name}`, ['conformance'], effort);
    }),
  );
  return { ...results, passed: Object.values(results).every(isClean) };
}

async function messages() {
  const all = await simulatedMessages(runs);
  /** @type {Record<string, Awaited<ReturnType<typeof carry>>>} */
  const results = {};
  for (const wire of everyWire) results[wire] = await carry(wire, all);
  return { ...results, passed: all.length > 0 };
}

/** @param {Context} context */
async function wires({ root, log }) {
  /** @type {Record<string, { passed: number, failed: number }>} */
  const results = {};
  for (const wire of everyWire) {
    results[wire] = await vitest(root, 'apps/cluster', ['kill'], { RAFT_KILL_WIRE: wire });
    log(`  ${wire}: ${JSON.stringify(results[wire])}`);
  }
  return { ...results, passed: Object.values(results).every(isClean) };
}

/** @param {Context} context */
async function rotation({ root }) {
  const result = await vitest(root, 'apps/cluster', ['certificates'], {});
  return { tests: result, passed: isClean(result) };
}

/** @param {{ passed: number, failed: number }} result */
function isClean({ passed, failed }) {
  return failed === 0 && passed > 0;
}

/** @param {Context} context */
async function speed({ root, folder, log }) {
  const clusters = [];
  try {
    for (const name of names)
      clusters.push(await Cluster.start({ name, transport: name, root, folder: join(folder, name) }));
    const loads = [64, 256].map((clients) => ({ clients, bytes: 256 }));
    const subjects = clusters.map((cluster) => cluster.subject());
    const rows = await compare(subjects, loads, { rounds: 9, windowMs: 2_000, log });
    const ratios = rows
      .filter(({ subject }) => subject === 'grpc')
      .map(({ clients, median, against }) => ({
        clients,
        writesPerSecond: Math.round(median.operationsPerSecond),
        shareOfTcp: against.tcp?.operationsPerSecond ?? Number.NaN,
        cpuOfTcp: against.tcp?.cpuMicrosPerOperation ?? Number.NaN,
      }));
    return { ratios, passed: ratios.every(({ shareOfTcp }) => shareOfTcp >= leastShare) };
  } finally {
    await Promise.all(clusters.map((cluster) => cluster.stop()));
  }
}

/** @param {Context} context */
async function bulk({ root, folder }) {
  /** @type {Record<string, Awaited<ReturnType<typeof installBulk>>>} */
  const results = {};
  for (const transport of names) {
    const place = join(folder, `bulk-${transport}`);
    results[transport] = await installBulk({ root, folder: place, transport, snapshotBytes: 2 ** 30 });
    await rm(place, { recursive: true });
  }
  return { ...results, passed: Object.values(results).every(({ passed }) => passed) };
}
