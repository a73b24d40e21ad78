import { after } from '../support/clock.js';
import { type DistantCluster, defaultTiming } from '../support/distant-cluster.js';

/** With these, 100 writes a second fill the window as thousands do with the defaults. */
export const scaled = { ...defaultTiming, maxTrailingEntries: 2, maxInflightAppends: 4, stabilizationTimeMs: 2_000 };

/** Starts `f` behind the link, and writes steadily until the cluster stops. */
export async function underLoad(cluster: DistantCluster, link) {
  const leader = await cluster.startAll();
  cluster.links.set('f', link);
  const far = await cluster.start('f', { peers: [] });
  void (async () => {
    for (; leader.state === 'running'; await after(10)) leader.apply({ add: 1 }).catch(() => {});
  })();
  return { leader, far };
}
