import { childIndex, type Leaf, lowerBound, type Node, sizeOf } from './nodes.js';

/** An immutable point-in-time view of a tree. */
export class TreeView<V> {
  readonly #root: Node<V>;

  constructor(root: Node<V>) {
    this.#root = root;
  }

  get size(): number {
    return sizeOf(this.#root);
  }

  get(key: string): V | undefined {
    let node = this.#root;
    while (!node.isLeaf) node = node.children[childIndex(node.keys, key)]!;
    const at = lowerBound(node.keys, key);
    return node.keys[at] === key ? node.values[at] : undefined;
  }

  /** The first pair whose key is `from` or comes after it. */
  first(from = ''): readonly [key: string, value: V] | undefined {
    return firstFrom(this.#root, from);
  }

  /** The pairs whose key is `from` or comes after it, ascending. */
  *entries(from = ''): Generator<readonly [key: string, value: V]> {
    for (const leaf of leavesFrom(this.#root, from)) {
      const start = lowerBound(leaf.keys, from);
      for (let i = start; i < leaf.keys.length; i++) yield [leaf.keys[i]!, leaf.values[i]!];
    }
  }

  /** The pairs whose key comes before `end`, descending; all pairs for null. */
  entriesBefore(end: string | null): Generator<readonly [key: string, value: V]> {
    return entriesBefore(this.#root, end);
  }

  /** All leaves in order. Lets a full scan avoid allocating an object per pair. */
  leaves(): Generator<Leaf<V>> {
    return leavesFrom(this.#root, '');
  }

  /** Counts the keys before a bound. `isBefore` must be monotonic (true, then false) and is called O(log n) times. */
  rank(isBefore: (key: string) => boolean): number {
    let rank = 0;
    let node = this.#root;
    while (!node.isLeaf) {
      const at = countWhile(node.keys, isBefore);
      for (let i = 0; i < at; i++) rank += sizeOf(node.children[i]!);
      node = node.children[at]!;
    }
    return rank + countWhile(node.keys, isBefore);
  }
}

function firstFrom<V>(node: Node<V>, key: string): readonly [string, V] | undefined {
  if (node.isLeaf) {
    const at = key === '' ? 0 : lowerBound(node.keys, key);
    return at < node.keys.length ? [node.keys[at]!, node.values[at]!] : undefined;
  }
  for (let i = key === '' ? 0 : childIndex(node.keys, key); i < node.children.length; i++) {
    const pair = firstFrom(node.children[i]!, key);
    if (pair !== undefined) return pair;
  }
  return undefined;
}

function* leavesFrom<V>(node: Node<V>, key: string): Generator<Leaf<V>> {
  if (node.isLeaf) {
    yield node;
    return;
  }
  for (let i = childIndex(node.keys, key); i < node.children.length; i++) yield* leavesFrom(node.children[i]!, key);
}

function* entriesBefore<V>(node: Node<V>, end: string | null): Generator<readonly [string, V]> {
  const before = end === null ? node.keys.length : lowerBound(node.keys, end);
  if (node.isLeaf) for (let i = before - 1; i >= 0; i--) yield [node.keys[i]!, node.values[i]!];
  else for (let i = before; i >= 0; i--) yield* entriesBefore(node.children[i]!, end);
}

/** The length of the leading run for which the predicate holds, by bisection. */
function countWhile(keys: readonly string[], holds: (key: string) => boolean): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(keys[middle]!)) low = middle + 1;
    else high = middle;
  }
  return low;
}
