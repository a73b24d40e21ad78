const always = (what: string): string => `has no effect here, because ${what}: remove it`;
const replacedBy = (counterpart: string): string => `has another form here: use ${counterpart}`;
const rotation = replacedBy(
  'security.encryption_key for the active key, and security.previous_encryption_keys for the others',
);

/** The keys of Forge's consensus extension that do not exist here. The nearest name would be an unrelated setting. */
const advice: ReadonlyMap<string, string> = new Map([
  ['election.enabled', always('every voter takes part in elections')],
  ['election.randomized_timeout', always('election timeouts are always random')],
  ['election.pre_vote', replacedBy('raft.pre_vote')],
  [
    'observability.metrics.namespace',
    replacedBy('observability.metrics.prefix, with a final underscore, or `names: go`'),
  ],
  ['advanced.gc_interval', always('the stores reuse freed space by themselves')],
  ['storage.badger_options', 'has no effect here, because badger selects LevelDB: remove it, and see storage.level'],
  ['storage.bolt_options', 'has no effect here, because boltdb selects LMDB: remove it, and see storage.lmdb'],
  ['security.encryption_key_env', replacedBy('security.encryption_key with the value ${NAME}')],
  ['security.encryption_keys', rotation],
  ['security.encryption_active_key_id', rotation],
  ['security.allow_inline_encryption_key', always('security.encryption_key is always allowed')],
  ['security.encryption_migrate_plaintext', replacedBy('none as one of security.previous_encryption_keys')],
]);

/** What follows the path of such a key in a message; undefined for any other path. */
export function forgeAdvice(path: string): string | undefined {
  const found = advice.get(path);
  return found && `is a key of Forge that ${found}`;
}

/** The next step for a value that only Forge takes for a key of both. */
export function forgeValueAdvice(path: string, value: unknown): string | undefined {
  if (path === 'transport.type' && value === 'http') return "in place of Forge's http, use tcp or grpc on all nodes";
  if (path !== 'join' || typeof value !== 'boolean') return undefined;
  return value
    ? "in place of Forge's flag, list the host:port of members here, and remove peers"
    : "remove Forge's flag";
}
