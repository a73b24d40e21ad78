// @module-tag variant

import * as fs from 'node:fs';
import * as promises from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { silentLogger } from '@raft/core';
import { joinCluster } from '@raft/node';
import { writeCertificateFiles } from '@raft/security';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { openDataFolder } from '../../../cli/src/launcher/data-folder.js';
import { raft } from '../../../cli/test/support/shell.js';
import { writeRecord } from '../../src/directory/write-record.js';

const spying = vi.hoisted(() => async (original, ...names) => {
  const module = await original();
  return { ...module, ...Object.fromEntries(names.map((name) => [name, vi.fn(module[name])])) };
});
vi.mock('node:fs', (original) => spying(original, 'fsyncSync', 'renameSync', 'writeFileSync', 'createWriteStream'));
vi.mock('node:fs/promises', (original) => spying(original, 'open', 'rename', 'writeFile'));
const { open } = process.getBuiltinModule('node:fs').promises;

let folder;
let syncError;
/** The inodes of the files that were synced by a descriptor, and `INODE NAME` of each entry of a synced directory. */
const synced = new Set();
const entries = () => fs.readdirSync(folder, { recursive: true }).map((name) => join(folder, name));
const inodeOf = (path) => fs.lstatSync(path).ino;
const entryOf = (path) => `${inodeOf(path)} ${basename(path)}`;

function sync(descriptor) {
  const { ino } = fs.fstatSync(descriptor);
  const path = [folder, ...entries()].find((one) => inodeOf(one) === ino);
  if (path === undefined) return;
  if (fs.statSync(path).isFile()) return void synced.add(ino);
  if (syncError) throw Object.assign(new Error(syncError), { code: syncError });
  for (const name of fs.readdirSync(path)) synced.add(entryOf(join(path, name)));
}

function hasSyncedContent(path) {
  const callsOf = (...spies) => spies.flatMap((spy) => spy.mock.calls);
  const [draft = path] = callsOf(fs.renameSync, promises.rename).findLast(([, to]) => to === path) ?? [];
  const write = callsOf(fs.writeFileSync, fs.createWriteStream, promises.writeFile).findLast(([to]) => to === draft);
  return write?.at(-1).flush === true;
}

/** What a power cut could undo now. */
const atRisk = () =>
  entries().filter((path) => !synced.has(entryOf(path)) || (fs.statSync(path).isFile() && !hasSyncedContent(path)));

function temporaryFolder() {
  const path = fs.mkdtempSync(join(tmpdir(), 'raft-durable-'));
  onTestFinished(() => fs.rmSync(path, { recursive: true }));
  return path;
}

beforeEach(() => {
  folder = temporaryFolder();
  syncError = undefined;
  synced.clear();
  vi.mocked(fs.fsyncSync).mockImplementation(sync);
  vi.mocked(promises.open).mockImplementation(async (...args) => {
    const handle = await open(...args);
    return Object.assign(handle, { sync: async () => sync(handle.fd) });
  });
});

async function command(...args) {
  const { code, notes } = await raft(args, { XDG_CONFIG_HOME: join(folder, 'a') });
  if (code !== 0) throw new Error(notes);
}

async function startMember(config = {}, logger = silentLogger) {
  const dir = temporaryFolder();
  const { stop } = await joinCluster({
    dir,
    thread: false,
    logger,
    config: { storage: { disk_reserve: 0 }, ...config },
  });
  onTestFinished(() => stop());
  return dir;
}

const writePair = (text, certFile = 'a/b/n.crt') =>
  writeCertificateFiles(
    { keyFile: join(folder, 'keys/n.key'), certFile: join(folder, certFile) },
    { key: text, cert: text },
    { replace: true },
  );

describe.each([
  ['a backup', 'x', async () => command('--dir', await startMember(), 'backup', join(folder, 'x'))],
  [
    'a context',
    'a/raft/contexts.json',
    () => command('context', 'add', `c${synced.size}`, '--endpoint', '127.0.0.1:1'),
  ],
  ['a certificate', 'a/b/n.crt', () => writePair('new')],
  ["a member's record", 'member.json', async () => writeRecord(folder, { ports: [] })],
])('%s', (_, file, write) => {
  it('is synced with its directories, also when it replaces another', async () => {
    for (const round of ['new', 'replaced']) {
      await write();
      expect(entries()).toContain(join(folder, file));
      expect(atRisk(), round).toEqual([]);
    }
  });

  it.each(['EACCES', 'EINVAL', 'ENOTSUP', 'EBADF'])(
    'is written where the sync of a directory gives %s',
    async (code) => {
      syncError = code;
      await write();
      expect(entries()).toContain(join(folder, file));
    },
  );

  it('is not reported as written when the disk fails that sync', async () => {
    syncError = 'EIO';
    await expect(write()).rejects.toThrow('EIO');
  });
});

it('the files of raft init are synced', async () => {
  await command('init', '127.0.0.1', '--dir', join(folder, 'a/b'));
  expect(entries()).toContain(join(folder, 'a/b/admin.env'));
  expect(atRisk()).toEqual([]);
});

it('a scheduled backup is synced with its new directories', async () => {
  const logger = { ...silentLogger, child: () => logger, info: vi.fn() };
  await startMember({ backup: { directory: join(folder, 'a/b'), history_size: 0 } }, logger);
  await expect.poll(() => logger.info).toHaveBeenCalledWith(expect.anything(), 'wrote a backup');
  expect(atRisk()).toEqual([]);
});

it.skipIf(process.platform !== 'linux')('a backup to the descriptor of a file is synced', async () => {
  const file = await open(join(folder, 'x'), 'w');
  await command('--dir', await startMember(), 'backup', `/dev/fd/${file.fd}`).finally(() => file.close());
  expect(synced).toContain(inodeOf(join(folder, 'x')));
});

it("the marker of a local cluster's folder is synced", async () => {
  const options = { path: join(folder, 'a/b'), format: 'raft-test', fresh: false, chooseMembers: async () => [] };
  await (await openDataFolder(options)).release();
  expect(atRisk().filter((path) => !path.includes('launcher.lock'))).toEqual([]);
});

it('a key stays if its new certificate cannot be written', async () => {
  await writePair('old');
  await expect(writePair('new', 'a/b/n.crt/below')).rejects.toThrow();
  expect(fs.readdirSync(join(folder, 'keys'))).toEqual(['n.key']);
  expect(fs.readFileSync(join(folder, 'keys/n.key'), 'utf8')).toBe('old');
});
