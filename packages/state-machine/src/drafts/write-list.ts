import { hole } from './list-draft.js';

/** The new content of an array, as in `ListDraft`. */
export interface ListEdit {
  readonly from: number;
  readonly to: number;
  readonly front: readonly unknown[];
  readonly assigned: [at: number, item: unknown][];
  readonly back: readonly unknown[];
}

/** The stack limits the number of a call's arguments. */
const maxArguments = 10_000;

/** Changes `list` in place. The items that stay are moved by the engine, which is far faster than a loop. */
export function writeList(list: unknown[], { from, to, front, assigned, back }: ListEdit): void {
  list.length = to;
  for (const [at, item] of assigned) put(list, at, item);
  if (front.length < from) list.splice(0, from - front.length);
  for (let lacking = front.length - from; lacking > 0; lacking -= maxArguments) {
    list.unshift(...new Array(Math.min(lacking, maxArguments)));
  }
  for (let index = 0; index < front.length; index++) put(list, index, index in front ? front[index] : hole);
  const backAt = list.length;
  back.forEach((item, index) => void put(list, backAt + index, item));
  list.length = backAt + back.length;
}

function put(list: unknown[], index: number, item: unknown): void {
  if (item === hole) delete list[index];
  else list[index] = item;
}
