import { catalogKey, isLive, keyPaths } from '../schema/catalog.js';
import type { ResolvedConfig } from '../schema/config.js';
import { itemsIn } from '../sources/secret-files.js';
import { Secret } from '../values/secret.js';
import { valueIn, withValues } from './changes.js';

/** A secret that a node has read from a file. */
export interface FiledSecret {
  /** The key under which a change is reported, such as `admin_api.tokens`. */
  readonly key: string;
  /** The key that names the file, such as `admin_api.tokens[0].token_file`. */
  readonly fileKey: string;
  readonly file: string;
  /** Whether `text` is the secret in use. Absent if the configuration has only the path. */
  readonly holds?: (text: string) => boolean;
  /** The configuration with `text` as this secret. Absent if a change needs a restart. */
  readonly replace?: (config: ResolvedConfig, text: string) => ResolvedConfig;
}

const secretKeys = keyPaths.filter((key) => catalogKey(key)?.type.secret && catalogKey(`${key}_file`) !== undefined);

/** The other certificate files are followed by `tlsFiles`. */
const registryKeys = ['discovery.ca_file', 'discovery.cert_file', 'discovery.key_file'];

/** Every secret of `config` that came from a file. */
export function filedSecrets(config: ResolvedConfig): FiledSecret[] {
  const ofRegistry = registryKeys.flatMap((key) => {
    const file = valueIn(config, key);
    return typeof file === 'string' ? [{ key, fileKey: key, file }] : [];
  });
  return [...secretKeys.flatMap((key) => secretAt(config, key)), ...tokensOf(config), ...ofRegistry];
}

/** Whether `paths` name secrets that `config` reads from files at the start only, and nothing else. */
export function areStartOnly(config: ResolvedConfig, paths: readonly string[]): boolean {
  const keys = filedSecrets(config).map(({ key }) => key);
  return paths.length > 0 && paths.every((path) => keys.includes(path) && !isLive(path));
}

function secretAt(config: ResolvedConfig, key: string): FiledSecret[] {
  const fileKey = `${key}_file`;
  const file = valueIn(config, fileKey);
  if (typeof file !== 'string') return [];
  // The loader has set the secret from its file.
  const value = valueIn(config, key) as Secret | Secret[];
  if (Array.isArray(value)) {
    return [
      { key, fileKey, file, holds: (text) => itemsIn(key, text).join() === value.map((one) => one.reveal()).join() },
    ];
  }
  const replace = (before: ResolvedConfig, text: string) => withValues(before, new Map([[key, new Secret(text)]]));
  return [{ key, fileKey, file, holds: (text) => text === value.reveal(), ...(isLive(key) && { replace }) }];
}

function tokensOf(config: ResolvedConfig): FiledSecret[] {
  const key = 'admin_api.tokens';
  return config.admin_api.tokens.flatMap((entry, index): FiledSecret[] => {
    if (entry.token_file === undefined) return [];
    const holds = (text: string): boolean => text === entry.token.reveal();
    const replace = (before: ResolvedConfig, text: string) =>
      withValues(before, new Map([[key, before.admin_api.tokens.with(index, { ...entry, token: new Secret(text) })]]));
    return [{ key, fileKey: `${key}[${index}].token_file`, file: entry.token_file, holds, replace }];
  });
}
