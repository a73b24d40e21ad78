import { storageAliases } from '../groups/storage.js';
import type { ResolvedConfig } from '../schema/config.js';

type Type = ResolvedConfig['storage']['type'];
type Alias = keyof typeof storageAliases;

const isAlias = (type: Type): type is Alias => Object.hasOwn(storageAliases, type);

/** The storage type, with aliases resolved. */
export function storageKind({ type }: ResolvedConfig['storage']): Exclude<Type, Alias> {
  return isAlias(type) ? storageAliases[type] : type;
}
