import { open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import type { Command } from 'commander';
import { checkAcceptsWrites } from '../dry-run.js';
import { ExitCode } from '../exit-codes.js';
import { checkWritable } from '../files.js';
import { painted } from '../output/colours.js';
import { isDry, Session } from '../session.js';
import type { Shell } from '../shell.js';

interface Verdict {
  readonly pass: boolean;
  readonly text: string;
}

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

/** Slower than this, a disk limits a cluster to less than a hundred writes in a row per second. */
const slowSyncMs = 10;
/** A heartbeat takes 150 ms by default, and an election a second: an answer has to fit in. */
const slowAnswerMs = 100;
const largeSkewMs = 1_000;

const clients = 16;
const writesPerClient = 20;
/** What the clients get when every write takes as long as a slow answer. */
const fewWrites = (clients * 1_000) / slowAnswerMs;
/** Half of the time after which followers look for another leader by default. */
const slowWriteMs = 500;

/** Whether the surroundings are good enough: a line with PASS or FAIL for each. */
export function addCheckCommands(program: Command, { io, act }: Shell): void {
  const check = program.command('check').description('check disk, network, clock and write performance');
  const tell = (verdicts: readonly Verdict[]): ExitCode => {
    for (const { pass, text } of verdicts) io.out(`${painted(pass ? 'PASS' : 'FAIL', io)}: ${text}\n`);
    return verdicts.every(({ pass }) => pass) ? ExitCode.healthy : ExitCode.degraded;
  };
  check
    .command('disk')
    .argument('[folder]', 'a directory on the disk that the node will use', '.')
    .description('measure the latency of a small synced write')
    .action(
      act(async (folder: string, _, command: Command) => {
        await checkWritable(folder);
        if (isDry(command, io, `write and remove a small file in ${folder}`)) return ExitCode.healthy;
        const path = join(folder, `.raft-check-${process.pid}`);
        const file = await open(path, 'w');
        try {
          const write = async (): Promise<void> => {
            await file.write(Buffer.alloc(512));
            await file.datasync();
          };
          const ms = median(await timed(100, write));
          return tell([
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
    .description('measure the response time of each member')
    .action(
      act(async (_, command: Command) => {
        const session = Session.of(command, io);
        const { status } = await session.anyNode();
        const verdicts = status.cluster.nodes.map(async ({ id, adminUrl }) => {
          if (adminUrl === null) return { pass: false, text: `${id}: its URL is not known` };
          if ((await session.statusOf({ id, adminUrl })) === null) {
            return { pass: false, text: `${id} does not respond at ${adminUrl}` };
          }
          const client = session.client(adminUrl);
          const times = await timed(10, () => client.send('GET', '/livez')).catch(() => null);
          if (times === null) return { pass: false, text: `${id} does not respond at ${adminUrl}` };
          const ms = median(times);
          return {
            pass: ms <= slowAnswerMs,
            text: `${id} responds in ${ms.toFixed(1)} ms (up to ${slowAnswerMs} is good)`,
          };
        });
        return tell(await Promise.all(verdicts));
      }),
    );
  check
    .command('clock')
    .description('measure the clock skew between the node and this machine')
    .action(
      act(async (_, command: Command) => {
        const { client } = await Session.of(command, io).anyNode();
        const before = Date.now();
        const answer = await client.send('GET', '/livez');
        const there = Date.parse(answer.headers.get('date') ?? '');
        // The header counts whole seconds.
        const skewMs = Math.max(0, before - (there + 999), there - Date.now());
        return tell([
          { pass: skewMs <= largeSkewMs, text: `the clocks differ by ${skewMs} ms (up to ${largeSkewMs} is good)` },
        ]);
      }),
    );
  check
    .command('perf')
    .description('measure write throughput with empty entries, which change no state')
    .action(
      act(async (_, command: Command) => {
        const session = Session.of(command, io);
        const { client, status } = await session.anyNode();
        if (session.options.dryRun) await checkAcceptsWrites(client, status);
        if (session.isDry(`write ${clients * writesPerClient} empty entries`)) return ExitCode.healthy;
        const startedAt = performance.now();
        const each = Array.from({ length: clients }, () => timed(writesPerClient, () => client.barrier()));
        const times = (await Promise.all(each)).flat();
        const perSecond = Math.round((times.length * 1_000) / (performance.now() - startedAt));
        const slowest = Math.max(...times);
        const rate = `${perSecond} writes per second from ${clients} clients (${fewWrites} or more is good)`;
        return tell([
          { pass: perSecond >= fewWrites, text: rate },
          {
            pass: slowest <= slowWriteMs,
            text: `the slowest took ${slowest.toFixed(1)} ms (up to ${slowWriteMs} is good)`,
          },
        ]);
      }),
    );
}
