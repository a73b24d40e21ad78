import { type Config, createNode } from '@raft/config';
import { createAuthority, issueCertificate } from '@raft/security';
import { describe, expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { serveRecords, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { Sum } from '../../../tooling/vitest/sum.ts';
import { besideOthers } from './support/environment.js';
import { fileWith } from './support/files.js';
import { registryWith } from './support/registries.js';

const missing = (await whyNoService('consul')) ?? (await whyNoService('etcd')) ?? (await whyNoService('dns'));
const authority = await createAuthority({ keyBits: 2048 });

async function filesFor(nodeId: string) {
  const { cert, key } = await issueCertificate({ authority, nodeId, hosts: ['127.0.0.1', `${nodeId}.raft.test`] });
  return { ca_file: fileWith(authority.cert), cert_file: fileWith(cert), key_file: fileWith(key) };
}

/** Arguments for a port that requires a client certificate. */
const secured = {
  consul: (port: number, { ca_file, cert_file, key_file }: Awaited<ReturnType<typeof filesFor>>) => [
    `-hcl=ports { https = ${port} } verify_incoming_https = true`,
    `-hcl=ca_file = "${ca_file}" cert_file = "${cert_file}" key_file = "${key_file}"`,
  ],
  etcd: (port: number, { ca_file, cert_file, key_file }: Awaited<ReturnType<typeof filesFor>>) => [
    ...[`--listen-client-urls=https://127.0.0.1:${port}`, '--client-cert-auth'],
    ...[`--trusted-ca-file=${ca_file}`, `--cert-file=${cert_file}`, `--key-file=${key_file}`],
  ],
};

describe.skipIf(missing !== undefined)('with a real registry', () => {
  it.each(['consul', 'etcd'] as const)(
    'a registry that requires certificates is reached with the configured files: %s',
    async (type) => {
      const [port = 0] = await freePorts(1);
      const files = await filesFor('registry');
      await using _ = await startService(type, { args: () => secured[type](port, files) });
      const keys = { type, endpoints: [`https://127.0.0.1:${port}`] };
      const reach = async (tls: Partial<typeof files>): Promise<unknown> => {
        const registry = await registryWith({ ...keys, ...tls }, { enable_retry: false });
        return registry.start().then(() => registry.getNodes());
      };
      const client = await filesFor('client');
      expect(await reach(client)).toEqual([]);
      await expect(reach({ ca_file: client.ca_file })).rejects.toThrow('request failed');
      await expect(reach({ cert_file: client.cert_file, key_file: client.key_file })).rejects.toThrow('request failed');
      await expect(reach({ ca_file: `${client.ca_file}.absent` })).rejects.toThrow(
        /discovery.ca_file is .*does not exist/,
      );
    },
    120_000,
  );

  it.each([
    ['tcp', undefined],
    ['tcp', '{id}.raft.test'],
    ['grpc', '{id}'],
  ] as const)(
    'nodes that DNS knows only by address learn their ids from each other: %s, certificates for %s',
    async (transport, rule) => {
      await using dns = await startService('dns');
      await serveRecords(dns, ['all A 127.0.0.1', 'all A 127.0.0.2', 'all A 127.0.0.3']);
      const [bind_port = 0] = await freePorts(1);
      const ids = ['x', 'y', 'z'];
      const starts = ids.map(async (node_id, i) => {
        const config: Config = {
          node_id,
          bind_addr: `127.0.0.${i + 1}`,
          bind_port,
          bootstrap_expect: 3,
          raft: { heartbeat_interval: 50, election_timeout_min: 300, election_timeout_max: 600 },
          transport: { type: transport },
          storage: { type: 'memory' },
          security: rule ? { enable_mtls: true, peer_names: [rule], ...(await filesFor(node_id)) } : {},
          discovery: { type: 'dns', endpoints: [dns.url], service_name: 'all.raft.test', record_type: 'A' },
        };
        const node = await createNode(config, { env: besideOthers, stateMachine: new Sum() });
        onTestFinished(() => node.stop({ graceful: false }));
        await node.start();
        return node;
      });
      const [node] = await Promise.all(starts);
      await node!.apply(1, { timeoutMs: 60_000 });
      const members = ids.map((id, i) => ({ id, address: `127.0.0.${i + 1}` }));
      expect(node!.configuration().configuration.members).toMatchObject(members);
    },
    120_000,
  );
});
