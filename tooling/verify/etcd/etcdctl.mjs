import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runCaptured } from '../../processes/command.mjs';
import { Setting } from './setting.mjs';

const cli = fileURLToPath(new URL('../../../packages/cli/dist/cli.js', import.meta.url));

/** With users: permissions, locks, maintenance, and a snapshot that `raft restore` takes. @type {import('./setting.mjs').Part} */
export const etcdctl = () =>
  Setting.run(['etcdctl'], async (setting) => {
    const said = (/** @type {string} */ line, urls = setting.urls) =>
      setting.etcdctl(line, urls).catch((error) => String(error.stderr));
    const worksWithoutAuth = (await said('--user=app:app put app/early 1')) === 'OK\n';
    await setting.confine('app/');
    const [app, root] = ['--user=app:app', '--user=root:root'];
    const checks = {
      worksWithoutAuth,
      writesOwnKeys: (await said(`${app} put app/a 1`)) === 'OK\n',
      deniedOthers: (await said(`${app} get other`)).includes('etcdserver: permission denied'),
      deniedAnonymous: (await said('get app/a')).includes('etcdserver: user name is empty'),
      deniedWrongPassword: (await said('--user=app:wrong get app/a')).includes('authentication failed'),
      locks: (await said(`${app} lock app/lock echo held`)) === 'held\n',
      defragments: (await said(`${root} defrag`)).match(/Finished/g)?.length === 3,
    };
    await setting.killLeader();
    const survivesLeader = (await said(`${app} get app/a --print-value-only`)) === '1\n';
    /** @type {{ HashKV: { hash: number } }[]} */
    const hashes = JSON.parse(await setting.etcdctl(`${root} endpoint hashkv -w json`));
    const before = await setting.cluster.leader();
    const members = (await setting.etcdctl(`${root} member list`)).trim().split('\n');
    const [id, , target] = members.find((line) => !line.includes(` ${before},`))?.split(', ') ?? [];
    await setting.etcdctl(`${root} move-leader ${id}`);
    const file = join(setting.folder, 'snapshot.db');
    await setting.etcdctl(`${root} snapshot save ${file}`, setting.urls.slice(0, 1));
    const config = join(setting.folder, 'restored.json');
    const storage = { type: 'sqlite', path: join(setting.folder, 'restored') };
    writeFileSync(config, JSON.stringify({ consensus: { node_id: 'n1', bind_addr: '127.0.0.1', storage } }));
    const restored = await runCaptured({ file: process.execPath, args: [cli, 'restore', file, '-c', config, '--yes'] });
    return {
      version: (await said('version')).match(/[\d.]+/)?.[0],
      ...checks,
      survivesLeader,
      equalHashes: hashes.length === 3 && new Set(hashes.map(({ HashKV }) => HashKV.hash)).size === 1,
      movesLeader: (await setting.cluster.leader()) === target,
      snapshotRestores: restored.code === 0 && existsSync(storage.path),
    };
  });
