import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { invalidArgument } from '@raft/base/helpers';
import { makeDirectoryDurably, replaceDurably } from '@raft/core/storage';
import type { TlsPaths } from './connection/tls.js';
import { checkWritable } from './files.js';
import type { Io } from './io.js';

/** The saved endpoints and credentials of a cluster. */
export interface Context extends TlsPaths {
  readonly endpoint: readonly string[];
  readonly token?: string | undefined;
}

export interface Contexts {
  /** The default context. */
  readonly current: string | null;
  readonly contexts: Readonly<Record<string, Context>>;
}

const none: Contexts = { current: null, contexts: {} };

/** The file in the user's configuration directory; null without a home directory. */
function fileOf({ XDG_CONFIG_HOME: xdg, APPDATA: windows, HOME: home }: Io['env']): string | null {
  const folder = xdg || windows || (home && join(home, '.config'));
  return folder ? join(folder, 'raft', 'contexts.json') : null;
}

export async function readContexts(env: Io['env']): Promise<Contexts> {
  const file = fileOf(env);
  if (file === null) return none;
  let text: string;
  try {
    const bytes = readFileSync(file);
    // Loaded on demand, so that a command without this file starts sooner.
    text = (await import('./text.js')).textOf(bytes, file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return none;
    throw error;
  }
  try {
    return { ...none, ...(JSON.parse(text) as Partial<Contexts>) };
  } catch {
    // The parser's error is left out, because it quotes the file, which holds tokens.
    throw invalidArgument(`${file} cannot be read as JSON; correct it, or move it aside`);
  }
}

function requiredFileOf(env: Io['env']): string {
  const file = fileOf(env);
  if (file === null) throw invalidArgument('cannot locate the contexts file: set HOME or XDG_CONFIG_HOME');
  return file;
}

/** The contexts, for a command that changes them. Rejects where they cannot be written. */
export async function contextsToChange(env: Io['env']): Promise<Contexts> {
  await checkWritable(dirname(requiredFileOf(env)), { mayCreate: true });
  return readContexts(env);
}

/** Replaces the file atomically. It holds tokens, so only the user may read it. */
export async function writeContexts(env: Io['env'], contexts: Contexts): Promise<void> {
  const file = requiredFileOf(env);
  await makeDirectoryDurably(dirname(file), 0o700);
  replaceDurably(file, `${JSON.stringify(contexts, null, 2)}\n`, `${file}.${process.pid}`, 0o600);
}

/** Throws for an unknown name. */
export function contextNamed({ contexts }: Contexts, name: string): Context {
  const found = Object.hasOwn(contexts, name) ? contexts[name] : undefined;
  if (found !== undefined) return found;
  const known = Object.keys(contexts).join(', ') || 'there are none yet';
  throw invalidArgument(`there is no context '${name}'; known: ${known}`);
}
