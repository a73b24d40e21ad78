/** One process of the suite `overload`: a member of `joinCluster`, and its callers. */
import { loaderOf } from '../../compat/checkout.mjs';
import { serve } from '../../processes/serve.mjs';
import { secret } from '../lib/secret.mjs';
import { runSpike } from './open-loop.mjs';

/** @typedef {'map' | 'slow' | 'etcd port'} Target */

/** @type {{ isLeader: boolean }} */
let member;
/** @type {(number: number, value: string, options?: import('@raft/core').CallOptions) => Promise<unknown>} */
let write;

const methods = {
  /** @param {import('../../processes/cluster.mjs').MemberPlan & { root: string, target: Target }} plan */
  async start({ root, target, id, peers, folder, etcdPort }) {
    const { joinCluster } = await loaderOf(root)('node/index');
    const etcd_api = target === 'etcd port' ? { enabled: true, bind_port: etcdPort } : {};
    const config = { etcd_api, observability: { logging: { level: /** @type {const} */ ('error') } } };
    const options = { id, peers, dir: folder, secret, config };
    if (target === 'slow') {
      const cluster = await joinCluster({
        ...options,
        machines: { slow: new URL('slow-machine.mjs', import.meta.url) },
      });
      member = cluster;
      write = (_, value, call) => cluster.machines.slow.apply(value, call);
    } else {
      const cluster = await joinCluster(options);
      member = cluster;
      write = (number, value, call) => cluster.kv.set(`client-${number % 1_000}`, value, call);
    }
  },
  isLeader: () => member.isLeader,
  /** The rate of callers that wait for their answers. @param {import('./subjects.mjs').ClosedLoad} load */
  async rate({ clients, bytes, durationMs }) {
    const value = 'x'.repeat(bytes);
    const beganAt = performance.now();
    let successes = 0;
    const callers = Array.from({ length: clients }, async (_, number) => {
      while (performance.now() - beganAt < durationMs) {
        await write(number, value);
        successes++;
      }
    });
    await Promise.allSettled(callers);
    return (1_000 * successes) / (performance.now() - beganAt);
  },
  /** @param {import('./open-loop.mjs').SpikePlan} plan */
  spike(plan) {
    const value = 'x'.repeat(plan.bytes);
    const options = { timeoutMs: plan.timeoutMs };
    return runSpike(plan, (number) => write(number, value, options));
  },
};
serve(methods);

/** @typedef {typeof methods} Methods */
