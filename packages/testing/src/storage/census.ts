import assert from 'node:assert/strict';
import { RaftError, type Storage } from '@raft/core';
import { batchesByKeyIn, batchesIn, censusBatches, writeCensusBatches } from './census-workload.js';
import { StorageProcess } from './child-process.js';
import { type DiskImage, restoreImage, takeImage } from './disk-image.js';
import { randomNumbers, rejection } from './fixture.js';
import type { StorageSubject } from './subject.js';

export interface CensusOptions {
  /** How the process that wrote the files ended: by SIGKILL, which needs `capabilities.child`, or by `close`. */
  readonly after: 'kill' | 'close';
  /**
   * The number of copies with a flipped bit or a truncation. In addition, each file is removed once and emptied once.
   */
  readonly copies: number;
  /** Determines the positions of the faults. Default 1. */
  readonly seed?: number;
}

export interface CensusReport {
  /** Copies that hold every record. */
  readonly harmless: number;
  /** Copies that are rejected with `details.lostWrites`, and whose earlier state could be opened. */
  readonly lostWrites: number;
  /** Copies that are rejected as corrupt, when they are opened or read. */
  readonly corrupt: number;
  /** One message for each copy with any other result. */
  readonly failures: readonly string[];
}

interface Fault {
  readonly what: string;
  readonly name: string;
  /** `undefined`: the file is removed. */
  readonly content: Buffer | undefined;
}

const pageBytes = 4_096;

/**
 * Files are weighted by the root of their size. Every third flip targets the start of a page, where the headers are.
 */
function* faultsOf(image: DiskImage, { copies, seed = 1 }: CensusOptions): Generator<Fault> {
  for (const name of image.keys()) {
    yield { what: `${name} removed`, name, content: undefined };
    yield { what: `${name} emptied`, name, content: Buffer.alloc(0) };
  }
  const random = randomNumbers(seed);
  // The text logs of LevelDB and RocksDB, and the options of the latter, are large and never read.
  const weight = (name: string, { length }: Buffer): number => Math.sqrt(/^(LOG|OPTIONS)/.test(name) ? 16 : length);
  const lots = [...image].flatMap(([name, bytes]) =>
    bytes.length === 0 ? [] : Array.from({ length: weight(name, bytes) }, () => [name, bytes] as const),
  );
  for (let copy = 0; copy < copies; copy++) {
    const [name, bytes] = lots[random() % lots.length]!;
    let at = random() % bytes.length;
    if (copy % 5 === 4) {
      yield { what: `${name} truncated at ${at}`, name, content: bytes.subarray(0, at) };
      continue;
    }
    if (copy % 3 === 0) at = Math.min(at - (at % pageBytes) + (random() % 168), bytes.length - 1);
    const content = Buffer.from(bytes);
    const bit = random() % 8;
    content[at]! ^= 1 << bit;
    yield { what: `bit ${bit} of byte ${at} of ${name} flipped`, name, content };
  }
}

async function batchesAfter(opening: Promise<void> | undefined, store: Storage, read = batchesIn): Promise<number> {
  try {
    await opening;
    return await read(store);
  } finally {
    await store.close();
  }
}

async function assertReportsLoss(store: Storage): Promise<void> {
  try {
    const error = await rejection(store.open(), 'RAFT_STORAGE_CORRUPT');
    assert.equal(error.details.lostWrites, true, `the loss is no longer reported: ${error.message}`);
  } finally {
    await store.close();
  }
}

/** The loss is reported until it is accepted, and what survives is an earlier state. */
async function assertRecovers(store: Storage): Promise<void> {
  await assertReportsLoss(store);
  const surviving = await batchesAfter(store.openDamaged?.(), store);
  await assertReportsLoss(store);
  const accepted = store.openDamaged?.().then(() => store.acceptLoss?.());
  assert.equal(await batchesAfter(accepted, store), surviving);
  assert.equal(await batchesAfter(store.open(), store), surviving);
}

async function outcomeOf(store: Storage): Promise<'harmless' | 'lostWrites' | 'corrupt'> {
  try {
    assert.equal(
      await batchesAfter(store.open(), store, batchesByKeyIn),
      censusBatches,
      'batches are gone without a report',
    );
    return 'harmless';
  } catch (error) {
    if (!(error instanceof RaftError) || error.code !== 'RAFT_STORAGE_CORRUPT') throw error;
    if (error.details.lostWrites === true) {
      await assertRecovers(store);
      return 'lostWrites';
    }
    // The first attempt must not have destroyed the evidence.
    await rejection(batchesAfter(store.open(), store, batchesByKeyIn), 'RAFT_STORAGE_CORRUPT');
    return 'corrupt';
  }
}

async function fill<Place>(subject: StorageSubject<Place>, place: Place, { after }: CensusOptions): Promise<void> {
  if (after === 'close') {
    const store = subject.storage(place);
    await writeCensusBatches(store).finally(() => store.close());
    return;
  }
  const script = subject.capabilities?.child?.(place);
  assert.ok(script !== undefined, 'a census after a kill needs capabilities.child');
  const writer = new StorageProcess(script, 'census');
  await writer.firstLine().finally(() => writer.kill());
}

/**
 * A corruption census: opens many copies of a store's files, each with one fault. Each fault must be harmless or
 * reported; no copy may silently lose or change data. The copies are opened in this process, so a native crash ends it.
 * Needs `capabilities.layout`.
 */
export async function runStorageCensus<Place>(
  subject: StorageSubject<Place>,
  options: CensusOptions,
): Promise<CensusReport> {
  const place = await subject.setup();
  try {
    const directory = subject.capabilities?.layout?.(place).directory;
    assert.ok(directory !== undefined, 'the census needs capabilities.layout');
    await fill(subject, place, options);
    const image = takeImage(directory);
    const report = { harmless: 0, lostWrites: 0, corrupt: 0, failures: [] as string[] };
    for (const { what, name, content } of faultsOf(image, options)) {
      restoreImage(directory, image, name, content);
      try {
        report[await outcomeOf(subject.storage(place))]++;
      } catch (error) {
        report.failures.push(`${what}: ${error}`);
      }
    }
    return report;
  } finally {
    await subject.teardown(place);
  }
}
