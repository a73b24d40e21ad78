import { durationPattern, formatDuration, parseDuration } from '@raft/base/internal';
import * as z from 'zod';
import { mask, Secret } from '../values/secret.js';
import { formatSize, parseSize, sizePattern } from '../values/size.js';
import { readFlag, readNumber } from '../values/text.js';

/** Whether a value is text, a number or flag, or a list. */
export type TextForm = 'text' | 'scalar' | 'list';

/** The type of a key's values. */
export interface ValueType<S extends z.ZodType = z.ZodType> {
  readonly schema: S;
  /** A word or two, for the reference. */
  readonly name: string;
  /** What a value must be: completes "must be …". */
  readonly must: string;
  /** The part of `must` that `name` does not imply; may be empty. */
  readonly limits: string;
  readonly form: TextForm;
  readonly secret: boolean;
  /** Converts any usual spelling to what `schema` takes, or returns the text. Absent for free text, which is not trimmed. */
  readonly read?: (text: string) => unknown;
  /** The values of an enumeration. */
  readonly choices?: readonly string[];
  /** The type of a list's items, unless they are objects. */
  readonly item?: Omit<ValueType, 'schema'>;
  /** A list whose items may contain commas and white space, so that a text or a file is one item. */
  readonly isUnsplit?: true;
  /** How a value is written in a file. */
  format(value: z.output<S>): string;
}

export interface Range {
  readonly min?: number;
  readonly max?: number | undefined;
}

/** The longest timer in Node, about 24 days. A longer one would fire at once. */
export const maxTimerMs = 2 ** 31 - 1;

const maxPort = 65_535;

const anyText = /\S/;
const notEmpty = 'text that is not empty';

/** Milliseconds; in a file also text such as `150ms`, `1s` or `1h30m`. */
export function duration({ min = 0, max = maxTimerMs }: Range = {}) {
  const limits = rangeText(min, max, maxTimerMs, formatDuration);
  const must = limited('a duration such as 150ms, 1s or 1h30m', limits);
  const tooLong = max === maxTimerMs ? `a duration of at most 24d (${maxTimerMs}ms, the longest timer)` : must;
  const error = (): string => must;
  const number = z
    .number({ error })
    .min(min, { error })
    .max(max, { error: () => tooLong });
  const schema = orText(number, durationPattern, parseDuration, must);
  return typeOf(schema, { name: 'duration', must, limits, format: formatDuration, read: readNumber });
}

/** Bytes; in a file also text such as `4MiB`. */
export function size({ min = 0, max = Number.MAX_SAFE_INTEGER }: Range = {}) {
  const limits = rangeText(min, max, Number.MAX_SAFE_INTEGER, formatSize);
  const must = limited('a number of bytes or a size such as 4MiB', limits);
  const schema = orText(wholeNumber(min, max, must), sizePattern, parseSize, must);
  return typeOf(schema, { name: 'size', must, limits, format: formatSize, read: readNumber });
}

/** A fraction; in a file also text such as `1%`. */
export function ratio() {
  const limits = 'from 0 to 1, or as a percentage';
  const must = 'a number from 0 to 1, or a percentage such as 1%';
  const error = (): string => must;
  const number = z.number({ error }).min(0, { error }).max(1, { error });
  const schema = orText(number, /^\d+(\.\d+)?\s?%$/, (text) => Number.parseFloat(text) / 100, must);
  const format = (value: number): string => `${Number((value * 100).toFixed(6))}%`;
  return typeOf(schema, { name: 'ratio', must, limits, format, read: readNumber });
}

export function count({ min = 0, max = Number.MAX_SAFE_INTEGER }: Range = {}) {
  const limits = rangeText(min, max, Number.MAX_SAFE_INTEGER, String);
  const must = limited('a whole number', limits);
  return typeOf(wholeNumber(min, max, must), { name: 'number', must, limits, read: readNumber });
}

/** Any number in a range. */
export function decimal({ min, max }: { readonly min: number; readonly max: number }) {
  const limits = `from ${min} to ${max}`;
  const must = `a number ${limits}`;
  const error = (): string => must;
  const schema = z.number({ error }).min(min, { error }).max(max, { error });
  return typeOf(schema, { name: 'number', must, limits, read: readNumber });
}

export function flag() {
  const must = 'true or false';
  return typeOf(z.boolean({ error: () => must }), { name: 'flag', must, limits: '', read: readFlag });
}

/** One of `values`, in any letter case and punctuation. `synonyms` are other usual names, in lower-case letters and digits. */
export function choice<const T extends readonly [string, ...string[]]>(
  values: T,
  synonyms: Readonly<Record<string, T[number]>> = {},
) {
  const must = `one of ${values.join(', ')}`;
  const plain = (text: string): string => text.toLowerCase().replace(/[-_.: ]/g, '');
  const spellings = new Map([...Object.entries(synonyms), ...values.map((value) => [plain(value), value] as const)]);
  const read = (text: string): string => spellings.get(plain(text)) ?? text;
  return typeOf(z.enum(values, { error: () => must }), {
    name: 'name',
    must,
    limits: must,
    form: 'text',
    read,
    choices: values,
  });
}

/** Text that matches a pattern; `must` describes the pattern. */
export function text(must = notEmpty, pattern = anyText) {
  return typeOf(patterned(must, pattern), { name: 'text', must, limits: must === notEmpty ? '' : must, form: 'text' });
}

/** Text that cannot contain white space or quotation marks, so that those around it can be dropped. */
export const word = (must: string, pattern: RegExp) => ({ ...text(must, pattern), read: String });

/** A host without a port. One colon is a port; IPv6 has several. */
export const address = () => word('a host name or an IP address', /^(?![^:]*:[^:]*$)[^\s/]+$/);

/** A file or directory. A leading `~` is the home directory. */
export const path = () => ({ ...text('a path', /^(?=.*\S).+\r?\n?$/), name: 'path', limits: '' });

/** A port that can be dialled. */
export const port = () => count({ min: 1, max: maxPort });

/** A port to listen on; 0 is any free one. */
export const listeningPort = () => count({ max: maxPort });

/** Text that is never shown. The mask of `describeConfig` passes here, and is reported by `maskedSecrets`. */
export function secret(must = notEmpty, pattern = anyText) {
  const orMask = pattern.test(mask) ? pattern : new RegExp(`^\\*{3}$|${pattern.source}`);
  const schema = patterned(must, orMask).transform((value) => new Secret(value));
  return typeOf(schema, { name: 'secret', must, limits: must === notEmpty ? '' : must, form: 'text', secret: true });
}

/** Values of one type; in an environment variable separated by commas, or as JSON. */
export function list<S extends z.ZodType>(item: ValueType<S>) {
  const must = `a list of ${item.name} values`;
  const schema = z.array(item.schema, { error: () => must });
  const format = (values: z.output<S>[]): string => `[${values.map(item.format).join(', ')}]`;
  const { name, limits, secret } = item;
  return typeOf(schema, { name: `list of ${name}`, must, limits, form: 'list', secret, format, item });
}

/** Objects that `item` describes; `fields` names their required keys, for messages. */
export function listOfObjects<S extends z.ZodObject>(name: string, fields: string, item: S) {
  const must = `a list of ${name}, each with ${fields}`;
  const schema = z.array(item, { error: () => must });
  return typeOf(schema, { name: `list of ${name}`, must, limits: '', form: 'list', format: JSON.stringify });
}

type Essential = 'name' | 'must' | 'limits';

function typeOf<S extends z.ZodType>(
  schema: S,
  rest: Pick<ValueType<S>, Essential> & Partial<ValueType<S>>,
): ValueType<S> {
  return { schema, form: 'scalar', secret: false, format: String, ...rest };
}

const limited = (what: string, limits: string): string => (limits === '' ? what : `${what}, ${limits}`);

/** A number, or text with a unit; both within the limits of `number`. */
function orText(number: z.ZodNumber, pattern: RegExp, parse: (text: string) => number, must: string) {
  const error = (): string => must;
  return z
    .union([number, z.string().regex(pattern, { error })], { error })
    .transform((value) => (typeof value === 'number' ? value : parse(value)))
    .pipe(number);
}

function wholeNumber(min: number, max: number, must: string): z.ZodNumber {
  const error = (): string => must;
  return z.number({ error }).int({ error }).min(min, { error }).max(max, { error });
}

function patterned(must: string, pattern: RegExp): z.ZodString {
  const error = (): string => must;
  return z.string({ error }).regex(pattern, { error });
}

/** Describes the limits, leaving out the implicit ones. */
function rangeText(min: number, max: number, unlimited: number, format: (value: number) => string): string {
  if (max !== unlimited) return `from ${format(min)} to ${format(max)}`;
  return min === 0 ? '' : `at least ${format(min)}`;
}
