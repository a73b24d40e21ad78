import type { BatchOp, Storage } from '@raft/base';
import { indexIn, outcomeEnd, outcomeKey } from '../disk/keys.js';
import { decodeRecord, encodeRecord, isCorruption, readRecord } from '../disk/record.js';
import type { Outcome } from './session.js';

const pageRecords = 1_000;

/**
 * Persists the responses to session commands for a persistent state machine, which does not replay them after a
 * restart. Responses added while a write is in flight are batched into the next.
 */
export class OutcomeJournal {
  private waiting: BatchOp[] = [];
  private latest: Promise<void> = Promise.resolve();
  private next: Promise<void> | null = null;
  private page = new Map<number, Outcome>();
  private pageEnd = 0;

  constructor(
    private readonly storage: Storage,
    private readonly sync: boolean,
    private readonly onFailure: (error: unknown) => void,
  ) {}

  /** Resolves when everything added so far is durable. */
  get written(): Promise<void> {
    return this.next ?? this.latest;
  }

  add(outcome: Outcome): void {
    this.waiting.push({ type: 'set', key: outcomeKey(outcome.index), value: encodeRecord(outcome) });
    if (this.next !== null) return;
    this.next = this.latest.then(() => this.write());
    this.next.catch(this.onFailure);
  }

  /** The response for the entry at `index`; undefined if it is missing. Cheap when read in log order. */
  async read(index: number): Promise<Outcome | undefined> {
    if (index < this.pageEnd) return this.page.get(index);
    try {
      await this.turnTo(index);
      return this.page.get(index);
    } catch (error) {
      if (!isCorruption(error)) throw error;
      // One corrupt record makes the storage fail the whole range read, so read only the wanted record.
      return (await readRecord<Outcome>(this.storage, outcomeKey(index))) ?? undefined;
    }
  }

  private async turnTo(index: number): Promise<void> {
    const records = await this.storage.getRange(outcomeKey(index), outcomeEnd, { limit: pageRecords });
    // A corrupt record counts as missing: the state machine may still know the result.
    const outcomes = records.flatMap(({ value }) => decodeRecord<Outcome>(value) ?? []);
    this.page = new Map(outcomes.map((outcome) => [outcome.index, outcome]));
    this.pageEnd = records.length < pageRecords ? Number.POSITIVE_INFINITY : indexIn(records.at(-1)!.key) + 1;
  }

  /** Deletes the responses up to `index`, which a snapshot now contains. */
  forget(index: number): void {
    const range: BatchOp = { type: 'deleteRange', start: outcomeKey(0), end: outcomeKey(index + 1) };
    this.storage.batch([range]).catch(this.onFailure);
  }

  private write(): Promise<void> {
    const ops = this.waiting;
    this.waiting = [];
    this.latest = this.next!;
    this.next = null;
    return this.storage.batch(ops, { sync: this.sync });
  }
}
