import { isTree, type Path, pathText, type Tree } from '../path.js';
import { catalogKey } from '../schema/catalog.js';
import { limitError, limits, TextError } from '../syntax/limits.js';
import { readText } from '../syntax/read-text.js';
import { printablePath } from '../values/secret.js';
import type { Layer, Report } from './layer.js';

const suffix = '_file';

/** For a secret, the name of its `…_file` key, and the reverse. Undefined for other keys. */
export function secretTwin(parent: Path, name: string): string | undefined {
  const secret = name.endsWith(suffix) ? name.slice(0, -suffix.length) : name;
  const path = pathText([...parent, secret]);
  if (catalogKey(path)?.type.secret !== true || catalogKey(path + suffix) === undefined) return undefined;
  return secret === name ? name + suffix : secret;
}

/** The items in the file of the list `key`. */
export function itemsIn(key: string, text: string): string[] {
  if (catalogKey(key)?.type.isUnsplit) return [text];
  const keys = text.split(/[\s,]+/);
  if (keys.length > limits.keys) throw limitError('keys', null);
  return keys;
}

/** The trimmed content of a secret's file. Rejects with a `TextError`. */
export async function readSecret(file: string): Promise<string> {
  const content = await readText(file, 'be saved as UTF-8; write a binary key as base64');
  if (content === null) throw new TextError('does not exist', 'name a file that holds the secret');
  const text = content.trim();
  if (text === '') throw new TextError('is empty', 'name a file that holds the secret');
  return text;
}

/** Sets every secret whose `…_file` key is set to the trimmed content of that file. */
export async function withSecretFiles(
  layer: Layer,
  report: Report,
): Promise<Layer & { readonly files: readonly string[] }> {
  const files = new Set<string>();
  let characters = 0;
  const fileKeys = new Map<string, Path>();

  const read = async (file: string, path: Path, secretPath: Path): Promise<unknown> => {
    try {
      // Already reported for an earlier file.
      if (characters > limits.bytes) return undefined;
      const text = await readSecret(file);
      characters += text.length;
      if (characters > limits.bytes) throw new TextError('is too large', 'keep all secrets within the limit of 1MiB');
      files.add(file);
      return catalogKey(pathText(secretPath))?.type.form === 'list' ? itemsIn(pathText(secretPath), text) : text;
    } catch (error) {
      if (!(error instanceof TextError)) throw error;
      const found = `is ${printablePath(file)}, which ${error.found}`;
      report({ path: secretPath, subject: pathText(path), found, must: error.must, ...layer.originOf(path) });
      return undefined;
    }
  };

  const visit = async (value: unknown, path: Path): Promise<unknown> => {
    if (Array.isArray(value)) {
      const items: unknown[] = [];
      for (const item of value) items.push(await visit(item, [...path, items.length]));
      return items;
    }
    // No key is deeper than `admin_api.tokens[0].token_file`.
    if (!isTree(value) || path.length > 3) return value;
    const members = new Map(Object.entries(value));
    for (const [name, member] of Object.entries(value)) {
      const inner = [...path, name];
      const secret = name.endsWith(suffix) ? secretTwin(path, name) : undefined;
      if (secret === undefined || typeof member !== 'string') {
        if (typeof member === 'object') members.set(name, await visit(member, inner));
      } else if (value[secret] !== undefined) {
        report({ path: inner, must: `be left out when ${secret} is set`, ...layer.originOf(inner) });
      } else {
        fileKeys.set(pathText([...path, secret]), inner);
        members.set(secret, await read(member, inner, [...path, secret]));
      }
    }
    return Object.fromEntries(members);
  };

  // A tree stays a tree.
  const values = (await visit(layer.values, [])) as Tree;
  return { values, files: [...files], originOf: (path) => layer.originOf(fileKeys.get(pathText(path)) ?? path) };
}
