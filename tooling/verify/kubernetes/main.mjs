/** The part of `verify -- kubernetes` that runs in namespaces of its own. Its arguments are the scenarios. */

import { mkdtempSync, openSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createAuthority, issueCertificate } from '@raft/security';
import { Program } from '../../processes/program.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { locate } from '../../services/install.mjs';
import { startKubernetes } from '../../services/kubernetes.mjs';
import { Kubelet } from './kubelet.mjs';
import { createBridge, gateway } from './network.mjs';
import { Release } from './release.mjs';
import { assertStatus, discard, scenarios } from './scenarios.mjs';

const controllers = [
  'statefulset',
  'endpointslice',
  'garbage-collector',
  'persistentvolumeclaim-protection',
  'disruption',
];

createBridge();
const folder = mkdtempSync(join(tmpdir(), 'raft-kubernetes-'));
process.env.HOME = folder;
const authority = await createAuthority();
const { cert, key } = await issueCertificate({ authority, nodeId: 'kubernetes', hosts: ['127.0.0.1', gateway] });
const files = { 'certs/apiserver.crt': `${cert}\n${authority.cert}`, 'certs/apiserver.key': key };
const api = await startKubernetes({ args: ['--bind-address=0.0.0.0'], files });
const log = openSync(join(folder, 'controller-manager.log'), 'a');
const flags = [`--kubeconfig=${api.kubeconfig}`, '--leader-elect=false', '--secure-port=0'];
new Program(
  locate('kube-controller-manager').file,
  [...flags, `--controllers=${controllers.map((name) => `${name}-controller`)}`],
  {
    stdio: ['ignore', log, log],
  },
);
const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
await api.call('PATCH', '/api/v1/namespaces/default', { metadata: { labels } });
const kubelet = new Kubelet(api, root, folder);
kubelet.run().catch((error) => kubelet.problems.push(`kubelet: ${error}`));
const release = new Release(kubelet, 'raft');

async function firstStart() {
  await release.helm('install');
  await release.settles(3);
  await assertStatus(release);
}

const chosen = Object.entries(scenarios).filter(([name]) => process.argv.includes(name));
/** @type {Record<string, unknown>} */
const figures = { passed: true };
try {
  for (const [name, scenario] of [/** @type {const} */ (['first-start', firstStart]), ...chosen]) {
    const startedAt = performance.now();
    release.longestGapMs = 0;
    await scenario(release);
    figures[name] = {
      seconds: Math.round((performance.now() - startedAt) / 1_000),
      longestWriteGapMs: release.longestGapMs,
    };
    process.stdout.write(`${name}: ${JSON.stringify(figures[name])}\n`);
  }
  await release.settles(release.pods.length);
  figures.acknowledgedWrites = release.acknowledged.length;
  await discard(release);
} catch (error) {
  Object.assign(figures, { passed: false, error: String(error), logs: folder });
}
// Every other process of the namespace ends with this one.
await api.stop();
if (figures.passed) rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
process.send?.(figures, () => process.exit(0));
