import { type Branch, branchOf, childIndex, leafOf, lowerBound, type Node, ownedBy } from './nodes.js';
import { rebalance, split } from './rebalance.js';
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
    return this.update(key, () => value);
  }

  /**
   * Sets `key` to what `valueFor` makes of its previous value, and returns the previous value. `valueFor` also gets the
   * tree's own string for the key.
   */
  update(key: string, valueFor: ValueFor<V>): V | undefined {
    const root = ownedBy(this.#epoch, this.#root);
    const previous = insert(root, key, valueFor);
    const overflow = previous === undefined ? split(root, key) : undefined;
    this.#replaceRoot(
      overflow === undefined ? root : branchOf(this.#epoch, [overflow.separator], [root, overflow.right]),
    );
    return previous;
  }

  /** Removes `key` and returns its previous value. */
  delete(key: string): V | undefined {
    const root = ownedBy(this.#epoch, this.#root);
    const previous = remove(root, key);
    this.#replaceRoot(!root.isLeaf && root.children.length === 1 ? root.children[0]! : root);
    return previous;
  }

  #replaceRoot(root: Node<V>): void {
    if (root === this.#root) return;
    this.#root = root;
    this.#now = new TreeView(root);
  }
}

type ValueFor<V> = (previous: V | undefined, key: string) => V;

/**
 * Sets a key in the subtree of `node`, and returns its previous value. `node` is changed in place, so no view may share
 * it. The caller must split it if it has become too wide.
 */
function insert<V>(node: Node<V>, key: string, valueFor: ValueFor<V>): V | undefined {
  if (node.isLeaf) {
    const at = lowerBound(node.keys, key);
    if (node.keys[at] === key) {
      const previous = node.values[at];
      node.values[at] = valueFor(previous, node.keys[at]!);
      return previous;
    }
    node.values.splice(at, 0, valueFor(undefined, key));
    node.keys.splice(at, 0, key);
    return undefined;
  }
  const at = childIndex(node.keys, key);
  const child = ownChild(node, at);
  const previous = insert(child, key, valueFor);
  if (previous !== undefined) return previous;
  node.size += 1;
  const overflow = split(child, key);
  if (overflow === undefined) return undefined;
  node.keys.splice(at, 0, overflow.separator);
  node.children.splice(at + 1, 0, overflow.right);
  return undefined;
}

/**
 * Removes a key from the subtree of `node`, and returns its value. `node` is changed in place, so no view may share it.
 */
function remove<V>(node: Node<V>, key: string): V | undefined {
  if (node.isLeaf) {
    const at = lowerBound(node.keys, key);
    if (node.keys[at] !== key) return undefined;
    node.keys.splice(at, 1);
    return node.values.splice(at, 1)[0];
  }
  const at = childIndex(node.keys, key);
  const previous = remove(ownChild(node, at), key);
  if (previous === undefined) return undefined;
  node.size -= 1;
  rebalance(node, at);
  return previous;
}

function ownChild<V>(parent: Branch<V>, at: number): Node<V> {
  const child = ownedBy(parent.epoch, parent.children[at]!);
  parent.children[at] = child;
  return child;
}
