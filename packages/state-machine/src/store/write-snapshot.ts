/** Writes a snapshot in parts. docs/internals/formats.md describes the format. */
import { isObject, kindOf, type Leaf } from '../values/kinds.js';
import type { FrozenView, Image } from './frozen-view.js';
import { Shared } from './marks.js';

/** Earlier releases take the text for the name of a type, and so show it in their error. */
export const header = '[["snapshot of edition 2, which needs a later release of @raft/state-machine"]';
export const footer = ']';

/** A part has about this many characters, which take a millisecond or two. */
const partLength = 32_768;
/** The usual length of a token, apart from its text. */
const tokenLength = 8;

/** A container that is being written. `at` counts its keys and values. */
interface Open {
  readonly image: Image;
  readonly count: number;
  at: number;
}

function tokenOfPrimitive(value: unknown): unknown {
  if (value === undefined) return ['undefined'];
  if (typeof value === 'bigint') return ['bigint', String(value)];
  if (Object.is(value, -0)) return ['number', '-0'];
  return typeof value === 'number' && !Number.isFinite(value) ? ['number', String(value)] : value;
}

function tokenOfLeaf(leaf: Leaf): unknown {
  if (!(leaf instanceof Uint8Array)) return ['date', leaf.getTime()];
  const text = Buffer.from(leaf.buffer, leaf.byteOffset, leaf.length).toString('base64');
  return [Buffer.isBuffer(leaf) ? 'buffer' : 'bytes', text];
}

/** Lists values depth first, a part at a time. */
class Writer {
  readonly #view: FrozenView;
  readonly #open: Open[] = [];
  /** The number of each shared leaf so far. */
  readonly #numbers = new Map<object, number>();
  #tokens: unknown[] = [];
  #length = 0;

  constructor(root: object, view: FrozenView) {
    this.#view = view;
    this.#addValue(root);
  }

  /** Empty once everything is written. */
  nextTokens(): unknown[] {
    for (let top = this.#open.at(-1); top !== undefined && this.#length < partLength; top = this.#open.at(-1)) {
      const { keys, values } = top.image;
      const at = top.at++;
      if (at === top.count) this.#open.pop();
      else if (keys === undefined) this.#addValue(values[at]);
      else this.#addValue((at % 2 === 0 ? keys : values)[at >>> 1]);
    }
    const tokens = this.#tokens;
    this.#tokens = [];
    this.#length = 0;
    return tokens;
  }

  #addValue(value: unknown): void {
    if (!isObject(value)) return this.#add(tokenOfPrimitive(value));
    const kind = kindOf(value)!;
    if (kind === 'leaf') return this.#addLeaf(value);
    const image = this.#view.read(value, kind);
    const count = image.values.length * (image.keys === undefined ? 1 : 2);
    this.#open.push({ image, count, at: 0 });
    if (image.length !== undefined) return this.#add(['sparse', count, image.length]);
    return this.#add([Object.getPrototypeOf(value) === null ? 'bare' : kind, count]);
  }

  #addLeaf(leaf: object): void {
    if (Shared.has(leaf)) {
      const number = this.#numbers.get(leaf);
      if (number !== undefined) return this.#add(['ref', number]);
      this.#numbers.set(leaf, this.#numbers.size);
      this.#add(['shared']);
    }
    return this.#add(tokenOfLeaf(this.#view.read(leaf, 'leaf').values[0] as Leaf));
  }

  #add(token: unknown): void {
    this.#tokens.push(token);
    const text = Array.isArray(token) ? token[1] : token;
    this.#length += tokenLength + (typeof text === 'string' ? text.length : 0);
  }
}

export function* writeSnapshot(root: object, view: FrozenView): Generator<Uint8Array> {
  yield Buffer.from(`${header}\n`);
  const writer = new Writer(root, view);
  for (let tokens = writer.nextTokens(); tokens.length > 0; tokens = writer.nextTokens()) {
    yield Buffer.from(`,${JSON.stringify(tokens)}\n`);
  }
  yield Buffer.from(footer);
}
