/** Renders today's chart as the manual's `helm upgrade` would, with the values of a release's chart. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { root } from '../../scripts/lib/workspace.mjs';
import { runProgram } from '../../services/index.mjs';
import { install } from '../../services/install.mjs';

const chart = 'deploy/helm/raft';

/** Without a cluster, the chart makes none. */
const secrets = ['--set=existingSecret=own', '--set=tls.existingSecret=own'];

/** @param {string} checkout @param {string[]} flags */
async function statefulSetOf(checkout, flags) {
  const args = ['template', 'raft', join(checkout, chart), '--kubeconfig=/dev/null', '--set=image.repository=raft'];
  const objects = parseAllDocuments(await runProgram('helm', [...args, ...secrets, ...flags])).map((one) => one.toJS());
  return objects.find(({ kind }) => kind === 'StatefulSet').spec;
}

/** @param {string} old a built checkout */
export async function upgradeChart(old) {
  await install('helm');
  const line = /^helm upgrade .*image\.tag.*$/m.exec(
    readFileSync(join(root, 'docs/guides/kubernetes.md'), 'utf8'),
  )?.[0];
  if (line === undefined) throw new Error('docs/guides/kubernetes.md has no "helm upgrade" that sets image.tag');
  // With --reuse-values, Helm keeps the defaults of the installed chart too.
  const kept = line.includes('--reuse-values') ? ['--values', join(old, chart, 'values.yaml')] : [];
  const specs = [await statefulSetOf(old, []), await statefulSetOf(root, kept)];
  const [before, after] = specs.map((spec) => spec.template.spec.containers[0].resources.limits?.memory);
  const problems = ['selector', 'serviceName', 'podManagementPolicy', 'volumeClaimTemplates']
    .filter((field) => JSON.stringify(specs[0][field]) !== JSON.stringify(specs[1][field]))
    .map((field) => `Kubernetes would refuse the change of the StatefulSet's ${field}`);
  if (after !== undefined && after !== before)
    problems.push(`the memory limit goes from ${before ?? 'none'} to ${after}, which may lower the quota`);
  return { problems };
}
