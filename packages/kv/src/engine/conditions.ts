import { type JsonValue, jsonEqual } from '../json.js';
import type { KvRecord } from '../store/record.js';
import { byteStringOf, isBytes } from '../store/value.js';
import type { KvComparison } from '../txn-types.js';
import type { Meter } from './meter.js';
import type { Condition, Sliced } from './operations.js';
import { count, type State, scan } from './scan.js';

export function* holds(state: State, condition: Condition, meter: Meter): Sliced<boolean> {
  if (condition.on === 'recipe') {
    meter.visit();
    return condition.holds();
  }
  const { is } = condition;
  if ((condition.on === 'count' || condition.on === 'version') && condition.keys.kind === 'one') {
    // Fast path: the most common conditions avoid the cost of generators.
    const record = state.view.get(condition.keys.key);
    meter.visit();
    return compare(
      condition.on === 'count' ? Number(record !== undefined) : (record?.version ?? 0),
      is,
      condition.operand,
    );
  }
  if (condition.on === 'count') return compare(yield* count(state, condition.keys, meter), is, condition.operand);
  if (condition.on === 'value') {
    meter.visit();
    return valueHolds(state.view.get(condition.key), is, condition.operand, meter);
  }
  const bytes = condition.on === 'bytes' ? byteStringOf(condition.operand) : '';
  let isMet = condition.on !== 'bytes' && compare(0, is, condition.operand);
  yield* scan(state, condition.keys, meter, ([, record]) => {
    if (condition.on === 'bytes') {
      meter.touch(record.bytes);
      isMet = compare(byteStringOf(record.text), is, bytes);
    } else {
      isMet = compare(condition.on === 'lease' ? BigInt(record.lease) : record[condition.on], is, condition.operand);
    }
    return isMet;
  });
  return isMet;
}

function valueHolds(
  record: KvRecord | undefined,
  is: KvComparison,
  operand: { readonly json: JsonValue } | string,
  meter: Meter,
): boolean {
  if (record === undefined) return is === '!=';
  if (typeof operand === 'string') return (record.text === operand) === (is === '=');
  // Values of different types are neither equal nor ordered, which the first character shows without parsing.
  if (record.text.charCodeAt(0) <= 0x20 && !isBytes(record.text)) meter.touch(record.bytes);
  if (typeOfText(record.text) !== typeof operand.json) return is === '!=';
  meter.touch(record.bytes + (meter.limits === null ? 0 : itemBytes * itemsOf(record.text)));
  const value = JSON.parse(record.text) as JsonValue;
  if (is === '=' || is === '!=') return jsonEqual(value, operand.json) === (is === '=');
  return compare(value as number | string, is, operand.json as number | string);
}

/** Parsing an item of an array or object takes about as long as parsing this many bytes of a string. */
const itemBytes = 40;

/** An upper bound on the number of arrays, objects and items in a JSON text, found without parsing. */
function itemsOf(text: string): number {
  if (text.charCodeAt(0) === 0x22) return 0;
  let items = 0;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    if (unit === 0x2c || unit === 0x5b || unit === 0x7b) items++;
  }
  return items;
}

const typesByFirst: Readonly<Record<string, string>> = {
  '"': 'string',
  '{': 'object',
  '[': 'object',
  n: 'object',
  t: 'boolean',
  f: 'boolean',
};

/** What `typeof` would say of a stored value. Through etcd's protocol, JSON can start with white space. */
function typeOfText(text: string): string {
  return isBytes(text) ? 'bytes' : (typesByFirst[text.trimStart()[0]!] ?? 'number');
}

/** Uses only `<` and `>`, which also compare a number with a `BigInt`. */
export function compare(stored: number | string | bigint, is: KvComparison, given: number | string | bigint): boolean {
  if (stored < given) return is === '<' || is === '<=' || is === '!=';
  if (stored > given) return is === '>' || is === '>=' || is === '!=';
  return is === '=' || is === '<=' || is === '>=';
}
