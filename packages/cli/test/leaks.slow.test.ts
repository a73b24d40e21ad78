import { execFileSync } from 'node:child_process';
import { randomBytes, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { issueClientCertificate, renewCertificate } from '@raft/security';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { parse } from 'yaml';
import { type Credential, Holder, patiently, startBystander } from './support/holders.js';
import { type Member, SecuredCluster } from './support/secured-cluster.js';

vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 });

const guide = readFileSync(new URL('../../../docs/guides/security.md', import.meta.url), 'utf8');
const secondsPerDay = 86_400;
/** What must be left of a certificate's life when it is loaded, for the members to renew their connections. */
const marginMs = 5_000;
const endOf = (cert: string): number => Date.parse(new X509Certificate(cert).validTo);
const listLoaded = 'the revocation list was loaded';
const reloaded = 'TLS credentials were reloaded';

/** A busy machine can take longer to put a certificate to use than it lasts. It is then issued with twice the life. */
async function withShortLife<T>(seconds: number, use: (days: number) => Promise<T>): Promise<T> {
  const started = Date.now();
  try {
    return await use(seconds / secondsPerDay);
  } catch (error) {
    // A certificate's end is rounded down to a second.
    const wasTooShort = Date.now() - started >= (seconds - 1) * 1_000 - marginMs;
    if (!wasTooShort || seconds >= 60) throw error;
    return withShortLife(2 * seconds, use);
  }
}

// The encryption key opens no connection, so it has no row. runbook.slow.test.ts rekeys and compacts the stores of
// a cluster, and rekey.test.ts of @raft/security shows that a store needs only the new key after a change.
// The rows of a transport share one cluster, in this order. A row that does not depend on the transport runs once.
describe.each(['grpc', 'tcp'])('%s', (transport) => {
  const cluster = new SecuredCluster();
  const once = (name: string, row: () => Promise<void>) => transport === 'grpc' && it(name, row);
  /** What the bystander reads for each connection. */
  const source = { current: undefined };
  let bystander: Awaited<ReturnType<typeof startBystander>>;
  /** A client whose certificate runs out during the first rows. */
  let brief: { holder: Holder; end: number };

  const authorityIn = (dir: string) => ({ cert: cluster.read(`${dir}/ca.crt`), key: cluster.read(`${dir}/ca.key`) });
  const tlsOf = (path: string) => ({
    ca: cluster.read('n1/ca.crt'),
    cert: cluster.read(`${path}.crt`),
    key: cluster.read(`${path}.key`),
  });
  const publishList = (dir = 'certs') =>
    cluster.update(listLoaded, (id) => cluster.copy(`${dir}/ca.crl`, `${id}/ca.crl`));
  const giveCertificates = (dir: string, members: Member[], timeoutMs?: number) =>
    cluster.update(
      reloaded,
      (id) => ['crt', 'key'].map((end) => cluster.copy(`${dir}/${id}.${end}`, `${id}/${id}.${end}`)),
      { members, timeoutMs },
    );

  /** Runs a command that the guide prints, with a test's own value for a placeholder. */
  function follow(command: string, placeholder = '', value = '') {
    expect(guide).toContain(command);
    return cluster.run(command.replace(placeholder, value));
  }

  async function holderOf(credential: Credential): Promise<Holder> {
    const holder = new Holder(cluster.members[0], credential);
    onTestFinished(() => holder.close());
    return holder.open();
  }

  /** A request to a member's own port for etcd's protocol, as the bystander. */
  async function ask(member: Member, path: string, body: object) {
    const tls = { ...source.current, rejectUnauthorized: false };
    return json(await new Holder(member, { tls }).send(member.etcdPort, `/v3/${path}`, body));
  }

  /** The bystander's count in the member's own copy. */
  async function countOn(member: Member): Promise<number> {
    const { kvs } = await ask(member, 'kv/range', { key: btoa('keys/count'), serializable: true });
    return Number(atob(kvs[0].value));
  }

  /** The member dials again all the time, so this covers new connections too. */
  async function expectCutOff(member: Member): Promise<void> {
    await expect.poll(async () => bystander.written - (await countOn(member)), patiently).toBeGreaterThan(20);
    const count = await countOn(member);
    const key = btoa(`written by ${member.id} at ${count}`);
    const put = ask(member, 'kv/put', { key, value: key }).catch(() => ({}));
    expect(await Promise.race([put, sleep(2_000, {})])).not.toHaveProperty('header');
    await bystander.expectNoLoss();
    expect(await countOn(member)).toBe(count);
    expect(await ask(cluster.members[0], 'kv/range', { key })).not.toHaveProperty('kvs');
  }

  async function expectBack(member: Member): Promise<void> {
    const { written } = bystander;
    await expect.poll(() => countOn(member), patiently).toBeGreaterThan(written);
  }

  beforeAll(async () => {
    await cluster.start(transport);
    source.current = tlsOf('certs/admin');
    bystander = await startBystander(cluster.members, source);
    if (transport !== 'grpc') return;
    await withShortLife(20, async (days) => {
      await brief?.holder.close();
      const tls = await issueClientCertificate({ authority: authorityIn('certs'), name: 'brief', role: 'write', days });
      brief = { holder: new Holder(cluster.members[0], { tls }), end: endOf(tls.cert) };
      await brief.holder.open();
    });
  });

  afterEach(async () => {
    await bystander.expectNoLoss();
    expect(cluster.members.filter(({ program }) => !program.isRunning)).toEqual([]);
  });

  afterAll(async () => {
    await Promise.all([bystander?.close(), brief?.holder.close()]);
    await cluster.stop();
  });

  once("a client's certificate is revoked, with the one that it replaced", async () => {
    await cluster.run('raft certs issue alice --role write');
    const replaced = await holderOf({ tls: tlsOf('certs/alice') });
    await cluster.run('raft certs renew alice');
    const [present, other] = await Promise.all([
      holderOf({ tls: tlsOf('certs/alice') }),
      holderOf({ tls: source.current }),
    ]);
    await follow('raft certs revoke alice');
    await publishList();
    await Promise.all([replaced, present].map((holder) => holder.expectNoAccess()));
    await other.expectAccess();
    const withToken = new Holder(cluster.members[0], { tls: tlsOf('certs/alice'), token: cluster.env.RAFT_TOKEN });
    expect((await withToken.send(cluster.members[0].adminPort, '/consensus/status')).resume().statusCode).toBe(200);
    await follow('raft certs renew alice');
    await holderOf({ tls: tlsOf('certs/alice') });
  });

  once('a configured token is replaced, and a replicated one is removed', async () => {
    const tls = { ca: cluster.read('n1/ca.crt') };
    await cluster.run('raft role add team --write keys/');
    await cluster.run('raft user add billing --role team');
    const { id, token } = await cluster.run('raft user add-token billing');
    const holders = [
      await holderOf({ tls, token: cluster.read('n1/job-token') }),
      await holderOf({ tls, token, isUser: true }),
    ];
    for (const member of cluster.members) cluster.write(`${member.id}/job-token`, 'the-second-token-of-the-job');
    await follow('raft user remove-token billing ID', 'ID', id);
    await Promise.all(holders.map((holder) => holder.expectNoAccess()));
    await holderOf({ tls, token: cluster.read('n1/job-token') });
  });

  once("a client's certificate expires", async () => {
    await sleep(brief.end - Date.now());
    await brief.holder.expectNoAccess();
  });

  it("the leader's certificate is revoked, and it rejoins with a new one", async () => {
    const n3 = cluster.members[2];
    await cluster.run('raft leader transfer --to n3');
    await follow('raft certs revoke n3');
    await publishList();
    await expectCutOff(n3);
    await follow('raft certs renew n3');
    await giveCertificates('certs', [n3]);
    await expectBack(n3);
  });

  once('the secret is changed, while a member keeps the old one', async () => {
    const [n1, n2, n3] = cluster.members;
    const security = { cluster_secret: randomBytes(32).toString('base64') };
    expect(guide).toContain('[Change the secret](#change-the-secret). The old one works until');
    // It would lose its connection at each restart.
    await bystander.close();
    const { cluster_secret: leaked } = parse(cluster.read('n3/node.yaml')).consensus.security;
    for (const previous_cluster_secrets of [[leaked], []]) {
      for (const member of [n1, n2]) {
        await cluster.restart([member], { ...security, previous_cluster_secrets });
        if (previous_cluster_secrets.length > 0) await cluster.run('raft wait');
      }
    }
    await cluster.restart([n3], {});
    await cluster.acceptsWrites();
    // Without a leader since its start, n3 serves no reads, so its log is asked instead.
    const onN3 = (path: string, body?: object) =>
      new Holder(n3, { tls: source.current }).send(n3.adminPort, `/consensus/${path}`, body);
    const lastIndex = async () => (await json(await onN3('status'))).stats.lastLogIndex;
    await expect.poll(lastIndex, patiently).toBeGreaterThan(0);
    const before = await lastIndex();
    const key = 'written with the old secret';
    const write = onN3('apply', { command: { type: 'set', key, value: 1 } }).then(
      (answer) => answer.resume().statusCode,
      String,
    );
    const first = bystander.written;
    bystander = await startBystander(cluster.members, source, first);
    await expect.poll(() => bystander.written - first, patiently).toBeGreaterThan(20);
    expect(await Promise.race([write, sleep(2_000)])).not.toBe(200);
    expect(await ask(n1, 'kv/range', { key: btoa(key) })).not.toHaveProperty('kvs');
    expect(await lastIndex()).toBe(before);
    await cluster.restart([n3], security);
    await cluster.run('raft wait');
    await expectBack(n3);
  });

  once('a list of 50,000 entries causes no election', async () => {
    const entry = () =>
      `R\t400101000000Z\t250101000000Z,keyCompromise\t4${randomBytes(20).toString('hex').slice(1).toUpperCase()}\tunknown\t/CN=a\n`;
    cluster.write('index.txt', Array.from({ length: 50_000 }, entry).join(''));
    cluster.write('ca.cnf', '[ca]\ndefault_ca=own\n[own]\ndatabase=index.txt\nunique_subject=no\ndefault_md=sha256');
    const command = 'ca -config ca.cnf -cert certs/ca.crt -keyfile certs/ca.key -gencrl -crldays 1 -out long.crl';
    execFileSync('openssl', command.split(' '), { cwd: cluster.dir, stdio: 'pipe' });
    const termNow = async () => (await ask(cluster.members[0], 'kv/range', { key: btoa('first') })).header.raft_term;
    const term = await termNow();
    await cluster.update('"revoked":5000', (id) =>
      cluster.write(`${id}/ca.crl`, cluster.read('long.crl') + cluster.read('certs/ca.crl')),
    );
    await bystander.expectNoLoss();
    expect(Number(await termNow())).toBe(Number(term));
  });

  it('the authority is replaced, while a client and a member keep their old certificates', async () => {
    const [n1, n2, n3] = cluster.members;
    await follow('raft certs init --dir new');
    const both = cluster.read('certs/ca.crt') + cluster.read('new/ca.crt');
    await cluster.update(reloaded, (id) => cluster.write(`${id}/ca.crt`, both));
    await Promise.all([
      ...cluster.members.map(({ id }) => cluster.run(`raft certs issue --dir new ${id} 127.0.0.1`)),
      cluster.run('raft certs issue --dir new admin --role admin'),
    ]);
    source.current = tlsOf('new/admin');
    const [old, renewed] = await Promise.all([
      holderOf({ tls: tlsOf('certs/admin') }),
      holderOf({ tls: source.current }),
    ]);
    await giveCertificates('new', [n1, n2]);
    await cluster.update(reloaded, (id) => cluster.copy('new/ca.crt', `${id}/ca.crt`), { members: [n1, n2] });
    await Promise.all([old.expectNoAccess(), expectCutOff(n3)]);
    await renewed.expectAccess();
    await giveCertificates('new', [n3]);
    await expectBack(n3);
    await follow('raft certs revoke --dir new');
    await publishList('new');
  });

  once("the cluster keeps working when all its members' certificates have expired", async () => {
    const end = await withShortLife(15, async (days) => {
      const renewals = cluster.members.map(async ({ id }) => {
        const options = { authority: authorityIn('new'), cert: cluster.read(`new/${id}.crt`), days };
        const { cert, key } = await renewCertificate(options);
        cluster.write(`new/${id}.crt`, cert);
        cluster.write(`new/${id}.key`, key);
        return endOf(cert);
      });
      const ends = await Promise.all(renewals);
      await giveCertificates('new', cluster.members, Math.min(...ends) - marginMs - Date.now());
      return Math.max(...ends);
    });
    await sleep(end + 1_000 - Date.now());
    // A new list has every connection judged again.
    await cluster.run('raft certs revoke --dir new');
    await publishList('new');
    await bystander.expectNoLoss();
    for (const member of cluster.members) await expectBack(member);
  });
});
