import { type GroupConfig, group, key, optionalKey, secretFileKey } from '../schema/key.js';
import { count, duration, path, size } from '../schema/value-type.js';
import { encryptionKey } from './security.js';

export const backup = group('Scheduled backups, written by this node.', {
  directory: optionalKey('Where backups are written. Without this key, the node writes no scheduled backups.', path()),
  interval: key('The age of the newest backup at which the next one is written.', duration({ min: 1_000 }), 3_600_000),
  retain: key('How many backups of this node are kept.', count({ min: 1 }), 24),
  history_size: key(
    'The room for the history of all commands, from which `raft restore --before` restores any moment. 0 writes none.',
    size(),
    1024 ** 3,
  ),
  encryption_key: optionalKey(
    'Encrypts the scheduled backups and the history, and decrypts a backup for `raft restore`. Keep a copy away from the backups.',
    encryptionKey(),
  ),
  encryption_key_file: secretFileKey('encryption_key'),
});

export type BackupConfig = GroupConfig<typeof backup>;
