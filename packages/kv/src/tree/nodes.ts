/** Maximum keys per leaf and children per branch. Wider nodes cost more to copy; narrower ones make the tree deeper. */
export const maxWidth = 64;
/** A node with fewer keys or children than this after a deletion merges with its sibling, or borrows from it. */
export const minWidth = maxWidth / 4;

/** Holds the pairs: `values[i]` belongs to `keys[i]`, keys ascending. */
export interface Leaf<V> {
  readonly isLeaf: true;
  /**
   * The tree's epoch when this node was created. Each `Tree.view()` starts a new epoch. A node of an earlier epoch may
   * be part of a view, so it must be copied before it is changed.
   */
  readonly epoch: number;
  keys: string[];
  values: V[];
}

/** `keys[i]` is at most the smallest key under `children[i + 1]`, and greater than every key under `children[i]`. */
export interface Branch<V> {
  readonly isLeaf: false;
  readonly epoch: number;
  readonly keys: string[];
  readonly children: Node<V>[];
  /** Number of pairs in this subtree. */
  size: number;
}

export type Node<V> = Leaf<V> | Branch<V>;

export function leafOf<V>(epoch: number, keys: string[], values: V[]): Leaf<V> {
  return { isLeaf: true, epoch, keys, values };
}

export function branchOf<V>(epoch: number, keys: string[], children: Node<V>[]): Branch<V> {
  let size = 0;
  for (const child of children) size += sizeOf(child);
  return { isLeaf: false, epoch, keys, children, size };
}

export function sizeOf<V>(node: Node<V>): number {
  return node.isLeaf ? node.keys.length : node.size;
}

/** The number of keys in a leaf, or of children in a branch. */
export function widthOf<V>(node: Node<V>): number {
  return node.isLeaf ? node.keys.length : node.children.length;
}

/**
 * Returns a node that may be changed in place: `node` if it was created in the current `epoch`, and otherwise a copy.
 */
export function ownedBy<V>(epoch: number, node: Node<V>): Node<V> {
  if (node.epoch === epoch) return node;
  if (node.isLeaf) return leafOf(epoch, node.keys.slice(), node.values.slice());
  return { isLeaf: false, epoch, keys: node.keys.slice(), children: node.children.slice(), size: node.size };
}

/** How many of the ascending `keys` come before `key`. */
export function lowerBound(keys: readonly string[], key: string): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (keys[middle]! < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Index of the child that covers `key`, given a branch's separators. */
export function childIndex(keys: readonly string[], key: string): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (keys[middle]! <= key) low = middle + 1;
    else high = middle;
  }
  return low;
}
