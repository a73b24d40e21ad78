import assert from 'node:assert/strict';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../kit/rule.js';
import { StorageProcess } from './child-process.js';
import { killedSubjects } from './coverage.js';
import { randomNumbers } from './fixture.js';
import { assertCompleteBatches, isSynced } from './kill-workload.js';
import { killDuringLargeBatch } from './large-kills.js';
import { nodeTestRunner, type TestRunner } from './runner.js';
import { type ChildScript, defaultTimeoutMs, type StorageSubject } from './subject.js';

export interface KillOptions {
  /** How often the process is killed. As many kills again, but at most 16, are aimed at large batches. Default 8. */
  readonly kills?: number;
  /** Determines when the kills happen; printed on failure. Default: random. */
  readonly seed?: number;
}

export interface KillReport {
  readonly kills: number;
  readonly seed: number;
  /** Batches in the store at the end. */
  readonly batches: number;
  /** Batches that were there although their acknowledgement did not arrive. */
  readonly unacknowledged: number;
}

/** What a writer printed before it was killed. A field is `undefined` if it was not printed in time. */
interface WriterOutput {
  /** The last batch in the store when it was opened. */
  readonly found: number | undefined;
  readonly acknowledged: readonly number[];
}

function outputOf(lines: readonly string[]): WriterOutput {
  const numbers = (word: string): number[] =>
    lines.filter((line) => line.startsWith(word)).map((line) => Number(line.slice(word.length)));
  return { found: numbers('found ')[0], acknowledged: numbers('ack ') };
}

/**
 * Runs the writer and kills it at a random point: one in four while it opens the store, the others after a random number of
 * acknowledgements, and some turns of the loop.
 */
async function writeAndKill(script: ChildScript, random: () => number): Promise<WriterOutput> {
  const writer = new StorageProcess(script, 'kill');
  try {
    if (random() % 4 === 0) {
      await writer.firstLine();
      await sleep(random() % 30);
    } else {
      const lines = 2 + (random() % 60);
      await writer.until(() => writer.lines.length >= lines);
      for (let turns = random() % 50; turns > 0; turns--) await nextTurn();
    }
  } finally {
    await writer.kill();
  }
  return outputOf(writer.lines);
}

/** What the store must contain, according to the writers' acknowledgements. */
class ExpectedBatches {
  /** The last batch that must be there. */
  #synced = -1;
  #acknowledged = -1;
  unacknowledged = 0;

  /** Checks the last batch that a process found in the store. */
  check(found: number): void {
    assert.ok(found >= this.#synced, `batch ${this.#synced} was acknowledged, but ${found} is the last one there`);
    this.unacknowledged += Math.max(0, found - this.#acknowledged);
    this.#synced = found;
    this.#acknowledged = found;
  }

  add({ found, acknowledged }: WriterOutput): void {
    if (found !== undefined) this.check(found);
    this.#synced = Math.max(this.#synced, acknowledged.findLast(isSynced) ?? -1);
    this.#acknowledged = Math.max(this.#acknowledged, acknowledged.at(-1) ?? -1);
  }
}

async function killRepeatedly<Place>(
  subject: StorageSubject<Place>,
  child: (place: Place) => ChildScript,
  { kills, seed }: Required<KillOptions>,
): Promise<KillReport> {
  const random = randomNumbers(seed);
  const promises = new ExpectedBatches();
  const place = await subject.setup();
  let kill = 0;
  try {
    while (kill < kills) {
      kill++;
      promises.add(await writeAndKill(child(place), random));
    }
    const storage = subject.storage(place);
    await storage.open();
    try {
      const head = await assertCompleteBatches(storage);
      promises.check(head);
      return { kills, seed, batches: head + 1, unacknowledged: promises.unacknowledged };
    } finally {
      await storage.close();
    }
  } catch (error) {
    throw new Error(`at kill ${kill} of ${kills} (seed ${seed}): ${messageOf(error)}`, { cause: error });
  } finally {
    await subject.teardown(place);
  }
}

const maxLargeKills = 16;

/**
 * Repeatedly kills a writing process. Each new process verifies that the store holds only complete batches, in order,
 * including every one that was synced and acknowledged. Needs `capabilities.child`. Rejects on a violation.
 */
export async function runStorageKills<Place>(
  subject: StorageSubject<Place>,
  { kills = 8, seed = Date.now() % 1_000_000 }: KillOptions = {},
): Promise<KillReport> {
  const child = subject.capabilities?.child;
  assert.ok(child !== undefined, 'the kill test needs capabilities.child');
  const report = await killRepeatedly(subject, child, { kills, seed });
  const largeKills = Math.min(kills, maxLargeKills);
  for (let kill = 0; kill < largeKills; kill++) {
    await killDuringLargeBatch(subject, child, (kill + 0.5) / largeKills).catch((cause: unknown) => {
      throw new Error(`at a kill during a large batch: ${messageOf(cause)}`, { cause });
    });
  }
  return report;
}

/** Defines `runStorageKills` as a test. */
export function storageKillTest<Place>(
  subject: StorageSubject<Place>,
  options: KillOptions = {},
  runner: TestRunner = nodeTestRunner,
): void {
  const { kills = 8 } = options;
  killedSubjects.add(subject);
  runner.describe(`${subject.name}: killed while it writes`, () => {
    runner.it(
      `${kills} kills leave only complete batches, including every acknowledged one`,
      async () => {
        await runStorageKills(subject, options);
      },
      (subject.timeoutMs ?? defaultTimeoutMs) + kills * 2000 + Math.min(kills, maxLargeKills) * 30_000,
    );
  });
}
