import { once } from 'node:events';
import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'node:tls';
import type { MemberProcess } from '@raft/cli/launcher';
import { until } from '@raft/cli/launcher';
import { createAuthority, issueCertificate, writeCertificateFiles } from '@raft/security';
import { expect, test } from 'vitest';
import { requestJson } from '../dist/launcher/http-client.js';
import { LocalCluster } from '../dist/launcher/local-cluster.js';
import { freeBase, localMembers } from '../dist/launcher/ports.js';
import { inFolder } from './programs.ts';
import { filesOf, wire } from './wires.ts';

/** A machine that has other things to do is not to look like a leader that was lost. */
const patient = { election_timeout_min: '3s', election_timeout_max: '6s' };

test.each(['grpc+tls', 'tcp+tls'])(
  'a cluster goes over to another authority and new certificates without losing a write or its leader, over %s',
  async (name) => {
    await inFolder(async (folder) => {
      const members = localMembers(3, await freeBase(3));
      const wireOf = await wire(name, folder, members);
      const consensus = (id: string) => ({ ...wireOf(id), raft: patient });
      const cluster = new LocalCluster({ folder, clusterId: 'certificates', members, consensus });
      await cluster.start();
      try {
        const leader = await cluster.leader();
        const { term } = (await cluster.status(leader)).stats;
        const writers = new Writers(cluster);
        await replaceAll(cluster, folder, writers).finally(() => writers.stop());
        const written = await writers.done;
        expect(await cluster.leader()).toBe(leader);
        for (const member of cluster.members) {
          expect(await authorityOf(member)).toBe('The next authority');
          const { stats } = await cluster.status(member);
          expect(stats.term).toBe(term);
          await until(`all writes at ${member.id}`, async () =>
            (await cluster.status(member)).keys === written ? true : undefined,
          );
        }
      } finally {
        await cluster.stop();
      }
    });
  },
  120_000,
);

/** Clients that write through all nodes, one write after the other. The first one that fails ends it. */
class Writers {
  readonly done: Promise<number>;
  private over = false;
  private written = 0;

  constructor(cluster: LocalCluster) {
    this.done = Promise.all(cluster.members.map((member) => this.writeTo(member))).then(() => this.written);
    // Whoever waits for it learns of a failure.
    this.done.catch(() => {});
  }

  /** Resolves after 30 more writes, and rejects with the error of one that fails. */
  async writeMore(): Promise<void> {
    const wanted = this.written + 30;
    while (this.written < wanted) await Promise.race([this.done, sleep(20)]);
  }

  stop(): void {
    this.over = true;
  }

  private async writeTo({ id, url }: MemberProcess): Promise<void> {
    for (let n = 0; !this.over; n++) {
      await requestJson(`${url}/kv/${id}-${n}`, { method: 'PUT', body: n });
      this.written++;
      await sleep(5);
    }
  }
}

/** As docs/guides/security.md says: have all trust both authorities, change over, and have all trust the new one alone. */
async function replaceAll({ members }: LocalCluster, folder: string, writers: Writers): Promise<void> {
  const authority = await createAuthority({ name: 'The next authority', keyBits: 2048 });
  const { ca_file: trusted } = filesOf(folder, 'ca');
  // The first writes open the connections that must be renewed.
  await writers.writeMore();
  await appendFile(trusted, authority.cert);
  await takenOver(members, 1);
  await writers.writeMore();
  for (const { id } of members) {
    const { cert_file: certFile, key_file: keyFile } = filesOf(folder, id);
    const credentials = await issueCertificate({ authority, nodeId: id });
    await writeCertificateFiles({ certFile, keyFile }, credentials, { replace: true });
  }
  await takenOver(members, 2);
  // A change renews up to eight of the leader's connections, and a node logs a message only 20 times in 10 s.
  await sleep(10_000);
  await writers.writeMore();
  await writeFile(trusted, authority.cert);
  await takenOver(members, 3);
  await writers.writeMore();
}

/** Resolves once every member uses what its files contain after `changes` of them, also on the connections that it had. */
async function takenOver(members: readonly MemberProcess[], changes: number): Promise<void> {
  for (const { id, files } of members) {
    await until(`change ${changes} of the certificates at ${id}`, async () => {
      const parts = (await readFile(files.log, 'utf8')).split('TLS credentials were reloaded');
      const isDone = parts.length > changes && /renewed its connection.*"lane":"control"/.test(parts.at(-1)!);
      return isDone ? true : undefined;
    });
  }
}

/** Who signed the certificate that a member shows. */
async function authorityOf({ member }: MemberProcess): Promise<unknown> {
  const socket = connect({
    host: member.host,
    port: member.raftPort,
    rejectUnauthorized: false,
    ALPNProtocols: ['h2'],
  });
  // It hangs up on whoever has no certificate.
  socket.on('error', () => {});
  await once(socket, 'secureConnect');
  const { issuer } = socket.getPeerCertificate();
  socket.destroy();
  return issuer.CN;
}
