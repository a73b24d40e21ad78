import { type Clock, type Random, type Storage, systemClock, systemRandom } from '@raft/base';
import { checkMember } from '../log/member-checks.js';
import { forceNewCluster } from './force-new-cluster.js';
import { requireNoState, withStorage } from './open.js';

export interface BootstrapOptions {
  /** The node's storage, closed and empty. */
  readonly storage: Storage;
  readonly nodeId: string;
  /** Default `default`. */
  readonly clusterId?: string;
  /** Where the others will reach the node's transport. */
  readonly address: string;
  readonly port: number;
  /** Default: the system's clocks. */
  readonly clock?: Clock;
  /** Default: `Math.random`. */
  readonly random?: Random;
}

/** See `RaftNode.bootstrap`. */
export function bootstrap(options: BootstrapOptions): Promise<void> {
  const {
    storage,
    nodeId: id,
    clusterId = 'default',
    address,
    port,
    random = systemRandom,
    clock = systemClock,
  } = options;
  const member = { id, address, port };
  return withStorage(storage, async (opened) => {
    checkMember(member);
    await requireNoState(storage, opened);
    const last = { index: 0, term: 0 };
    await forceNewCluster(
      storage,
      { clusterId, member, last, term: 1, clusterTime: 0, birth: clock.wallNow(), removed: [], random },
      [],
    );
  });
}
