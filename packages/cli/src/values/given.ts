/** How `raft kv put` reads its value. */

import { isUtf8 } from 'node:buffer';
import type { RaftError } from '@raft/core';
import { invalidArgument } from '@raft/core/internal';
import { isJsonText, type WireValue } from '@raft/kv/etcd';
import { chunksOf, nameOfInput } from '../input.js';
import { jsonArgument } from '../json-argument.js';
import type { Terminal } from '../output/terminal.js';
import { ofBytes, ofJson } from './stored.js';

export interface ValueFlags {
  readonly file?: string;
  readonly string: boolean;
  readonly json: boolean;
  readonly bytes: boolean;
}

/** Far above any limit of a command, and small enough to end an endless input. */
const maxInputBytes = 128 * 1024 * 1024;

const refused = (why: string): RaftError => invalidArgument(`nothing was sent: ${why}`);

export async function givenValue(argument: string | undefined, flags: ValueFlags, io: Terminal): Promise<WireValue> {
  if (flags.file !== undefined) {
    if (argument !== undefined) throw refused('give a value or --file, and not both');
    return ofContent(await read(flags.file, io), nameOfInput(flags.file), flags);
  }
  if (argument === undefined) throw refused('the value is missing. Give it after the key, or with --file');
  if (argument !== '-') return ofArgument(argument, flags, io);
  // `--string "$value"` must store every string, and a script without input has always stored the dash.
  if (flags.string || !io.isInputRedirected()) {
    io.noteLine("warning: the value is the string '-'. To read standard input, use --file -");
    return ofArgument(argument, flags, io);
  }
  const content = await read('-', io);
  if (content.length > 0) return ofContent(content, nameOfInput('-'), flags);
  throw refused("standard input is empty. To store an empty value, use --file -; to store '-', use --string");
}

async function read(file: string, io: Terminal): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of chunksOf(file, io)) {
    length += chunk.length;
    if (length > maxInputBytes) throw refused(`${nameOfInput(file)} is too large for one value: split it`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

async function ofArgument(text: string, flags: ValueFlags, io: Terminal): Promise<WireValue> {
  // Node has replaced them before the CLI sees the argument.
  if (text.includes('\ufffd')) {
    io.noteLine('warning: bytes of an argument that are not UTF-8 become U+FFFD. Use --file to keep them');
  }
  if (flags.string || flags.json || flags.bytes) return ofContent(Buffer.from(text), 'the value', flags);
  const value = (await jsonArgument('value', text)) as WireValue['value'];
  if (value === text) return { value };
  const reading = typeof value === 'string' ? 'a string without its quotes' : `the number ${value}`;
  if (typeof value === 'string' || (typeof value === 'number' && JSON.stringify(value) !== text.trim())) {
    io.noteLine(`warning: programs read this value as ${reading}. Use --string for the text as it is, or --json`);
  }
  return isJsonText(text) ? ofJson(text) : { value };
}

/** Without a flag, the type is the first that `raft kv get --raw` gives back exactly: JSON, a string, or bytes. */
async function ofContent(content: Buffer, name: string, flags: ValueFlags): Promise<WireValue> {
  if (flags.bytes) return ofBytes(content);
  if (!isUtf8(content)) {
    if (flags.string || flags.json) throw refused(`${name} is not UTF-8. Use --bytes`);
    return ofBytes(content);
  }
  const text = content.toString();
  if (flags.json) {
    await jsonArgument('value', text, { isFromFile: name !== 'the value' });
    if (isJsonText(text)) return ofJson(text);
    throw refused(`${name} is not JSON of at most 100 levels. Use --string for text`);
  }
  if (flags.string || !isJsonText(text)) return { value: text };
  // JSON whose numbers or keys a program would lose is text.
  const value = await jsonArgument('value', text).catch(() => text);
  return typeof value === 'string' ? { value: text } : ofJson(text);
}
