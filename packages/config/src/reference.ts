import { rules } from './rules/validate.js';
import { type CatalogKey, catalog } from './schema/catalog.js';

/** The documentation of a key. */
export interface ConfigKey {
  /** Such as `raft.heartbeat_interval`, or `peers[].id` for a key of list items. */
  readonly path: string;
  /** What the key does. */
  readonly about: string;
  /** `duration`, `size`, `number`, `ratio`, `flag`, `name`, `text`, `path`, `secret`, or a list of these. */
  readonly type: string;
  /** The limits of the value, and its rules with other keys. */
  readonly rules: readonly string[];
  readonly required: boolean;
  /** In file notation; null if there is none. */
  readonly default: string | null;
  /** What applies when a key without a default is not set; null if nothing does. */
  readonly otherwise: string | null;
  /** Whether a reload applies it; otherwise it needs a restart. */
  readonly live: boolean;
}

/** Keys that belong together. */
export interface ConfigGroup {
  /** Such as `observability.metrics`; empty for the top-level keys. */
  readonly path: string;
  readonly about: string;
  readonly keys: readonly ConfigKey[];
}

/** Every key, by group. The manual is generated from it. */
export function configReference(): readonly ConfigGroup[] {
  return catalog.map(({ path, about, keys }) => ({ path, about, keys: keys.map(describedKey) }));
}

function describedKey({ path, about, type, required, default: standard, otherwise, live }: CatalogKey): ConfigKey {
  const own = type.limits === '' ? [] : [type.limits];
  const others = rules.filter(({ key }) => key === path).map(({ must }) => `must ${must}`);
  return { path, about, type: type.name, rules: [...own, ...others], required, default: standard, otherwise, live };
}
