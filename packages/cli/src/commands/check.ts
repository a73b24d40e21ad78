import { open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import type { AdminClient, ClusterView } from '@raft/admin-http';
import { RaftError } from '@raft/core';
import type { Command } from 'commander';
import { checkAcceptsWrites } from '../dry-run.js';
import { ExitCode } from '../exit-codes.js';
import { checkWritable } from '../files.js';
import { Invocation } from '../invocation.js';
import type { CheckResult } from '../output/printer.js';
import { nullIfForbidden } from '../recipe-names.js';
import { linkNotes, linkResults, loopExplanation, slowResponseMs } from '../round-trips.js';
import type { Shell } from '../shell.js';
import { viewFrom } from '../survey.js';

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;
}

async function timed(times: number, work: () => Promise<unknown>): Promise<number[]> {
  const durations: number[] = [];
  for (let i = 0; i < times; i++) {
    const startedAt = performance.now();
    await work();
    durations.push(performance.now() - startedAt);
  }
  return durations;
}

/** The node's response to `/livez`, whether it is alive or not. Rejects for that of a proxy. */
async function liveness(client: AdminClient): Promise<Response> {
  const response = await client.send('GET', '/livez');
  if (/^(ok\n$|\[-\] )/.test(await response.text())) return response;
  const what = `HTTP ${response.status}, but not a response of the admin API; check any proxy in front of it`;
  throw new RaftError('RAFT_CONNECTION_FAILED', `no response from ${client.url}: ${what}`);
}

/** A slower disk limits a cluster to fewer than a hundred sequential writes per second. */
const slowSyncMs = 10;
const largeSkewMs = 1_000;

const clients = 16;
const writesPerClient = 20;
/** The throughput if every write takes as long as a slow response. */
const fewWrites = (clients * 1_000) / slowResponseMs;
/** Half of the default election timeout. */
const slowWriteMs = 500;

const report = ({ print }: Invocation, results: readonly CheckResult[]): ExitCode =>
  print.checks(results) ? ExitCode.healthy : ExitCode.degraded;

async function responseOf(id: string, client: AdminClient, view: ClusterView | null): Promise<CheckResult> {
  const times = await timed(10, () => liveness(client)).catch(() => null);
  if (times === null) return { pass: false, text: `${id} does not respond at ${client.url}` };
  const ms = median(times);
  const text = `${id} responds in ${ms.toFixed(1)} ms (up to ${slowResponseMs} is good)`;
  const explanation = loopExplanation(ms, view?.members.filter((member) => member.id === id) ?? []);
  return { pass: ms <= slowResponseMs, text: explanation === undefined ? text : `${text}; ${explanation}` };
}

/** First the admin APIs, as this machine reaches them, and then the links between the members. */
async function networkResults(invocation: Invocation): Promise<CheckResult[]> {
  const { status, client } = await invocation.anyNode();
  const view = await viewFrom(client).catch(nullIfForbidden);
  const links = view === null ? [] : linkResults(view);
  const responses = status.cluster.nodes.map(async ({ id, adminUrl }): Promise<CheckResult | null> => {
    if (adminUrl === null) {
      if (id === status.node.nodeId) return responseOf(id, client, view);
      const isChecked = links.some(({ between }) => between.includes(id));
      return isChecked ? null : { pass: false, text: `${id}: its URL is not known` };
    }
    if ((await invocation.statusOf({ id, adminUrl })) === null) {
      return { pass: false, text: `${id} does not respond at ${adminUrl}` };
    }
    return responseOf(id, await invocation.client(adminUrl), view);
  });
  const results = (await Promise.all(responses)).filter((result) => result !== null);
  const ids = (view?.members ?? status.cluster.nodes).map(({ id }) => id);
  for (const note of linkNotes(links, ids)) invocation.io.noteLine(note);
  return [...results, ...links];
}

/** Commands that test the environment, and print PASS or FAIL for each check. */
export function addCheckCommands(program: Command, { io, act }: Shell): void {
  const check = program.command('check').description('check disk, network, clock and write performance');
  check
    .command('disk')
    .argument('[folder]', 'a directory on the disk that the node will use', '.')
    .description('measure the latency of a small synced write')
    .action(
      act(async (folder: string, _, command: Command) => {
        const invocation = Invocation.of(command, io);
        await checkWritable(folder);
        if (invocation.isDry(`write and remove a small file in ${folder}`)) return ExitCode.healthy;
        const path = join(folder, `.raft-check-${process.pid}`);
        const file = await open(path, 'w');
        try {
          const write = async (): Promise<void> => {
            await file.write(Buffer.alloc(512));
            await file.datasync();
          };
          const ms = median(await timed(100, write));
          return report(invocation, [
            { pass: ms <= slowSyncMs, text: `a synced write takes ${ms.toFixed(2)} ms (up to ${slowSyncMs} is good)` },
          ]);
        } finally {
          await file.close();
          await rm(path);
        }
      }),
    );
  check
    .command('network')
    .description('measure the response time of each member, and the round trips between them')
    .action(
      act(async (_, command: Command) => {
        const invocation = Invocation.of(command, io);
        return report(invocation, await networkResults(invocation));
      }),
    );
  check
    .command('clock')
    .description('measure the clock skew between the node and this machine')
    .action(
      act(async (_, command: Command) => {
        const invocation = Invocation.of(command, io);
        const { client } = await invocation.anyNode();
        const before = Date.now();
        const answer = await liveness(client);
        const there = Date.parse(answer.headers.get('date') ?? '');
        // The Date header has a resolution of one second.
        const skewMs = Math.max(0, before - (there + 999), there - Date.now());
        return report(invocation, [
          { pass: skewMs <= largeSkewMs, text: `the clocks differ by ${skewMs} ms (up to ${largeSkewMs} is good)` },
        ]);
      }),
    );
  check
    .command('perf')
    .description('measure write throughput with empty entries, which change no state')
    .action(
      act(async (_, command: Command) => {
        const invocation = Invocation.of(command, io);
        const { client, status } = await invocation.anyNode();
        if (invocation.options.dryRun) await checkAcceptsWrites(client, status);
        if (invocation.isDry(`write ${clients * writesPerClient} empty entries`)) return ExitCode.healthy;
        const startedAt = performance.now();
        const each = Array.from({ length: clients }, () => timed(writesPerClient, () => client.barrier()));
        const times = (await Promise.all(each)).flat();
        const perSecond = Math.round((times.length * 1_000) / (performance.now() - startedAt));
        const slowest = Math.max(...times);
        const rate = `${perSecond} writes per second from ${clients} clients (${fewWrites} or more is good)`;
        return report(invocation, [
          { pass: perSecond >= fewWrites, text: rate },
          {
            pass: slowest <= slowWriteMs,
            text: `the slowest took ${slowest.toFixed(1)} ms (up to ${slowWriteMs} is good)`,
          },
        ]);
      }),
    );
}
