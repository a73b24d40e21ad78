/** Runs the shell blocks of docs/guides/kubernetes.md as they are printed. `kubectl exec` and `cp` need a kubelet, so they go to the pod. */

import assert from 'node:assert/strict';
import { chmodSync, copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { runProgram } from '../../services/index.mjs';
import { printedLines } from '../install/manual.mjs';

/** @typedef {import('./release.mjs').Release} Release */

/** @param {Release} release @param {string} name of the comment above the block */
export async function follow(release, name) {
  for (const line of printedLines(name, 'kubernetes.md', 'runbook').trim().split('\n')) {
    await run(release, line.replace(/ +#.*/, '').replaceAll("'", '').split(' '));
  }
}

/** Replaces the pods by ones that run no node. @param {Release} release */
export async function enterMaintenance(release) {
  const size = release.pods.length;
  await release.replacing(() => follow(release, 'stop'));
  await release.until('the pods run in maintenance', () => {
    const { pods } = release;
    return pods.length === size && pods.every((pod) => pod.isInMaintenance && pod.isRunning && !pod.isDeleted);
  });
}

/** @param {Release} release @param {string[]} words */
async function run(release, [program, verb = '', ...args]) {
  if (program === 'helm' && verb === 'uninstall') {
    await runProgram('helm', [`--kubeconfig=${release.kubelet.api.kubeconfig}`, verb, ...args]);
  } else if (program === 'helm') {
    const [name, chart = '', ...flags] = args;
    const values = flags.filter((flag) => !flag.startsWith('--'));
    const expected = [release.name, '--reuse-values', ...values.flatMap((value) => ['--set', value])];
    assert.deepEqual([name, ...flags], expected);
    await release.helmWith({ verb, chart, reusesValues: true }, ...values);
  } else if (verb === 'exec') {
    const command = args.slice(args.indexOf('--') + 1);
    const { code, output } = await podOf(release, args[0]).exec(...command);
    assert.equal(code, command.includes('--dry-run') ? 2 : 0, `${command.join(' ')}: ${output}`);
  } else if (verb === 'cp') {
    const [from = '', to = ''] = args.map((place) => {
      const [pod = '', path] = place.split(':');
      return path === undefined ? join(release.kubelet.folder, place) : podOf(release, pod).fileOf(path);
    });
    copyFileSync(from, to);
    // `kubectl cp` writes it as the user of the container, who can then read it.
    chmodSync(to, 0o644);
  } else await release.kubectl(verb, ...args);
}

/** @param {Release} release @param {string | undefined} name */
function podOf({ pods }, name) {
  const pod = pods.find((one) => one.name === name);
  assert.ok(pod, `there is no pod ${name}`);
  return pod;
}
