import { type Branch, branchOf, leafOf, maxWidth, minWidth, type Node, sizeOf, widthOf } from './nodes.js';

/** The right part of a split node. The node itself keeps the left part. */
export interface Split<V> {
  readonly separator: string;
  readonly right: Node<V>;
}

/**
 * Splits a node that exceeds `maxWidth`. It is changed in place, so no view may share it. If the new key `added` is at
 * the node's end, the left part keeps most keys, so inserting in ascending order leaves nearly full nodes instead of
 * half-empty ones.
 */
export function split<V>(node: Node<V>, added?: string): Split<V> | undefined {
  const width = widthOf(node);
  if (width <= maxWidth) return undefined;
  const at = added !== undefined && added >= node.keys.at(-1)! ? width - minWidth / 2 : width >>> 1;
  if (node.isLeaf) {
    const right = leafOf(node.epoch, node.keys.slice(at), node.values.slice(at));
    // Copy the arrays instead of truncating them, to release their spare capacity.
    node.keys = node.keys.slice(0, at);
    node.values = node.values.slice(0, at);
    return { separator: right.keys[0]!, right };
  }
  const keys = node.keys.splice(at);
  const right = branchOf(node.epoch, keys, node.children.splice(at));
  // The key that separates the two halves moves up into the parent.
  const separator = node.keys.pop()!;
  node.size -= right.size;
  return { separator, right };
}

/**
 * If a deletion has left `parent.children[at]` below `minWidth`, merges it with a sibling, and splits the result if
 * that is too wide. `parent` is changed in place, so no view may share it.
 */
export function rebalance<V>(parent: Branch<V>, at: number): void {
  if (widthOf(parent.children[at]!) >= minWidth || parent.children.length === 1) return;
  const leftAt = at === 0 ? 0 : at - 1;
  const left = parent.children[leftAt]!;
  const right = parent.children[leftAt + 1]!;
  const joined = join(parent.epoch, left, parent.keys[leftAt]!, right);
  const halves = split(joined);
  if (halves === undefined) {
    parent.children.splice(leftAt, 2, joined);
    parent.keys.splice(leftAt, 1);
  } else {
    parent.children.splice(leftAt, 2, joined, halves.right);
    parent.keys[leftAt] = halves.separator;
  }
}

/** Merges two siblings into one node of this epoch, which may be too wide. */
function join<V>(epoch: number, left: Node<V>, separator: string, right: Node<V>): Node<V> {
  if (left.isLeaf && right.isLeaf) {
    return leafOf(epoch, left.keys.concat(right.keys), left.values.concat(right.values));
  }
  if (left.isLeaf || right.isLeaf) throw new Error('a bug in @raft/kv: siblings at different depths');
  const keys = [...left.keys, separator, ...right.keys];
  const children = left.children.concat(right.children);
  return { isLeaf: false, epoch, keys, children, size: sizeOf(left) + sizeOf(right) };
}
