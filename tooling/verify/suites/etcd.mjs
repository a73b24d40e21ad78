/** Unchanged programs that use etcd, each on three new nodes. `npm run verify -- etcd patroni` runs one. */
import { rejectArguments } from '../../scripts/lib/arguments.mjs';
import { coredns } from '../etcd/coredns.mjs';
import { etcd3gw } from '../etcd/etcd3gw.mjs';
import { etcdctl } from '../etcd/etcdctl.mjs';
import { kubeApiserver } from '../etcd/kube-apiserver.mjs';
import { kubePaging } from '../etcd/kube-paging.mjs';
import { kubeadm } from '../etcd/kubeadm.mjs';
import { patroni } from '../etcd/patroni.mjs';

/** @type {Record<string, import('../etcd/setting.mjs').Part>} */
const parts = {
  etcdctl,
  etcd3gw,
  coredns,
  kubeadm,
  patroni,
  'kube-apiserver': kubeApiserver,
  'kube-paging': kubePaging,
};

/** @param {{ args: string[], log: (line: string) => void }} context */
export async function run({ args, log }) {
  const usage = `usage: npm run verify -- etcd [${Object.keys(parts).join('|')}]`;
  for (const name of args) if (!Object.hasOwn(parts, name)) rejectArguments(`unknown part "${name}"`, usage);
  /** @type {Record<string, object>} */
  const results = {};
  let passed = true;
  for (const [name, part] of Object.entries(parts)) {
    if (args.length > 0 && !args.includes(name)) continue;
    const startedAt = Date.now();
    const figures = await part((line) => log(`${name}: ${line}`)).catch((/** @type {unknown} */ error) => {
      console.error(error);
      return { completed: false };
    });
    const hasPassed = !Object.values(figures).includes(false);
    log(`${name}: ${hasPassed ? 'passed' : 'FAILED'}`);
    results[name] = { ...figures, seconds: Math.round((Date.now() - startedAt) / 1_000) };
    passed &&= hasPassed;
  }
  return { passed, ...results };
}
