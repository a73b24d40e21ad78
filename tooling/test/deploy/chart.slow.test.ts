import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { loadConfig } from '@raft/config';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { runProgram, whyNoService } from '../../services/index.mjs';

const deploy = fileURLToPath(new URL('../../../deploy', import.meta.url));
const missing = await whyNoService('helm');

/** The chart's objects by `Kind/name`. */
async function render(...values: string[]) {
  const sets = ['image.repository=example', ...values].map((value) => `--set=${value}`);
  // Rendering needs no cluster, and must not find one.
  const args = ['template', 'orders', `${deploy}/helm/raft`, '--namespace=prod', '--kubeconfig=/dev/null', ...sets];
  const objects = parseAllDocuments(await runProgram('helm', args)).map((document) => document.toJS());
  return Object.fromEntries(objects.map((object) => [`${object.kind}/${object.metadata.name}`, object]));
}

/** Loads the `consensus` section as a node would, with made-up secrets in place of their files. */
async function loaded(text: string, env: Record<string, string>) {
  const { consensus } = parse(text.replace(/(secret|key|token)_file: \S+\/secrets\/(\S+)/g, '$1: a-long-enough-$2'));
  const folder = mkdtempSync(join(tmpdir(), 'raft-chart-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'node.json'), JSON.stringify({ consensus }));
  return (await loadConfig(join(folder, 'node.json'), { env })).config;
}

const pod = { POD_NAME: 'orders-1', POD_IP: 'fd00::1', LISTEN_ADDRESS: '::' };

describe.skipIf(missing !== undefined)('the Helm chart', () => {
  it('gives a valid configuration that finds its own Service and record', async () => {
    const objects = await render('config.consensus.raft.heartbeat_interval=70ms');
    const { discovery, ...config } = await loaded(objects['ConfigMap/orders'].data['node.yaml'], pod);
    expect(config).toMatchObject({ node_id: 'orders-1', bootstrap_expect: 3, raft: { heartbeat_interval: 70 } });
    expect(discovery).toMatchObject({ type: 'kubernetes', auto_rejoin: true, remove_unlisted_after: 15_000 });
    expect(objects[`Service/${discovery.service_name}`].spec.clusterIP).toBe('None');
    expect(objects[`ConfigMap/${discovery.bootstrap_record}`].data).toBe(undefined);
    expect(objects['Role/orders'].rules[1].resourceNames).toEqual([discovery.bootstrap_record]);
    expect(objects['StatefulSet/orders'].spec.minReadySeconds * 1_000).toBeGreaterThan(
      config.autopilot.stabilization_time,
    );
  });

  it('restarts no pod when only the number of replicas changes', async () => {
    const [three, five] = [await render(), await render('replicas=5')].map((all) => all['StatefulSet/orders'].spec);
    expect([three.replicas, five.replicas]).toEqual([3, 5]);
    expect(five.template).toEqual(three.template);
  });

  it('has optional objects that agree with the rest', async () => {
    const options = ['tls', 'serviceMonitor', 'networkPolicy'].map((name) => `${name}.enabled=true`);
    const objects = await render(...options, 'tls.issuerRef.name=ca', 'existingSecret=own', 'config.http=null');
    const text = objects['ConfigMap/orders'].data['node.yaml'];
    expect(Object.keys(parse(text))).toEqual(['consensus']);
    const { security } = await loaded(text, pod);
    const { spec: certificate } = objects['Certificate/orders'];
    const { template } = objects['StatefulSet/orders'].spec;
    expect(certificate.dnsNames).toContain(security.peer_names?.[0]);
    const secrets = template.spec.volumes.flatMap(({ secret }) => secret?.secretName ?? []);
    expect([secrets, objects['Secret/orders']]).toEqual([['own', certificate.secretName], undefined]);
    const { selector } = objects['ServiceMonitor/orders'].spec;
    expect(objects['Service/orders-peers'].metadata.labels).toMatchObject(selector.matchLabels);
    expect(objects['Service/orders'].metadata.labels).not.toMatchObject(selector.matchLabels);
    expect(template.metadata.labels).toMatchObject(objects['NetworkPolicy/orders'].spec.podSelector.matchLabels);
  });

  it.each([
    ['image.repository=', 'set image.repository'],
    ['tls.enabled=true', 'needs tls.issuerRef.name or tls.existingSecret'],
    ['replicaCount=5', 'replicaCount'],
  ])('rejects %s', async (value, message) => {
    await expect(render(value)).rejects.toThrow(message);
  });
});

it('the Compose file gives each of its peers a valid configuration', async () => {
  const { services } = parse(readFileSync(`${deploy}/compose/compose.yaml`, 'utf8'), { merge: true });
  const text = readFileSync(`${deploy}/compose/node.yaml`, 'utf8');
  for (const [name, { environment }] of Object.entries(services)) {
    const config = await loaded(text, environment);
    expect([config.node_id, config.peers.map(({ address }) => address)]).toEqual([name, Object.keys(services)]);
  }
});
