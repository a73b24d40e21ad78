/** How `raft kv put` reads its value. */

import { isUtf8 } from 'node:buffer';
import { stat } from 'node:fs/promises';
import { invalidArgument } from '@raft/base/helpers';
import type { RaftError } from '@raft/core';
import { isJsonText, type WireValue } from '@raft/kv/etcd';
import { chunksOf, isStandardInput, nameOfInput } from '../input.js';
import type { Invocation } from '../invocation.js';
import { jsonArgument } from '../json-argument.js';
import { textOf } from '../text.js';
import { SizeLimit } from './size-limit.js';
import { ofBytes, ofJson } from './stored.js';

export interface ValueFlags {
  readonly file?: string;
  readonly string: boolean;
  readonly json: boolean;
  readonly bytes: boolean;
}

const refused = (why: string): RaftError => invalidArgument(`nothing was sent: ${why}`);

/** `slack`: how many times larger than a command the input may be. */
export async function givenValue(
  argument: string | undefined,
  flags: ValueFlags,
  invocation: Invocation,
  slack = 1,
): Promise<WireValue> {
  const { io } = invocation;
  if (flags.file !== undefined) {
    if (argument !== undefined) throw refused('give a value or --file, and not both');
    return ofContent(await read(flags.file, invocation, slack), nameOfInput(flags.file), flags);
  }
  if (argument === undefined) throw refused('the value is missing. Give it after the key, or with --file');
  // `--string "$value"` must store every string.
  if (argument !== '-' || flags.string) return ofArgument(argument, flags);
  if (!io.isInputRedirected()) throw refused("there is no input. Pipe the value in, or use --string to store '-'");
  const content = await read('-', invocation, slack);
  if (content.length > 0) return ofContent(content, nameOfInput('-'), flags);
  throw refused("standard input is empty. To store an empty value, use --file -; to store '-', use --string");
}

async function read(file: string, invocation: Invocation, slack: number): Promise<Buffer> {
  const limit = new SizeLimit(invocation);
  // `chunksOf` reports a file that cannot be read. The size of a pipe shows only as it is read.
  const size = isStandardInput(file) ? 0 : ((await stat(file).catch(() => null))?.size ?? 0);
  await limit.check(`${file} (${size} bytes)`, size, slack);
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of chunksOf(file, invocation.io)) {
    length += chunk.length;
    await limit.check(nameOfInput(file), length, slack);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

async function ofArgument(text: string, flags: ValueFlags): Promise<WireValue> {
  // Node has replaced them before the CLI sees the argument.
  if (text.includes('\ufffd')) throw refused('the value has bytes that are not UTF-8, or U+FFFD. Give it with --file');
  if (flags.string || flags.json || flags.bytes) return ofContent(Buffer.from(text), 'the value', flags);
  const value = (await jsonArgument('value', text)) as WireValue['value'];
  if (value === text) return { value };
  if (typeof value === 'number' && JSON.stringify(value) !== text.trim()) {
    throw refused(`programs would read ${text.trim()} as ${value}. Write ${value} for the number, or use --string`);
  }
  return isJsonText(text) ? ofJson(text) : { value };
}

/** Without a flag, the type is the first that `raft kv get --raw` gives back exactly: JSON, a string, or bytes. */
async function ofContent(content: Buffer, name: string, flags: ValueFlags): Promise<WireValue> {
  if (flags.bytes) return ofBytes(content);
  if (flags.json) {
    const json = textOf(content, `nothing was sent: ${name}`);
    await jsonArgument('value', json, { isFromFile: name !== 'the value' });
    if (isJsonText(json)) return ofJson(json);
    throw refused(`${name} is not JSON of at most 100 levels. Use --string for text`);
  }
  if (!isUtf8(content)) {
    if (flags.string) throw refused(`${name} is not UTF-8. Use --bytes`);
    return ofBytes(content);
  }
  const text = content.toString();
  if (flags.string || !isJsonText(text)) return { value: text };
  // JSON whose numbers or keys a program would lose is text.
  const value = await jsonArgument('value', text).catch(() => text);
  return typeof value === 'string' ? { value: text } : ofJson(text);
}
