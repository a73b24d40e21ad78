import { hostname } from 'node:os';
import { invalidArgument } from '@raft/base/helpers';
import type { JsonValue, KvClient } from '@raft/kv';
import { type RecipeKind, recipePrefix } from '@raft/kv/internal';

/** A `KvClient` with any type of values. */
export type Kv = KvClient<JsonValue | object>;

const maxNameLength = 1_000;

/** The prefix of a recipe's keys. Throws for an invalid name. */
export function prefixOf(kind: RecipeKind, name: string): string {
  if (typeof name !== 'string' || name === '' || name.length > maxNameLength) {
    throw invalidArgument(`the name of a ${kind} must be a string of 1 to ${maxNameLength} characters`);
  }
  return recipePrefix(kind, name);
}

/** The sequence number of an appended key. */
export function sequenceOf(key: string): number {
  return Number(key.slice(key.lastIndexOf('/') + 1));
}

/** Names the holder of a key for operators. */
export function thisProcess(): string {
  return `${hostname().slice(0, 100)}:${process.pid}`;
}
