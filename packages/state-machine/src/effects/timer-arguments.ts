/** The checks of `tx.after` and `tx.cancel`. They decide the results of logged commands, so what they accept never changes. */
import { shown, shownNumber } from '@raft/base/internal';
import { isObject } from '../values/kinds.js';

/** About 300 years, so that every deadline is exact to the millisecond. */
const maxDelayMs = 1e13;
const maxKeyLength = 1_000;

export function checkDelay(ms: unknown): asserts ms is number {
  if (Number.isInteger(ms) && Number(ms) >= 0 && Number(ms) <= maxDelayMs) return;
  const given = typeof ms === 'number' ? shownNumber(ms) : kindOfArgument(ms);
  const advice = Number.isFinite(ms) && Number(ms) < maxDelayMs ? '; use Math.max(0, Math.ceil(ms))' : '';
  throw new TypeError(`tx.after takes whole milliseconds from 0 to ${maxDelayMs} first, not ${given}${advice}`);
}

export function checkKey(key: unknown): asserts key is string {
  if (typeof key === 'string' && key !== '' && key.length <= maxKeyLength) return;
  throw new TypeError(
    `the key of a timer must be a string of 1 to ${maxKeyLength} characters, not ${kindOfArgument(key)}`,
  );
}

/** `options` must be a plain copy. */
export function keyIn(options: unknown): string | undefined {
  if (options === undefined) return undefined;
  if (!isObject(options) || Object.prototype.toString.call(options) !== '[object Object]') {
    throw new TypeError(`the options of tx.after must be an object such as { key }, not ${kindOfArgument(options)}`);
  }
  const { key, ...others }: { readonly key?: unknown } = options;
  const [other] = Object.keys(others);
  if (other !== undefined) throw new TypeError(`tx.after has no option ${shown(other)}: its only option is key`);
  if (key !== undefined) checkKey(key);
  return key;
}

/** Never reads an object, which may be a draft. */
function kindOfArgument(value: unknown): string {
  if (value === null || value === undefined) return String(value);
  return typeof value === 'string' ? `a string of ${value.length} characters` : `a value of type ${typeof value}`;
}
