import { access, holesIn } from '../values/containers.js';
import { copyLeaf, type Kind, type Leaf } from '../values/kinds.js';

/** What an object held at one moment. A leaf is its own only value. An array has `keys` and `length` if it has holes. */
export interface Image {
  readonly keys?: readonly unknown[];
  readonly values: readonly unknown[];
  readonly length?: number;
}

/** The image of a container with more entries is kept once it is read, so that a later write need not make another. */
const manyEntries = 4_096;

/** The state as it was when a snapshot began. */
export class FrozenView {
  readonly #images = new Map<object, Image>();

  /** Call it before an object is changed in place. */
  keep(value: object, kind: Kind): void {
    if (!this.#images.has(value)) this.#images.set(value, imageOf(value, kind));
  }

  read(value: object, kind: Kind): Image {
    const image = this.#images.get(value) ?? imageOf(value, kind);
    if (image.values.length > manyEntries) this.#images.set(value, image);
    return image;
  }
}

/** V8 lists the keys or values of a map in a few milliseconds per million. Copying the map takes many times as long. */
function imageOf(value: object, kind: Kind): Image {
  if (kind === 'leaf') return { values: [copyLeaf(value as Leaf)] };
  if (kind === 'object') return { keys: Object.keys(value), values: Object.values(value) };
  if (kind === 'array') {
    const list = value as unknown[];
    if (holesIn(list) === 0) return { values: list.slice() };
    return { keys: [...access.array.keys(list)], values: Object.values(list), length: list.length };
  }
  const values = [...(value as Set<unknown>).values()];
  return kind === 'set' ? { values } : { keys: [...(value as Map<unknown, unknown>).keys()], values };
}
