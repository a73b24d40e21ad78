import { fileURLToPath } from 'node:url';
import { freeBaseFor } from '@raft/cli/launcher';
import { Etcd3 } from 'etcd3';
import { expect, it, onTestFinished } from 'vitest';
import { Program } from '../../../tooling/processes/program.mjs';
import { startService, whyNoService } from '../../../tooling/services/index.mjs';
import { devCluster } from '../src/dev/cluster.js';
import { raft } from './support/shell.js';

const noEtcd = await whyNoService('etcd-3.5');
const program = fileURLToPath(new URL('../dist/cli.js', import.meta.url));

function clientOf(hosts: string): Etcd3 {
  const client = new Etcd3({ hosts, grpcOptions: { 'grpc.max_receive_message_length': -1 } });
  onTestFinished(() => client.close());
  return client;
}

it.skipIf(noEtcd)('kv import copies an etcd into dev --etcd, whose nodes serve it', { timeout: 120_000 }, async () => {
  // The ports of a third and fourth node serve etcd's protocol.
  const base = await freeBaseFor(devCluster.layout, 4);
  const dev = new Program(process.execPath, [program, ...`dev --nodes 2 --port ${base} --etcd ${base + 2}`.split(' ')]);
  onTestFinished(async () => void (await dev.kill('SIGINT')));
  await using etcd = await startService('etcd-3.5');
  const source = clientOf(etcd.url);
  for (let batch = 0; batch < 6; batch++) {
    const put = (i: number) => ({ request_put: { key: Buffer.from(`k/${batch}/${i}`), value: Buffer.from(`${i}`) } });
    await source.kv.txn({ success: Array.from({ length: 100 }, (_, i) => put(i)) });
  }
  const { ID } = await source.leaseClient.leaseGrant({ TTL: 600 });
  await source.kv.put({ key: Buffer.of(255, 0), value: Buffer.alloc(1_500_000, 200), lease: ID });
  await dev.prints(/Ctrl-C stops/, 90_000);

  const run = (line: string, env = {}) => raft(line.split(' '), { RAFT_ENDPOINT: `127.0.0.1:${base}`, ...env });
  const command = `kv import --from-etcd ${etcd.url}`;
  expect((await run(`${command} --prefix k/1/ --dry-run`)).notes).toContain('would copy 100 keys');
  expect((await run('kv get k/1/0')).notes).toContain('there is no key');
  expect(await run(`${command} --yes`)).toMatchObject({ code: 0, out: expect.stringContaining('copied 601 keys') });
  const all = async (client: Etcd3) =>
    (await client.getAll().exec()).kvs.map(({ key, value, lease }) =>
      [key.toString('hex'), value.toString('base64'), lease].join(),
    );
  const target = clientOf(`http://127.0.0.1:${base + 3}`);
  await target.delete().key('start-check');
  expect(await all(target)).toEqual(await all(source));
  expect((await run('kv get k/5/99')).out).toBe('99\n');
  const again = await run(`${command} --prefix k/1/ --yes -o json`);
  expect(JSON.parse(again.out)).toMatchObject({ version: 1, data: expect.anything() });
  expect((await run(command)).notes).toContain('pass --yes');
  expect((await run('kv import --from-etcd etcd')).notes).toContain('must be a URL');

  await (await source.user('root').create('pass:word')).addRole('root');
  await source.auth.authEnable();
  expect((await run(`${command} --dry-run`)).notes).toContain('ETCDCTL_USER');
  expect((await run(`${command} --dry-run`, { ETCDCTL_USER: 'root:pass:word' })).notes).toContain('would copy 601');
  await etcd.kill();
  expect((await run(command)).notes).toContain('cannot read etcd');
});
