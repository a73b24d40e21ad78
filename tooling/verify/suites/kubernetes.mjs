/**
 * The Helm chart on a real API server and controller manager, with node processes as its pods, under writes. A program
 * stands in for the kubelet. Needs root, for network namespaces. After the first start, it runs the given scenarios or all:
 *
 *   npm run verify -- kubernetes [first-start rolling-update new-addresses empty-pods lost-volume routine-commands
 *                                 restore recovery scaling larger-volumes from-example dual-stack]
 */
import { join } from 'node:path';
import { runIsolated } from '../../processes/isolated.mjs';
import { install } from '../../services/install.mjs';
import { scenarios } from '../kubernetes/scenarios.mjs';

/** @param {{ root: string, args: string[] }} context */
export async function run({ root, args }) {
  const names = ['first-start', ...Object.keys(scenarios)];
  const unknown = args.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new Error(`unknown scenario "${unknown}"; choose from: ${names.join(', ')}`);
  for (const program of /** @type {const} */ (['etcd', 'kube-apiserver', 'helm'])) await install(program);
  return runIsolated(join(root, 'tooling/verify/kubernetes/main.mjs'), args.length > 0 ? args : names);
}
