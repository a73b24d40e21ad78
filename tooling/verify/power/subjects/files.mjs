/** The files that commands and scheduled backups report as written. */
import assert from 'node:assert/strict';
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { createReadStream, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RaftNode, silentLogger } from '@raft/core';
import { joinCluster } from '@raft/node';
import { checksumsIn } from '../checksums.mjs';
import { raft } from '../command.mjs';

const [backup, contexts, cert, key] = [
  'cluster.backup',
  'config/raft/contexts.json',
  'a/certs/n1.crt',
  'a/certs/n1.key',
];

/** @type {import('../subject.mjs').Subject<{ step: string, sums: Record<string, string>, replaced: string[] }>} */
export const subject = {
  async record(disk, report) {
    /** @param {string} step @param {string[]} args @param {string[]} replaced */
    const command = async (step, args, replaced = []) => {
      report({ step, replaced });
      await raft(args, { XDG_CONFIG_HOME: join(disk, 'config') });
      report({ sums: checksumsIn(disk), replaced: [] });
    };

    report({ step: 'scheduled backup', sums: {}, replaced: [] });
    // The member is on another file system, where its syncs cannot stand in for missing ones.
    const dir = join(tmpdir(), 'member');
    const logged = new EventEmitter();
    const written = once(logged, 'wrote a backup', { signal: AbortSignal.timeout(60_000) });
    /** @type {import('@raft/core').Logger} */
    const logger = { ...silentLogger, child: () => logger, info: (_, message) => void logged.emit(message) };
    const config = { storage: { disk_reserve: 0 }, backup: { directory: join(disk, 'scheduled/backups') } };
    const member = await joinCluster({ dir, thread: false, logger, config });
    await written;
    report({ sums: checksumsIn(disk) });
    await command('backup', ['--dir', dir, 'backup', join(disk, backup)]);
    await member.kv.set('differs', true);
    await command('backup over another', ['--dir', dir, 'backup', join(disk, backup)], [backup]);
    await member.stop();

    const certs = ['--dir', join(disk, 'a/certs')];
    await command('certs init', ['certs', 'init', ...certs]);
    await command('certs issue', ['certs', 'issue', 'n1', ...certs]);
    await command('certs renew', ['certs', 'renew', 'n1', ...certs], [cert, key]);
    await command('context add', ['context', 'add', 'a', '--endpoint', '127.0.0.1:8080']);
    await command('context add, again', ['context', 'add', 'b', '--endpoint', '127.0.0.1:8080'], [contexts]);
    await command('init', ['init', '127.0.0.1', '--dir', join(disk, 'b/cluster')]);
  },

  async check(disk, { sums, replaced }) {
    const found = checksumsIn(disk);
    const lost = Object.keys(sums).filter((name) => found[name] !== sums[name] && !replaced.includes(name));
    assert.ok(lost.length === 0, `missing or changed: ${lost.join(', ')}`);
    // While a file is replaced, it may be the old one or the new one, but must be usable.
    const read = (/** @type {string} */ name) => readFileSync(join(disk, name), 'utf8');
    if (backup in sums) await RaftNode.verifyBackup(createReadStream(join(disk, backup)));
    if (contexts in sums) assert.ok('a' in JSON.parse(read(contexts)).contexts, 'a context is lost');
    if (key in sums)
      assert.ok(new X509Certificate(read(cert)).checkPrivateKey(createPrivateKey(read(key))), 'the key does not fit');
  },
};
