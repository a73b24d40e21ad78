/** Forge's examples of configuration, each with a state machine of one's own. */
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createAuthority, issueCertificate, writeCertificateFiles } from '@raft/security';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { startService, whyNoService } from '../../../tooling/services/index.mjs';
import { newFolder, recordingLogger } from '../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../src/index.ts';
import bank from './support/bank.mjs';

const ids = ['node-1', 'node-2', 'node-3'];

async function expectOneCluster(optionsOf) {
  const join = async (id, i) => {
    const dir = newFolder();
    return joinCluster({ dir, stateMachine: bank, logger: recordingLogger(), ...(await optionsOf(id, i, dir)) });
  };
  const members = await Promise.all(ids.map(join));
  const results = await Promise.all(members.map((member) => bank.client(member).apply('book', 1n)));
  await Promise.all(members.map(({ stop }) => stop()));
  expect(results.map(({ value }) => value).sort()).toEqual([1n, 2n, 3n]);
}

/** A kubeconfig for an API server that lists no pods. */
async function emptyKubernetes(asked) {
  const api = createServer(({ url }, response) => {
    asked.push(url);
    response.writeHead(200, { 'content-type': 'application/json' });
    if (!url.includes('watch')) response.end(JSON.stringify({ metadata: {}, items: [] }));
  });
  await once(api.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => api.close().closeAllConnections());
  const cluster = { server: `http://127.0.0.1:${api.address().port}`, 'insecure-skip-tls-verify': true };
  const file = `${newFolder()}/kubeconfig`;
  const contexts = [{ name: 'here', context: { cluster: 'here', user: 'me' } }];
  const users = [{ name: 'me', user: {} }];
  writeFileSync(
    file,
    JSON.stringify({ 'current-context': 'here', contexts, clusters: [{ name: 'here', cluster }], users }),
  );
  return file;
}

it("Forge's YAML example forms a cluster, with mutual TLS and Kubernetes", async () => {
  const example = readFileSync(new URL('../../config/test/fixtures/extension.yaml', import.meta.url), 'utf8');
  const [port, ...adminPorts] = await freePorts(4);
  const asked = [];
  const authority = await createAuthority({ keyBits: 2048 });
  const kubeconfig = await emptyKubernetes(asked);
  await expectOneCluster(async (nodeId, i, dir) => {
    const host = `127.0.0.1${i}`;
    const files = newFolder();
    await writeCertificateFiles(
      { certFile: `${files}/server.crt`, keyFile: `${files}/server.key`, caFile: `${files}/ca.crt` },
      await issueCertificate({ authority, nodeId, hosts: [host] }),
    );
    const local = Object.entries({
      '7000': String(port),
      'node_id: "node-1"': `node_id: ${nodeId}`,
      '0.0.0.0': host,
      '10.0.1.': '127.0.0.',
      './data/consensus': dir,
      '/etc/certs': files,
      'namespace: default': `namespace: default\n      kubeconfig: ${kubeconfig}`,
    });
    const config = `${files}/config.yaml`;
    writeFileSync(
      config,
      local.reduce((text, [from, to]) => text.replaceAll(from, to), example),
    );
    return { config, adminPort: adminPorts[i] };
  });
  expect(asked.join()).toContain('forge-consensus');
}, 180_000);

it("Forge's settings for Consul discovery form a cluster", async ({ skip }) => {
  if ((await whyNoService('consul')) !== undefined) skip();
  const consul = await startService('consul');
  onTestFinished(() => consul.stop());
  await expectOneCluster((id) => ({
    id,
    discovery: { type: 'consul', endpoints: [consul.url], service_name: 'forge-consensus' },
    bootstrapExpect: 3,
    config: { bind_addr: '127.0.0.1', bind_port: 0 },
  }));
}, 180_000);
