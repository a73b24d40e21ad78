import { type Branch, branchOf, childIndex, leafOf, lowerBound, type Node, ownedBy, sizeOf } from './nodes.js';
import { rebalance, type Split, split } from './rebalance.js';
import { TreeView } from './view.js';

/**
 * An ordered map from strings to values: a copy-on-write B+ tree. Keys are ordered by UTF-16 code units, as JavaScript
 * compares strings.
 *
 * `view` is O(1): it returns the root and starts a new epoch. The first change to a node of an older epoch copies that
 * leaf and the branches above it, so views never change and the tree is never copied in full. Nodes that no view
 * references are garbage-collected.
 */
export class Tree<V> {
  #root: Node<V>;
  #epoch: number;
  /** The view used by `get` and the other readers. Recreated when the root changes. */
  #now: TreeView<V>;

  constructor(root: Node<V> = leafOf<V>(0, [], [])) {
    this.#root = root;
    this.#epoch = root.epoch;
    this.#now = new TreeView(root);
  }

  get size(): number {
    return this.#now.size;
  }

  get(key: string): V | undefined {
    return this.#now.get(key);
  }

  /** An immutable view of the current content. */
  view(): TreeView<V> {
    this.#epoch += 1;
    return this.#now;
  }

  /** A view that is valid only until the next change. Cheaper than `view`, because later writes copy nothing. */
  peek(): TreeView<V> {
    return this.#now;
  }

  /** Sets `key` and returns its previous value. */
  set(key: string, value: V): V | undefined {
    const previous = this.get(key);
    this.#insert(key, value);
    return previous;
  }

  /** Sets `key` to what `valueFor` makes of its previous value, with one search if the key exists. It also gets the tree's own string for the key. */
  update(key: string, valueFor: (previous: V | undefined, key: string) => V): void {
    let node = ownedBy(this.#epoch, this.#root);
    this.#replaceRoot(node);
    while (!node.isLeaf) node = ownChild(node, childIndex(node.keys, key));
    const at = lowerBound(node.keys, key);
    if (node.keys[at] === key) node.values[at] = valueFor(node.values[at], node.keys[at]!);
    else this.#insert(key, valueFor(undefined, key));
  }

  #insert(key: string, value: V): void {
    const root = ownedBy(this.#epoch, this.#root);
    const overflow = insert(root, key, value);
    this.#replaceRoot(
      overflow === undefined ? root : branchOf(this.#epoch, [overflow.separator], [root, overflow.right]),
    );
  }

  /** Removes `key` and returns its previous value. */
  delete(key: string): V | undefined {
    const previous = this.get(key);
    if (previous === undefined) return undefined;
    const root = ownedBy(this.#epoch, this.#root);
    remove(root, key);
    this.#replaceRoot(!root.isLeaf && root.children.length === 1 ? root.children[0]! : root);
    return previous;
  }

  #replaceRoot(root: Node<V>): void {
    if (root === this.#root) return;
    this.#root = root;
    this.#now = new TreeView(root);
  }
}

/** Puts a pair under an owned node. */
function insert<V>(node: Node<V>, key: string, value: V): Split<V> | undefined {
  if (node.isLeaf) {
    const at = lowerBound(node.keys, key);
    if (node.keys[at] === key) {
      node.values[at] = value;
      return undefined;
    }
    node.keys.splice(at, 0, key);
    node.values.splice(at, 0, value);
    return split(node, at === node.keys.length - 1);
  }
  const at = childIndex(node.keys, key);
  const child = ownChild(node, at);
  const before = sizeOf(child);
  const overflow = insert(child, key, value);
  if (overflow === undefined) {
    node.size += sizeOf(child) - before;
    return undefined;
  }
  node.size += 1;
  node.keys.splice(at, 0, overflow.separator);
  node.children.splice(at + 1, 0, overflow.right);
  return split(node, at === node.children.length - 2);
}

/** Removes an existing key from an owned node's subtree. */
function remove<V>(node: Node<V>, key: string): void {
  if (node.isLeaf) {
    const at = lowerBound(node.keys, key);
    node.keys.splice(at, 1);
    node.values.splice(at, 1);
    return;
  }
  const at = childIndex(node.keys, key);
  remove(ownChild(node, at), key);
  node.size -= 1;
  rebalance(node, at);
}

function ownChild<V>(parent: Branch<V>, at: number): Node<V> {
  const child = ownedBy(parent.epoch, parent.children[at]!);
  parent.children[at] = child;
  return child;
}
