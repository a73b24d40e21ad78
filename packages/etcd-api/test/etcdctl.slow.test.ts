import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { Program } from '../../../tooling/processes/program.mjs';
import { runProgram, whyNoService } from '../../../tooling/services/index.mjs';
import { locate } from '../../../tooling/services/install.mjs';
import { eventually } from '../../../tooling/vitest/eventually.ts';
import { startCluster } from './cluster.ts';
import { loneMember } from './connections.ts';
import { addUsers, loggedIn, post } from './gateway.ts';

const noEtcdctl = await whyNoService('etcdctl');
const cluster = await startCluster(3);
const { members } = cluster;
afterAll(cluster.stop);

describe.skipIf(noEtcdctl)('etcdctl', { timeout: 60_000 }, () => {
  let turn = 0;
  const argsOf = (line: string, url = members[turn++ % 3].url) => [
    `--endpoints=${url}`,
    '--command-timeout=30s',
    ...line.split(' '),
  ];
  const ctl = (line: string, input?: string) => runProgram('etcdctl', argsOf(line), input);
  const json = async (line: string) => JSON.parse(await ctl(`${line} -w json`));

  function background(line: string, url?: string) {
    const running = new Program(locate('etcdctl').file, argsOf(line, url));
    onTestFinished(() => running.signal('SIGKILL'));
    return running;
  }

  it('puts, gets, deletes, runs transactions, watches and compacts', async () => {
    const { revision } = (await json('put k/1 one')).header;
    const watch = background(`watch k/ --prefix --rev ${revision}`);
    expect(await ctl('txn', 'value("k/1") = "one"\n\nput k/2 two\n\nget k/1\n\n')).toBe('SUCCESS\n\nOK\n');
    expect(await ctl('get k/ --prefix --order DESCEND')).toBe('k/2\ntwo\nk/1\none\n');
    expect(await ctl('del k/1')).toBe('1\n');
    expect(await ctl(`get k/1 --rev ${revision}`)).toBe('k/1\none\n');
    await eventually(() => expect(watch.stdout).toBe('PUT\nk/1\none\nPUT\nk/2\ntwo\nDELETE\nk/1\n\n'));
    expect(await ctl(`compaction ${revision + 1}`)).toBe(`compacted revision ${revision + 1}\n`);
    await expect(ctl(`get k/1 --rev ${revision}`)).rejects.toThrow('required revision has been compacted');
  });

  it('grants, renews, lists and revokes leases', async () => {
    const [, id] = (await ctl('lease grant 600')).split(' ');
    await ctl(`put leased 1 --lease ${id}`);
    expect(await ctl(`lease keep-alive --once ${id}`)).toBe(`lease ${id} keepalived with TTL(600)\n`);
    expect(await ctl(`lease timetolive ${id} --keys`)).toMatch(
      /TTL\(600s\), remaining\(5\d\ds\), attached keys\(\[leased\]\)/,
    );
    expect(await ctl('lease list')).toContain(id);
    await ctl(`lease revoke ${id}`);
    expect(await ctl('get leased')).toBe('');
    expect(await ctl(`lease timetolive ${id}`)).toContain('already expired');
  });

  it.each([
    ['lock', 'lock job', 'job/'],
    ['elect', 'elect chair me', 'chair/'],
  ])('%s admits one at a time', async (_, line, prefix) => {
    const first = background(line);
    await eventually(() => expect(first.stdout).toContain(prefix));
    const second = background(line);
    await eventually(async () => expect(await members[0].client.getAll().prefix(prefix).count()).toBe(2));
    expect(second.stdout).toBe('');
    first.signal('SIGINT');
    await eventually(() => expect(second.stdout).toContain(prefix));
  });

  it('keeps watching and renewing when Auth is enabled, and only renewing when its password changes', async () => {
    const { url, kv } = await loneMember();
    await addUsers(url);
    await post(url, 'lease/grant', { ID: 1, TTL: 9 });
    const [watch, renewal] = ['watch app/config --rev 1', 'lease keep-alive 1'].map((line) =>
      background(`--user=app:app --dial-timeout=30s ${line}`, url),
    );
    const expectBothToWork = async (value: string) => {
      const before = renewal.stdout.length;
      await kv.set('app/config', value);
      await eventually(() => expect(watch.stdout, watch.stderr).toContain(value));
      await eventually(() => expect(renewal.stdout.slice(before), renewal.stderr).toContain('keepalived'));
    };
    await expectBothToWork('open');
    await post(url, 'auth/enable');
    await expectBothToWork('enabled');
    await post(url, 'auth/user/changepw', { name: 'app', password: 'new' }, await loggedIn(url, 'root'));
    const before = renewal.stdout.length;
    await kv.set('app/config', 'changed');
    await eventually(() => expect(watch.stderr).toContain('canceled'));
    await eventually(() => expect(renewal.stdout.slice(before), renewal.stderr).toContain('keepalived'));
    expect(watch.stdout).not.toContain('changed');
  });

  it('lists the members, and reports their status and health', async () => {
    const listed = async () => (await json('member list')).members.map(({ name, clientURLs }) => [name, clientURLs]);
    await eventually(async () => expect(await listed()).toEqual(members.map(({ node, url }) => [node.nodeId, [url]])));
    const statuses = (await json('endpoint status --cluster')).map(({ Status }) => Status);
    expect(statuses.filter(({ leader, header }) => leader === header.member_id)).toHaveLength(1);
    expect((await json('endpoint health --cluster')).map(({ health }) => health)).toEqual([true, true, true]);
    await expect(ctl('member promote 1')).rejects.toThrow(/Unimplemented.*docs\/guides\/etcd.md/);
  });
});
