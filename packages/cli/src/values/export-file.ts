/**
 * The file of `raft kv export`: one line of JSON per key, between a first line that names the format and a last one that counts the
 * keys. A file without those two, as another program may write it, can be imported too.
 */

import { invalidArgument } from '@raft/base/helpers';
import type { RaftError } from '@raft/core';
import { isJsonText } from '@raft/kv/etcd';
import { maxTtlMs } from '@raft/kv/internal';
import { jsonArgument } from '../json-argument.js';
import { keptRecordOf } from './imported-jobs.js';
import { isEtcdKey } from './imported-sizes.js';
import type { Pair } from './pair.js';
import { isSequence } from './sequence-numbers.js';
import { ofJson } from './stored.js';

export interface Export {
  readonly pairs: readonly Pair[];
  /** The last sequence number of the exporting cluster. Exports of releases up to 0.3 lack it. */
  readonly sequence: number | undefined;
}

const format = 'raft-kv-export';
const version = 1;

const lineOf = (fields: object): string => `${JSON.stringify(fields)}\n`;

export const firstLine = (prefix: string, revision: number): string => lineOf({ format, version, prefix, revision });
export const lastLine = (keys: number, sequence: number): string => lineOf({ keys, ...(sequence > 0 && { sequence }) });

export function pairLine({ key, value, encoding, ttlMs, ageMs }: Pair): string {
  return lineOf({ key, ...(encoding === 'json' ? ofJson(value as string) : { value, encoding }), ttlMs, ageMs });
}

/** Checks the whole file, so that an import of a damaged one writes nothing. */
export async function readExport(lines: AsyncIterable<string>, name: string): Promise<Export> {
  let sequence: number | undefined;
  const pairs: Pair[] = [];
  let number = 0;
  let isFramed = false;
  let hasEnded = false;
  const fileError = (why: string): RaftError => invalidArgument(`nothing was sent: ${name} ${why}`);
  for await (const line of lines) {
    number++;
    const fields = await fieldsOf(line, `line ${number} of ${name}`);
    if (fields === undefined) continue;
    if (hasEnded) throw fileError(`goes on after its end, in line ${number}. Import one export at a time`);
    if (fields.format === format && pairs.length === 0) {
      if (fields.version !== version) throw fileError(`has format version ${fields.version}. Use a newer CLI`);
      isFramed = true;
    } else if (!('key' in fields) && typeof fields.keys === 'number') {
      sequence = checkLastLine(fields, pairs.length, fileError);
      hasEnded = true;
    } else {
      const problem = pairProblem(fields);
      if (problem !== undefined) throw fileError(`is not valid in line ${number}: ${problem}`);
      pairs.push(fields as unknown as Pair);
    }
  }
  if (isFramed && !hasEnded) throw fileError(`is cut off after line ${number}. Export it again`);
  if (!isFramed && pairs.length === 0) throw fileError('is empty');
  return { pairs, sequence };
}

/** Returns the line's sequence number. */
function checkLastLine(
  { keys, sequence }: Readonly<Record<string, unknown>>,
  count: number,
  fileError: (why: string) => RaftError,
): number | undefined {
  if (keys !== count) {
    throw fileError(`has ${count} of its ${keys} keys. If you have edited it, correct the number in its last line`);
  }
  if (sequence === undefined || isSequence(sequence)) return sequence;
  throw fileError('has a sequence in its last line that is not a sequence number. Export it again');
}

/** Undefined for a blank line. */
async function fieldsOf(line: string, name: string): Promise<Readonly<Record<string, unknown>> | undefined> {
  return line.trim() === '' ? undefined : Object(await jsonOf(line, name));
}

async function jsonOf(text: string, name: string): Promise<unknown> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    const problem = `${name} is not valid JSON: ${(cause as Error).message}`;
    throw invalidArgument(
      `nothing was sent: ${problem}. Each line must be one whole object, as raft kv export writes it`,
      { cause },
    );
  }
  // What `JSON.stringify` wrote loses nothing, which saves most lines the slower check.
  return JSON.stringify(value) === text ? value : jsonArgument(`JSON in ${name}`, text);
}

const isAtLeast = (ms: unknown, least: number): boolean =>
  Number.isInteger(ms) && (ms as number) >= least && (ms as number) <= maxTtlMs;

function pairProblem(fields: Readonly<Record<string, unknown>>): string | undefined {
  const { key, value, encoding, ttlMs, ageMs, ...rest } = fields;
  if (typeof key !== 'string' || key === '' || value === undefined) return 'it must be {"key":"…","value":…}';
  const [unknown] = Object.keys(rest);
  if (unknown !== undefined) return `the field ${unknown} cannot be imported; remove it`;
  if (ttlMs !== undefined && !isAtLeast(ttlMs, 1)) return `ttlMs must be a whole number from 1 to ${maxTtlMs}`;
  if (ttlMs !== undefined && isEtcdKey(key)) return "a key that only etcd's protocol can write takes no ttlMs";
  if (ageMs !== undefined && !(isAtLeast(ageMs, 0) && keptRecordOf(fields as unknown as Pair))) {
    return "ageMs must be a whole number, and is only for a completed job's record";
  }
  // A lone surrogate stands for a byte that is not UTF-8, which only these can be.
  if (/(?![\udc80-\udcff])\p{Surrogate}/u.test(key)) return 'the key is not well-formed Unicode';
  if (encoding === undefined) return isJsonText(JSON.stringify(value)) ? undefined : 'the value is nested too deeply';
  if (encoding !== 'json' && encoding !== 'base64') return 'the encoding must be base64 or json';
  const isValid =
    typeof value === 'string' &&
    (encoding === 'json' ? isJsonText(value) : Buffer.from(value, 'base64').toString('base64') === value);
  return isValid ? undefined : `the value is not a string of ${encoding}`;
}
