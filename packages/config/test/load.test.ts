import { type Config, loadConfig } from '@raft/config';
import { describe, expect, it } from 'vitest';
import { Secret } from '../src/values/secret.js';
import { fileWith, fixture } from './support/files.js';

const load = async (source: Parameters<typeof loadConfig>[0], env = {}) => (await loadConfig(source, { env })).config;

describe('a configuration', () => {
  it("may be Forge's main example", async () => {
    const { config, warnings } = await loadConfig(fixture('extension.yaml'), { env: {} });
    expect(config).toMatchObject({
      node_id: 'node-1',
      cluster_id: 'production-cluster',
      peers: [{ id: 'node-1' }, { id: 'node-2' }, { id: 'node-3', address: '10.0.1.12', port: 7000 }],
      raft: { heartbeat_interval: 1_000, election_timeout_min: 5_000, snapshot_interval: 1_800_000 },
      transport: { type: 'grpc', enable_compression: true, max_message_size: 4_194_304, timeout: 10_000 },
      storage: { type: 'badger', path: './data/consensus' },
      discovery: { type: 'kubernetes', service_name: 'forge-consensus' },
      security: { enable_mtls: true, ca_file: '/etc/certs/ca.crt' },
    });
    expect(warnings.map(({ message }) => message)).toEqual([
      expect.stringMatching(/extension\.yaml:34: storage\.type is badger, but should be level/),
    ]);
  });

  it("may be Forge's production settings", async () => {
    const CONSENSUS_ENCRYPTION_KEY = 'ab'.repeat(32);
    const certificates = { cert_file: 'a.crt', key_file: 'a.key', ca_file: 'ca.crt' };
    const config = await load(
      [{ node_id: 'a', security: certificates, admin_api: { enabled: false } }, fixture('tuning.yaml')],
      {
        CONSENSUS_ENCRYPTION_KEY,
      },
    );
    expect(config.storage).toMatchObject({ max_batch_size: 5_000, max_batch_delay: 5 });
    expect(config.security.encryption_key?.reveal()).toBe(CONSENSUS_ENCRYPTION_KEY);
  });

  it('may be JSON, with tabs', async () => {
    const text = JSON.stringify({ consensus: { node_id: 'a', bind_port: 1 } }, null, '\t');
    expect(await load(fileWith(text, 'node.json'))).toMatchObject({ node_id: 'a', bind_port: 1 });
  });

  it('may use anchors, and leave groups empty', async () => {
    const text = `
      timing: &timing { heartbeat_interval: 100ms }
      consensus:
        node_id: a
        raft: { <<: *timing, trailing_logs: 5 }
        storage:
    `;
    const config = await load(fileWith(text));
    expect(config.raft).toMatchObject({ heartbeat_interval: 100, trailing_logs: 5 });
    expect(config.storage.type).toBe('sqlite');
  });

  it.each(['static', 'dns', 'consul', 'etcd', 'kubernetes'] as const)(
    'may name a namespace where discovery.type is %s',
    async (type) => {
      const { discovery } = await load({
        node_id: 'a',
        bind_addr: 'host',
        discovery: { type, service_name: 's', namespace: 'apps' },
      });
      expect(discovery.namespace).toBe('apps');
    },
  );

  it('keeps secrets in a type that does not show them', async () => {
    const config = await load({
      node_id: 'a',
      admin_api: { enable_auth: true, tokens: [{ token: 'hunter2', role: 'read' }] },
    });
    expect(config.admin_api.tokens[0]?.token).toBeInstanceOf(Secret);
    expect(JSON.stringify(config)).not.toContain('hunter2');
  });
});

describe('defaults that follow from other keys', () => {
  const certificates = { cert_file: 'a.crt', key_file: 'a.key', ca_file: 'ca.crt' };

  it('are filled in', async () => {
    expect(await load({ node_id: 'a' })).toMatchObject({
      bind_port: 7_000,
      discovery: { namespace: 'default' },
      raft: { leader_lease_timeout: 900 },
      election: { leader_stickiness: 1_000 },
      advanced: { disk_stall_timeout: 2_000, loop_stall_timeout: 2_000 },
      security: { enable_tls: false },
    });
  });

  it('follow them', async () => {
    const peers = [{ id: 'a', address: 'host', port: 7_101 }];
    const raft = { election_timeout_min: '2s', election_timeout_max: '4s' };
    expect(await load({ node_id: 'a', peers, raft, security: { enable_mtls: true, ...certificates } })).toMatchObject({
      bind_port: 7_101,
      raft: { leader_lease_timeout: 1_800 },
      election: { leader_stickiness: 2_000 },
      advanced: { disk_stall_timeout: 4_000, loop_stall_timeout: 4_000 },
      security: { enable_tls: true },
    });
  });

  it('leave what is set as it is', async () => {
    const config = {
      node_id: 'a',
      bind_port: 0,
      discovery: { namespace: 'apps' },
      raft: { leader_lease_timeout: 100 },
      election: { leader_stickiness: 200 },
      advanced: { disk_stall_timeout: 300, loop_stall_timeout: 400 },
    };
    expect(await load(config)).toMatchObject(config);
  });

  it('leave the namespace unset in Kubernetes, where the pod supplies it', async () => {
    const { discovery } = await load({ node_id: 'a', discovery: { type: 'kubernetes' } });
    expect(discovery.namespace).toBeUndefined();
  });
});

describe('several sources', () => {
  const base: Config = { node_id: 'a', raft: { heartbeat_interval: '1s', election_timeout_min: '5s' } };
  const timing = { raft: { election_timeout_max: '9s', heartbeat_interval: '2s' } } as Config;

  it('are merged key by key, and the later one wins', async () => {
    const { raft } = await load([base, timing]);
    expect(raft).toMatchObject({ heartbeat_interval: 2_000, election_timeout_min: 5_000, election_timeout_max: 9_000 });
  });

  it('configuration from a file silently overridden by defaults: the values of an earlier file are kept', async () => {
    const file = fileWith('consensus: { node_id: a, raft: { pre_vote: false, heartbeat_interval: 100ms } }');
    const config = await load([file, { raft: { check_quorum: false } } as Config], { RAFT_RAFT__TRAILING_LOGS: '7' });
    expect(config.raft).toMatchObject({
      pre_vote: false,
      check_quorum: false,
      heartbeat_interval: 100,
      trailing_logs: 7,
    });
  });

  it('replace a list as a whole', async () => {
    const peers = ['a', 'b', 'c'].map((id) => ({ id, address: id, port: 1 }));
    expect(
      (
        await load([
          { node_id: 'a', peers },
          { node_id: 'a', peers: peers.slice(0, 1) },
        ])
      ).peers,
    ).toHaveLength(1);
  });
});

describe('the environment', () => {
  it('overrides files, each value in the type of its key', async () => {
    const file = fileWith('consensus: { node_id: 7, transport: { type: tcp }, raft: { pre_vote: true } }');
    const config = await load(file, {
      RAFT_NODE_ID: '42',
      RAFT_BIND_PORT: '7001',
      RAFT_RAFT__PRE_VOTE: 'false',
      RAFT_RAFT__HEARTBEAT_INTERVAL: '100ms',
      RAFT_RAFT__MAX_CLOCK_DRIFT: '0.02',
      RAFT_OBSERVABILITY__LOGGING__LEVEL: 'debug',
      RAFT_CLUSTER_ID: 'orders',
      RAFT_DISCOVERY__TYPE: 'consul',
      RAFT_DISCOVERY__ENDPOINTS: 'http://a:1, http://b:2',
      RAFT_PEERS: '[{"id": "42", "address": "10.0.0.1", "port": 7001}]',
    });
    expect(config).toMatchObject({
      node_id: '42',
      bind_port: 7_001,
      raft: { pre_vote: false, heartbeat_interval: 100, max_clock_drift: 0.02 },
      observability: { logging: { level: 'debug' } },
      transport: { type: 'tcp' },
      discovery: { endpoints: ['http://a:1', 'http://b:2'] },
      peers: [{ id: '42', address: '10.0.0.1', port: 7_001 }],
    });
  });

  it('ignores the variables that Kubernetes sets for a service named raft', async () => {
    const others = { RAFT_SERVICE_HOST: '10.0.0.9', RAFT_PORT: 'tcp://10.0.0.9:7000', RAFT_PORT_7000_TCP_PORT: '7000' };
    expect(await load({ node_id: 'a' }, others)).toEqual(await load({ node_id: 'a' }));
  });

  it('fills in the variables of a file, each value in the type of its key', async () => {
    const text = `
      consensus:
        node_id: "\${HOSTNAME}"
        bind_port: \${PORT}
        raft: { pre_vote: "\${PRE_VOTE:-false}", heartbeat_interval: "\${BEAT-50}ms" }
        security: { cluster_secret: "\${SECRET}" }
    `;
    const config = await load(fileWith(text), { HOSTNAME: 'raft-0', PORT: '7001', SECRET: '1234567890123456' });
    expect(config).toMatchObject({
      node_id: 'raft-0',
      bind_port: 7_001,
      raft: { pre_vote: false, heartbeat_interval: 50 },
    });
    expect(config.security.cluster_secret?.reveal()).toBe('1234567890123456');
  });

  it('is enough where there is no file', async () => {
    const { config, warnings } = await loadConfig({}, { env: { RAFT_NODE_ID: 'a' } });
    expect(config.node_id).toBe('a');
    expect(warnings).toEqual([]);
  });
});
