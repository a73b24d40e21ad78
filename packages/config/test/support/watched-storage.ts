import { type BatchOp, memoryStorage, type Storage, type WriteOptions } from '@raft/core';

/** A write request to the store. */
interface Write {
  readonly ops: readonly BatchOp[];
  readonly sync: boolean;
}

/** An in-memory store that records requests, and can be stalled. */
export class WatchedStorage implements Storage {
  readonly writes: Write[] = [];
  /** Ranges that were read: what a node looks up while it runs is its log. */
  reads = 0;
  private hanging: Promise<void> = Promise.resolve();
  private readonly inner = memoryStorage();

  open = (): Promise<void> => this.inner.open();
  close = (): Promise<void> => this.inner.close();
  set = (...args: Parameters<Storage['set']>): Promise<void> => this.inner.set(...args);
  delete = (...args: Parameters<Storage['delete']>): Promise<void> => this.inner.delete(...args);

  get = (key: Uint8Array): Promise<Uint8Array | undefined> => this.inner.get(key);

  getRange(...args: Parameters<Storage['getRange']>): ReturnType<Storage['getRange']> {
    this.reads++;
    return this.inner.getRange(...args);
  }

  batch(ops: readonly BatchOp[], options: WriteOptions = {}): Promise<void> {
    this.writes.push({ ops, sync: options.sync ?? false });
    return this.hanging.then(() => this.inner.batch(ops, options));
  }

  /** Stalls every write until the returned function is called. */
  hang(): () => void {
    let release = (): void => {};
    this.hanging = new Promise((resolve) => {
      release = resolve;
    });
    return release;
  }
}
