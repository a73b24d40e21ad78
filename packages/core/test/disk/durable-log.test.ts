import { memoryStorage } from '@raft/core';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { LogWrite } from '../../src/consensus/state/effects.js';
import { DurableLog } from '../../src/disk/durable-log.js';
import { logStartKey, snapshotKey } from '../../src/disk/keys.js';
import type { StoredSnapshot } from '../../src/disk/snapshot-store.js';
import { commandsAt, snapshotAt } from '../consensus/harness/index.js';

/** The terms of the entries after `start`, in a plain list, and the same log on a disk. */
class Bench {
  readonly storage = memoryStorage();
  readonly log = new DurableLog(this.storage, true);
  start = 0;
  terms: number[] = [];
  private term = 1;

  get lastIndex(): number {
    return this.start + this.terms.length;
  }

  async append(count: number): Promise<void> {
    const block = commandsAt(this.lastIndex + 1, this.term, count);
    this.terms.push(...Array<number>(count).fill(this.term));
    await this.write({ blocks: [block] });
  }

  /** A new leader replaces the entries from `index` on, possibly in the middle of a block. */
  async overwrite(index: number, count: number): Promise<void> {
    this.term++;
    const block = commandsAt(index, this.term, count);
    this.terms = [...this.terms.slice(0, index - this.start - 1), ...Array<number>(count).fill(this.term)];
    await this.write({ truncateFrom: index, blocks: [block] });
  }

  async compact(index: number): Promise<void> {
    const term = this.terms[index - this.start - 1]!;
    this.terms = this.terms.slice(index - this.start);
    this.start = index;
    await this.write({ compactTo: { index, term } });
  }

  /** Installs a snapshot, which removes all entries, including those after `index`. */
  async install(index: number): Promise<void> {
    const install = snapshotAt(index, this.term);
    this.terms = [];
    this.start = index;
    await this.write({ install });
  }

  async stored(): Promise<number[]> {
    const terms: number[] = [];
    for await (const block of this.log.blocks(this.start + 1)) {
      expect(block.firstIndex).toBeLessThanOrEqual(this.start + terms.length + 1);
      const part = block.slice(Math.max(block.firstIndex, this.start + 1), block.lastIndex);
      expect(part.firstIndex).toBe(this.start + terms.length + 1);
      terms.push(...Array<number>(part.count).fill(part.term));
    }
    return terms;
  }

  private async write(change: Partial<LogWrite>): Promise<void> {
    const end = { index: this.lastIndex, term: this.term };
    const nothing = { id: 1, hardState: null, install: null, truncateFrom: null, blocks: [], end, compactTo: null };
    await this.log.write({ ...nothing, ...change }, (change.install ?? null) as StoredSnapshot | null);
  }
}

const step = fc.record({
  type: fc.constantFrom('append', 'append', 'overwrite', 'compact', 'install'),
  count: fc.integer({ min: 1, max: 5 }),
  back: fc.nat(8),
});

it('the stored log is correct after any sequence of appends, truncations, compactions and installs', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 30 }), async (steps) => {
      const bench = new Bench();
      await bench.storage.open();
      for (const { type, count, back } of steps) {
        const index = Math.max(bench.start + 1, bench.lastIndex - back);
        if (type === 'append' || bench.terms.length === 0) await bench.append(count);
        else if (type === 'overwrite') await bench.overwrite(index, count);
        else if (type === 'compact') await bench.compact(index);
        else await bench.install(index);
        expect(await bench.stored()).toEqual(bench.terms);
      }
    }),
  );
});

it('a read of compacted entries returns none, not the following ones', async () => {
  const bench = new Bench();
  await bench.storage.open();
  for (let i = 0; i < 5; i++) await bench.append(2);
  await bench.compact(6);
  expect(await bench.log.read(3, 100, 1e6)).toEqual([]);
  expect((await bench.log.read(8, 100, 1e6)).map(({ firstIndex }) => firstIndex)).toEqual([8, 9]);
});

it('a block above the current message size limit is sent to a follower in slices', async () => {
  const bench = new Bench();
  await bench.storage.open();
  await bench.append(9);
  await bench.append(1);
  const whole = (await bench.log.read(1, 100, 1e6)).map(({ byteLength }) => byteLength);
  const parts = async (from: number, ...limits: [entries: number, bytes: number]) =>
    (await bench.log.read(from, ...limits)).map(({ firstIndex, lastIndex }) => [firstIndex, lastIndex]);
  expect(await parts(1, 100, whole[0]! - 1)).toEqual([[1, 8]]);
  expect(await parts(9, 100, 1)).toEqual([[9, 9]]);
  expect(await parts(4, 2, 1e6)).toEqual([[4, 5]]);
  expect(await parts(4, 7, 1e6)).toEqual([
    [4, 9],
    [10, 10],
  ]);
});

it('a snapshot that was set aside as corrupt is deleted when the log is rewritten from index 1', async () => {
  const bench = new Bench();
  await bench.storage.open();
  await bench.install(5);
  bench.log.distrustFrom(0);
  bench.start = 0;
  await bench.append(2);
  for (const key of [snapshotKey, logStartKey]) expect(await bench.storage.get(key)).toBeUndefined();
});
