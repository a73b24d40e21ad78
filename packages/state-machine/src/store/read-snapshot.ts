import { RaftError } from '@raft/base';
import type { Library } from '../drafts/transaction.js';
import { LegacyStore } from '../legacy/store.js';
import { access } from '../values/containers.js';
import { type ContainerKind, copyLeaf } from '../values/kinds.js';
import { cheapSteps, hashOf, hashOfEntry } from './digest.js';
import { Shared, Sum } from './marks.js';
import { type Restored, TreeStore } from './store.js';
import { footer, header } from './write-snapshot.js';

const lineBreak = 10;

type Token = [tag: string, detail: never, length: number];

/** A container that is being filled. `at` counts its keys and values, and `start` is the number of tokens before it. */
interface Open {
  readonly container: object;
  readonly kind: ContainerKind;
  readonly hasKeys: boolean;
  readonly count: number;
  readonly start: number;
  at: number;
  key: unknown;
  sum: number;
}

function newerFormat(): RaftError {
  const next = 'The data are intact and were not changed: upgrade @raft/state-machine to the release that wrote them';
  return new RaftError(
    'RAFT_UNSUPPORTED_VERSION',
    `the snapshot has a format that this release does not know. ${next}`,
  );
}

/** Builds a value from tokens. It hashes on the way, so that the first digest need not read the whole state. */
class Builder {
  /** Undefined until the last token. */
  root: unknown;
  readonly #open: Open[] = [];
  readonly #shared: object[] = [];
  #isShared = false;
  #tokens = 0;

  add(token: unknown): void {
    this.#tokens++;
    if (Array.isArray(token)) this.#addTagged(token as Token);
    else this.#put(token);
  }

  #addTagged([tag, detail, length]: Token): void {
    switch (tag) {
      case 'object':
        return this.#begin({}, 'object', detail, true);
      case 'bare':
        return this.#begin(Object.create(null), 'object', detail, true);
      case 'array':
        return this.#begin(new Array(detail as number), 'array', detail, false);
      case 'sparse':
        return this.#begin(new Array(length), 'array', detail, true);
      case 'map':
        return this.#begin(new Map(), 'map', detail, true);
      case 'set':
        return this.#begin(new Set(), 'set', detail, false);
      case 'undefined':
        return this.#put(undefined);
      case 'bigint':
        return this.#put(BigInt(detail));
      case 'number':
        return this.#put(Number(detail));
      case 'date':
        return this.#putLeaf(new Date(detail ?? Number.NaN));
      case 'buffer':
        return this.#putLeaf(copyLeaf(Buffer.from(detail, 'base64')));
      case 'bytes':
        return this.#putLeaf(new Uint8Array(Buffer.from(detail, 'base64')));
      case 'ref':
        return this.#put(this.#shared[detail]);
      case 'shared':
        this.#isShared = true;
        return undefined;
      default:
        throw newerFormat();
    }
  }

  #begin(container: object, kind: ContainerKind, count: number, hasKeys: boolean): void {
    if (count === 0) this.#put(container);
    else this.#open.push({ container, kind, hasKeys, count, start: this.#tokens, at: 0, key: undefined, sum: 0 });
  }

  #putLeaf(leaf: object): void {
    if (this.#isShared) {
      Shared.add(leaf);
      this.#shared.push(leaf);
    }
    this.#isShared = false;
    this.#put(leaf);
  }

  #put(value: unknown): void {
    const top = this.#open.at(-1);
    if (top === undefined) {
      this.root = value;
      return;
    }
    const { container, kind, hasKeys, count } = top;
    const at = top.at++;
    if (hasKeys && at % 2 === 0) {
      top.key = value;
      return;
    }
    const key = hasKeys ? top.key : kind === 'array' ? at : value;
    access[kind].set(container, key, value);
    if (count > cheapSteps) top.sum = (top.sum + hashOfEntry(kind, key, value)) | 0;
    if (top.at < count) return;
    if (count > cheapSteps) Sum.set(container, top.sum);
    else if (this.#tokens - top.start > cheapSteps) hashOf(container);
    this.#open.pop();
    this.#put(container);
  }
}

/** Reads a snapshot of either edition. One of the first has no line break. */
export async function readSnapshot<S extends object>(chunks: AsyncIterable<Uint8Array>): Promise<Restored<S>> {
  let builder: Builder | undefined;
  let pending: Uint8Array[] = [];
  for await (const chunk of chunks) {
    let from = 0;
    for (let end = chunk.indexOf(lineBreak); end >= 0; end = chunk.indexOf(lineBreak, from)) {
      const line = Buffer.concat([...pending, chunk.subarray(from, end)]).toString();
      pending = [];
      from = end + 1;
      if (builder !== undefined) for (const token of JSON.parse(line.slice(1))) builder.add(token);
      else if (line === header) builder = new Builder();
      else throw newerFormat();
    }
    pending.push(chunk.subarray(from));
  }
  const rest = Buffer.concat(pending);
  if (builder === undefined) return LegacyStore.read(rest);
  if (String(rest) !== footer || builder.root === undefined) throw new Error('the snapshot is truncated');
  const [deleted, library, state] = builder.root as [string[], Library, S];
  return { store: new TreeStore(state, library), deleted };
}
