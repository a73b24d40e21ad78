import { fstatSync } from 'node:fs';
import { readAt, type StoreErrors } from '@raft/core/storage';
import { type Meta, numberAt, pageFlags, pageHeaderBytes, type Tree } from './pages.js';

const nodeHeaderBytes = 8;
const overflowNode = 1;
/** Page number, transaction and count of the pages of a large value. */
const overflowReferenceBytes = 24;
const maxDepth = 32;

/** Far more free pages than LMDB leaves unwritten at the end of its file. */
const maxUnwrittenPages = 2 ** 22;

export interface Entry {
  readonly key: Buffer;
  readonly flags: number;
  readonly value: Buffer;
}

export interface Visitor {
  readonly compare: (a: Buffer, b: Buffer) => number;
  readonly visit: (entry: Entry) => void;
}

/** A node of a page: `size` is that of its value, or the number of its child. */
interface Node {
  readonly key: Buffer;
  readonly flags: number;
  readonly size: number;
  readonly data: Buffer;
}

/** The keys of a subtree lie within `low <= key < high`. */
interface Bounds {
  readonly low?: Buffer | undefined;
  readonly high?: Buffer | undefined;
}

const used = 1;
const free = 2;

/** Follows every reference that LMDB would follow, using ordinary reads, and throws on an invalid one. */
export class PageWalker {
  readonly #descriptor: number;
  readonly #meta: Meta;
  readonly #errors: StoreErrors;
  readonly #filePages: number;
  /** For each page: 0, `used` or `free`. */
  readonly #states: Uint8Array;

  constructor(descriptor: number, meta: Meta, errors: StoreErrors) {
    this.#descriptor = descriptor;
    this.#meta = meta;
    this.#errors = errors;
    this.#filePages = Math.floor(fstatSync(descriptor).size / meta.pageBytes);
    if (meta.lastPage < 1 || meta.lastPage > this.#filePages + maxUnwrittenPages) {
      throw errors.corrupt('the file is truncated, or its meta page is corrupt');
    }
    this.#states = new Uint8Array(meta.lastPage + 1).fill(used, 0, 2);
  }

  walk(tree: Tree, visitor: Visitor): void {
    const { root, depth, entries } = tree;
    if (depth > maxDepth || (root === undefined) !== (depth === 0)) throw this.#corrupt(root ?? 0);
    const found = root === undefined ? 0 : this.#walk(root, depth, {}, visitor);
    if (found !== entries) throw this.#errors.corrupt(`${entries} records were written, but ${found} can be found`);
  }

  /** Call after every tree was walked. A page may be listed twice, but not be in use. */
  markFree(first: number, count: number): void {
    if (first + count > this.#states.length || this.#states.subarray(first, first + count).includes(used)) {
      throw this.#errors.corrupt('the list of free pages is corrupt');
    }
    this.#states.fill(free, first, first + count);
  }

  /** Returns the number of entries below the page. */
  #walk(number: number, depth: number, bounds: Bounds, visitor: Visitor): number {
    const isLeaf = depth === 1;
    const nodes = this.#nodesOf(number, isLeaf);
    // The first key of a branch is not used.
    const keys = nodes.slice(isLeaf ? 0 : 1).map(({ key }) => key);
    const isOrdered =
      keys.every((key, at) => at === 0 || visitor.compare(keys[at - 1]!, key) < 0) &&
      (bounds.low === undefined || keys.length === 0 || visitor.compare(bounds.low, keys[0]!) <= 0) &&
      (bounds.high === undefined || keys.length === 0 || visitor.compare(keys.at(-1)!, bounds.high) < 0);
    if (!isOrdered) throw this.#corrupt(number);
    if (isLeaf) {
      for (const node of nodes) {
        visitor.visit({ key: node.key, flags: node.flags & ~overflowNode, value: this.#valueOf(node) });
      }
      return nodes.length;
    }
    return nodes.reduce((sum, { key, size, flags }, at) => {
      const within = { low: at === 0 ? bounds.low : key, high: nodes[at + 1]?.key ?? bounds.high };
      return sum + this.#walk(size + flags * 2 ** 32, depth - 1, within, visitor);
    }, 0);
  }

  #nodesOf(number: number, isLeaf: boolean): Node[] {
    const page = this.#claim(number, 1, isLeaf ? pageFlags.leaf : pageFlags.branch);
    const body = page.subarray(pageHeaderBytes);
    const lower = page.readUInt16LE(20);
    const upper = page.readUInt16LE(22);
    if (lower === 0 || lower % 2 !== 0 || lower > upper || upper > body.length) throw this.#corrupt(number);
    const extents: [number, number][] = [];
    const nodes = Array.from({ length: lower / 2 }, (_, index): Node => {
      const at = body.readUInt16LE(2 * index);
      if (at + nodeHeaderBytes > body.length) throw this.#corrupt(number);
      const size = body.readUInt32LE(at);
      const flags = body.readUInt16LE(at + 4);
      const dataAt = at + nodeHeaderBytes + body.readUInt16LE(at + 6);
      const end = dataAt + (isLeaf ? (flags & overflowNode ? overflowReferenceBytes : size) : 0);
      extents.push([at, end + (end % 2)]);
      return { key: body.subarray(at + nodeHeaderBytes, dataAt), flags, size, data: body.subarray(dataAt, end) };
    });
    // The nodes fill the page from `upper` to its end, without gap or overlap.
    extents.sort(([a], [b]) => a - b);
    const isPacked = extents.every(([start], at) => start === (extents[at - 1]?.[1] ?? upper));
    if (!isPacked || extents.at(-1)?.[1] !== body.length) throw this.#corrupt(number);
    return nodes;
  }

  #valueOf({ flags, size, data }: Node): Buffer {
    if ((flags & overflowNode) === 0) return data;
    const first = numberAt(data, 0);
    const count = numberAt(data, 16);
    const pages = this.#claim(first, count, pageFlags.overflow);
    const isSound = pages.readUInt32LE(20) === count && numberAt(data, 8) <= this.#meta.transaction;
    if (!isSound || pageHeaderBytes + size > pages.length) throw this.#corrupt(first);
    return pages.subarray(pageHeaderBytes, pageHeaderBytes + size);
  }

  /** Reads pages that nothing else may refer to. */
  #claim(first: number, count: number, flags: number): Buffer {
    const { pageBytes, transaction } = this.#meta;
    const end = first + count;
    if (count === 0 || end > this.#states.length || this.#states.subarray(first, end).includes(used)) {
      throw this.#corrupt(first);
    }
    if (end > this.#filePages) throw this.#errors.corrupt(`the file is truncated: it ends before page ${end - 1}`);
    this.#states.fill(used, first, end);
    const pages = readAt(this.#descriptor, first * pageBytes, count * pageBytes);
    // LMDB would take a page of a later transaction for one that it may write in place.
    const isSound = numberAt(pages, 0) === first && numberAt(pages, 8) <= transaction;
    if (!isSound || pages.readUInt16LE(18) !== flags) throw this.#corrupt(first);
    return pages;
  }

  #corrupt(page: number): Error {
    return this.#errors.corrupt(`page ${page}, or the reference to it, is corrupt`);
  }
}
