/** The methods of a drafted array that move items. The built-in ones would write each of those through the proxy. */
import type { Methods } from './collections.js';
import { draftOf } from './draft.js';
import { ListDraft } from './list-draft.js';

/** An argument as the methods of an array read it. */
const integerOf = (value: unknown): number => Math.trunc(value as number) || 0;

const clamp = (value: number, most: number): number => Math.min(Math.max(value, 0), most);

function methodOf(name: 'shift' | 'unshift' | 'splice', run: (draft: ListDraft, given: unknown[]) => unknown): unknown {
  return function (this: unknown, ...given: unknown[]): unknown {
    const draft = draftOf(this);
    if (!(draft instanceof ListDraft)) return Reflect.apply(Array.prototype[name], this, given);
    draft.scope.checkOpen();
    return run(draft, given);
  };
}

export const listMethods: Methods = {
  shift: methodOf('shift', (draft) => draft.splice(0, Math.min(1, draft.length), [])[0]),
  unshift: methodOf('unshift', (draft, items) => {
    draft.splice(0, 0, items);
    return draft.length;
  }),
  splice: methodOf('splice', (draft, given) => {
    const position = integerOf(given[0]);
    const wanted = given.length === 1 ? Number.POSITIVE_INFINITY : integerOf(given[1]);
    const start = clamp(position < 0 ? draft.length + position : position, draft.length);
    return draft.splice(start, clamp(wanted, draft.length - start), given.slice(2));
  }),
};
