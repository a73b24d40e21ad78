import { X509Certificate } from 'node:crypto';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { loadConfig } from '@raft/config';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { runProgram, whyNoService } from '../../services/index.mjs';

const deploy = fileURLToPath(new URL('../../../deploy', import.meta.url));
const missing = await whyNoService('helm');

/** The chart's objects by `Kind/name`. A string is given with --set, and an object in a file, where numbers are floats. */
const render = (...values: (string | object)[]) => renderChart(installedChart(), ...values);

/** A copy of the chart that believes it can read an empty cluster, as in `helm install`. */
function installedChart() {
  const chart = mkdtempSync(join(tmpdir(), 'raft-chart-'));
  onTestFinished(() => rmSync(chart, { recursive: true }));
  cpSync(`${deploy}/helm/raft`, chart, { recursive: true });
  const helpers = join(chart, 'templates/_helpers.tpl');
  writeFileSync(helpers, readFileSync(helpers, 'utf8').replace('lookup "v1" "Secret" .Release.Namespace ""', 'list 1'));
  return chart;
}

async function renderChart(chart: string, ...values: (string | object)[]) {
  const sets = ['image.repository=example', ...values].map((value) =>
    typeof value === 'string' ? `--set=${value}` : `--values=${fileWith(value)}`,
  );
  // Rendering needs no cluster, and must not find one.
  const args = ['template', 'orders', chart, '--namespace=prod', '--kubeconfig=/dev/null', ...sets];
  const objects = parseAllDocuments(await runProgram('helm', args)).map((document) => document.toJS());
  return Object.fromEntries(objects.map((object) => [`${object.kind}/${object.metadata.name}`, object]));
}

/** Loads the `consensus` section as a node would, with made-up secrets in place of their files. */
async function loaded(text: string, env: Record<string, string>) {
  const { consensus } = parse(text.replace(/(secret|key|token)_file: \S+\/secrets\/(\S+)/g, '$1: a-long-enough-$2'));
  return (await loadConfig(fileWith({ consensus }), { env })).config;
}

function fileWith(content: object) {
  const folder = mkdtempSync(join(tmpdir(), 'raft-chart-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'file.json'), JSON.stringify(content));
  return join(folder, 'file.json');
}

const containerIn = (objects) => objects['StatefulSet/orders'].spec.template.spec.containers[0];
const configIn = (objects): string => objects['ConfigMap/orders'].data['node.yaml'];
const portsOf = ({ ports }) =>
  Object.fromEntries(ports.map(({ name, port, containerPort }) => [name, port ?? containerPort]));
/** Who may reach each port, besides the cluster's own pods. */
const rulesIn = (objects) =>
  Object.fromEntries(
    objects['NetworkPolicy/orders'].spec.ingress.slice(1).map(({ ports, from }) => [ports[0].port, from]),
  );
const secure = { tls: { enabled: true, existingSecret: 'own' }, networkPolicy: { enabled: true } };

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

  it('serves the admin API with a certificate of its own authority, whose key no pod gets', async () => {
    const objects = await render('serviceMonitor.enabled=true');
    const { admin_api, security } = await loaded(configIn(objects), pod);
    expect([admin_api.tls.cert_file, security.cluster_secret]).toEqual(['/run/raft/tls/tls.crt', expect.anything()]);
    const { data } = objects['Secret/orders-tls'];
    const [cert, ca] = ['tls.crt', 'ca.crt'].map((key) => new X509Certificate(Buffer.from(data[key], 'base64')));
    expect(cert.verify(ca.publicKey)).toBe(true);
    for (const host of [new URL(admin_api.advertise_url).hostname, 'orders', 'orders.prod.svc', 'localhost']) {
      expect(cert.checkHost(host), host).toBeDefined();
    }
    const { volumes } = objects['StatefulSet/orders'].spec.template.spec;
    expect(volumes.flatMap(({ secret }) => secret?.secretName ?? [])).toEqual(['orders', 'orders-tls']);
    expect(Object.keys(data)).not.toContain('ca.key');
    expect(containerIn(objects).readinessProbe.httpGet.scheme).toBe('HTTPS');
    expect(objects['ServiceMonitor/orders'].spec.endpoints[0].scheme).toBe('https');
  });

  it.each([
    [[], 'existingSecret, and tls.existingSecret or tls.issuerRef'],
    [['adminTls=false'], 'existingSecret'],
    [['tls.issuerRef.name=ca'], 'existingSecret'],
    [['existingSecret=own'], 'tls.existingSecret or tls.issuerRef'],
  ])('refuses to generate a secret that it cannot look up, with %j', async (values, needed) => {
    await expect(renderChart(`${deploy}/helm/raft`, ...values)).rejects.toThrow(`Set ${needed}, or use`);
  });

  it.each(['adminTls=false', 'tls.issuerRef.name=ca', 'tls.existingSecret=own'])(
    'renders the same each time without a cluster, with its own Secret and %s',
    async (value) => {
      const once = () => renderChart(`${deploy}/helm/raft`, 'existingSecret=own', value);
      expect(await once()).toEqual(await once());
    },
  );

  it('serves plain HTTP only when it is told to', async () => {
    const objects = await render('adminTls=false');
    expect((await loaded(configIn(objects), pod)).admin_api.tls.cert_file).toBe(undefined);
    expect([objects['Secret/orders-tls'], containerIn(objects).readinessProbe.httpGet.scheme]).toEqual([
      undefined,
      'HTTP',
    ]);
    expect(containerIn(objects).env.find(({ name }) => name === 'RAFT_ENDPOINT').value).toMatch(/^http:/);
  });

  const sized = (request, limit) => ({ requests: { memory: request }, ...(limit && { limits: { memory: limit } }) });

  it.each([
    ['of chart 0.2.0', sized('512Mi'), sized('512Mi'), undefined],
    ['of chart 0.2.0, without its values', sized('512Mi'), {}, undefined],
    ['of chart 0.3.0', sized('1Gi', '1Gi'), sized('1Gi'), '1Gi'],
    ['of chart 0.3.0, with a larger request', sized('1Gi', '1Gi'), sized('4Gi'), '4Gi'],
    ['of chart 0.3.0, in another unit', sized('1536Mi', '1536Mi'), sized('1.5Gi'), '1.5Gi'],
    ['of chart 0.3.0, in bytes', sized('2G', '2G'), sized(2e9), 2e9],
    ['whose request is lowered', sized('4Gi', '4Gi'), sized('512Mi'), undefined],
    ['whose request is lowered by its unit', sized('4Gi', '4Gi'), sized('4G'), undefined],
    ['with a limit of their own', sized('1Gi', '1Gi'), sized('1Gi', '2Gi'), '2Gi'],
    ['that it cannot see', undefined, sized('512Mi'), undefined],
  ])('adds no memory limit, which would lower the quota, to pods %s', async (_, running, resources, limit) => {
    const chart = installedChart();
    // `helm template` looks nothing up, so a literal stands in for the running StatefulSet.
    const live = running
      ? { spec: { template: { spec: { containers: [{ name: 'node', resources: running }] } } } }
      : {};
    const helpers = join(chart, 'templates/_helpers.tpl');
    const literal = `fromJson ${JSON.stringify(JSON.stringify(live))}`;
    writeFileSync(helpers, readFileSync(helpers, 'utf8').replace(/lookup "apps\/v1" "StatefulSet" \S+ \S+/g, literal));
    expect(containerIn(await renderChart(chart, { resources })).resources.limits?.memory).toBe(limit);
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

  it("runs the image's entry point and opens only the admin port, also with the manual's values for production", async () => {
    const manual = readFileSync(`${deploy}/../docs/guides/kubernetes.md`, 'utf8');
    const objects = await render(parse(/For production:\s+```yaml\n([^`]+)/.exec(manual)[1]));
    expect(containerIn(objects).command).toBe(undefined);
    expect(Object.keys(parse(configIn(objects)))).toEqual(['consensus']);
    expect([portsOf(objects['Service/orders'].spec), Object.keys(rulesIn(objects))]).toEqual([
      { admin: 8080 },
      ['admin'],
    ]);
    expect(rulesIn(objects).admin).toHaveLength(2);
    expect((await loaded(configIn(objects), pod)).admin_api.enable_auth).toBe(true);
  });

  it("with the manual's values for zones, keeps the pods in different zones and tells each its own", async () => {
    const manual = readFileSync(`${deploy}/../docs/guides/kubernetes.md`, 'utf8');
    const objects = await render(parse(/## Zones\n[^#]+?```yaml\n([^`]+)/.exec(manual)[1]));
    const label = 'topology.kubernetes.io/zone';
    const { podAntiAffinity } = objects['StatefulSet/orders'].spec.template.spec.affinity;
    expect(podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution).toMatchObject([{ topologyKey: label }]);
    const { name, valueFrom } = containerIn(objects).env.at(-1);
    expect(valueFrom).toEqual({ fieldRef: { fieldPath: `metadata.labels['${label}']` } });
    expect((await loaded(configIn(objects), { ...pod, [name]: 'eu-west-1a' })).zone).toBe('eu-west-1a');
  });

  const reused = { appPort: 8000, config: { http: { host: '::', port: 8000 } } };
  const example = ['node', '/app/dist/node.js'];
  it.each([
    ['the example', { example: true }, example, 8000],
    ['the example on another port', { example: true, appPort: 9000 }, example, 9000],
    ['the example, with the values of version 0.1.0', { ...reused, service: null, etcd: null }, example, 8000],
    ['the plain server, after those', { ...reused, example: false }, undefined, undefined],
    ['another image, with the values of version 0.1.0', { config: { http: null } }, undefined, 8000],
    ['another image', { appPort: 3000, command: ['mine'] }, ['mine'], 3000],
  ])('runs %s', async (_, values, command, port) => {
    const objects = await render(values, secure);
    expect([containerIn(objects).command, portsOf(objects['Service/orders'].spec).app]).toEqual([command, port]);
    expect(['http' in parse(configIn(objects)), 'app' in rulesIn(objects)]).toEqual([
      command === example,
      port !== undefined,
    ]);
  });

  const open = { enabled: true, bind_addr: '0.0.0.0', allow_unauthenticated: true };
  it.each([
    [{ etcd: { enabled: true } }, { admin: 8080, etcd: 2379 }],
    [{ config: { consensus: { etcd_api: { ...open, bind_port: 12379 } } } }, { admin: 8080, etcd: 12379 }],
    [{ config: { consensus: { etcd_api: { enabled: true }, admin_api: { bind_port: 9090 } } } }, { admin: 9090 }],
  ])('exposes the ports of %j', async (values, ports) => {
    const objects = await render(values, secure);
    expect(portsOf(objects['Service/orders'].spec)).toEqual(ports);
    for (const holder of [objects['Service/orders-peers'].spec, containerIn(objects)]) {
      expect(portsOf(holder)).toEqual({ ...ports, raft: 7000 });
    }
    expect(Object.keys(rulesIn(objects))).toEqual(Object.keys(ports));
    expect((await loaded(configIn(objects), pod)).etcd_api.bind_port).toBe(ports.etcd ?? 2379);
  });

  it('admits nobody for an empty list of peers', async () => {
    expect(
      rulesIn(await render(secure, { etcd: { enabled: true }, networkPolicy: { adminFrom: [], etcdFrom: [] } })),
    ).toEqual({});
  });

  it.each([
    [{ name: 'a', role: 'write', token: 'a-token-of-my-own' }, ['a', 'metrics']],
    [{ name: 'mine', role: 'read', token_file: '/run/raft/secrets/metrics-token' }, ['mine']],
  ])("keeps the ServiceMonitor's token beside %j", async (token, names) => {
    const objects = await render({ config: { consensus: { admin_api: { tokens: [token] } } } });
    expect((await loaded(configIn(objects), pod)).admin_api.tokens.map(({ name }) => name)).toEqual(names);
  });

  it("gives the ServiceMonitor's token the role monitor", async () => {
    const { admin_api } = await loaded(configIn(await render({})), pod);
    expect(admin_api.tokens).toMatchObject([{ name: 'metrics', role: 'monitor' }]);
  });

  it('passes on volumes, labels, a priority class and a Service type, and keeps numbers as they were typed', async () => {
    const volume = { name: 'backups', emptyDir: {} };
    const mount = { name: 'backups', mountPath: '/backups' };
    const objects = await render({
      image: { tag: 20261226 },
      commonLabels: { build: 20261226 },
      podLabels: { team: 'a' },
      podAnnotations: { scrape: true },
      priorityClassName: 'high',
      service: { type: 'LoadBalancer', annotations: { id: 12345678 } },
      serviceMonitor: { enabled: true, labels: { build: 1 } },
      tls: { enabled: true, issuerRef: { name: 'ca' }, dnsNames: ['raft.example'] },
      extraVolumes: [volume],
      extraVolumeMounts: [mount],
    });
    const { 'ServiceMonitor/orders': monitor, ...others } = objects;
    for (const { metadata } of Object.values(others)) expect(metadata.labels.build).toBe('20261226');
    expect(monitor.metadata.labels.build).toBe('1');
    const { metadata, spec } = objects['StatefulSet/orders'].spec.template;
    expect(metadata).toMatchObject({ labels: { build: '20261226', team: 'a' }, annotations: { scrape: 'true' } });
    expect([spec.priorityClassName, spec.volumes.at(-1), spec.containers[0].volumeMounts.at(-1)]).toEqual([
      'high',
      volume,
      mount,
    ]);
    expect(spec.containers[0].image).toBe('example:20261226');
    expect(objects['Service/orders']).toMatchObject({
      metadata: { annotations: { id: '12345678' } },
      spec: { type: 'LoadBalancer' },
    });
    expect(objects['Certificate/orders'].spec.dnsNames).toContain('raft.example');
  });

  it.each([
    [{ image: { tag: 1.1 } }, 'tag'],
    [{ commonLabels: { 'app.kubernetes.io/name': 'x' } }, 'is set by the chart'],
    ['etcd.enabled=true', 'needs tls.enabled'],
    ['service.type=Public', 'service'],
    ['config.consensus.admin_api.bind_port=7000', 'the ports must differ'],
    ['image.repository=', 'set image.repository'],
    [{ tls: { enabled: true }, adminTls: false }, 'leave out adminTls'],
    ['tls.issuerRef.kind=Issuer', 'tls.issuerRef needs a name'],
    ['replicaCount=5', 'replicaCount'],
  ])('rejects %s', async (value, message) => {
    await expect(render(value)).rejects.toThrow(message);
  });
});

it('the Compose file gives each of its peers a valid configuration, with a secret and HTTPS', async () => {
  const { certs, ...services } = parse(readFileSync(`${deploy}/compose/compose.yaml`, 'utf8'), {
    merge: true,
  }).services;
  const text = readFileSync(`${deploy}/compose/node.yaml`, 'utf8');
  for (const [name, { environment }] of Object.entries(services)) {
    const config = await loaded(text, environment);
    expect([config.node_id, config.peers.map(({ address }) => address)]).toEqual([name, Object.keys(services)]);
    expect([config.security.cluster_secret, config.admin_api.advertise_url]).toEqual([
      expect.anything(),
      `https://${name}:8080`,
    ]);
    expect(certs.entrypoint.at(-1)).toContain(` ${name} `);
  }
});
