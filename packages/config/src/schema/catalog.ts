import * as z from 'zod';
import { keyOf, type Path, pathText } from '../path.js';
import { configSchema } from './config.js';
import { aboutGroup, type KeyInfo, keyInfoOf } from './key.js';

/** A key with its documentation. */
export interface CatalogKey extends KeyInfo {
  /** Such as `raft.heartbeat_interval`, or `peers[].id` for a key of list items. */
  readonly path: string;
  readonly required: boolean;
}

/** A group of keys. The group with the empty path holds the top-level keys. */
export interface CatalogGroup {
  readonly path: string;
  readonly about: string;
  readonly keys: readonly CatalogKey[];
}

/** All groups and their keys, in the order in which they are declared. */
export const catalog: readonly CatalogGroup[] = groupsOf(configSchema, '', 'The node and its cluster.');

const keysByPath = new Map(catalog.flatMap(({ keys }) => keys.map((key) => [key.path, key])));

/** The paths of all groups, including those that hold only other groups. */
export const groupPaths: ReadonlySet<string> = new Set(
  catalog.flatMap(({ path }) => [path.replace(/\.\w+$/, ''), path]).filter((path) => path !== ''),
);

/** The key at a path, with or without list indices. */
export function catalogKey(path: string): CatalogKey | undefined {
  return keysByPath.get(path.replace(/\[\d+\]/g, '[]'));
}

/** Whether `path` leads to a secret, or into a list that holds secrets. */
export const isInSecret = (path: Path): boolean => catalogKey(pathText(keyOf(path)))?.type.secret === true;

/** Whether a reload applies a new value of the key. */
export const isLive = (path: string): boolean => catalogKey(path)?.live ?? false;

export const isGroup = (path: string): boolean => groupPaths.has(path);

/** The paths of all keys, except those of list items. */
export const keyPaths: readonly string[] = [...keysByPath.keys()].filter((path) => !path.includes('[]'));

const names = new Set(['consensus', 'extensions', ...[...keysByPath.keys()].flatMap((path) => path.split(/\W+/))]);

/** Whether any key or group has this name. */
export const isKnownName = (name: string): boolean => names.has(name);

/** Whether `name` is a key or group directly below `consensus:`. */
export const isTopLevelName = (name: string): boolean => Object.hasOwn(configSchema.shape, name);

function groupsOf(object: z.ZodObject, path: string, about: string): CatalogGroup[] {
  const keys: CatalogKey[] = [];
  const inner: CatalogGroup[] = [];
  for (const [name, member] of Object.entries(object.shape)) {
    const memberPath = path === '' ? name : `${path}.${name}`;
    const groupText = aboutGroup(member);
    if (groupText === undefined) keys.push(...keysOf(member as z.ZodType, memberPath));
    else inner.push(...groupsOf(unwrapped(member as z.ZodType) as z.ZodObject, memberPath, groupText));
  }
  return [{ path, about, keys }, ...inner].filter((group) => group.keys.length > 0);
}

/** The key and, where it is a list of objects, their keys. */
function keysOf(schema: z.ZodType, path: string): CatalogKey[] {
  const info = keyInfoOf(schema);
  if (info === undefined) throw new Error(`the key ${path} is declared without a description`);
  const required = !(schema instanceof z.ZodOptional || schema instanceof z.ZodDefault);
  const list = unwrapped(schema);
  const item = list instanceof z.ZodArray ? list.element : undefined;
  const members = item instanceof z.ZodObject ? Object.entries(item.shape) : [];
  return [
    { ...info, path, required },
    ...members.flatMap(([name, member]) => keysOf(member as z.ZodType, `${path}[].${name}`)),
  ];
}

function unwrapped(schema: z.ZodType): z.ZodType {
  const isWrapper =
    schema instanceof z.ZodOptional || schema instanceof z.ZodDefault || schema instanceof z.ZodPrefault;
  return isWrapper ? (schema.unwrap() as z.ZodType) : schema;
}
