import { RaftError } from '@raft/base';
import type { NodeStatus } from '@raft/base/client-protocol';
import { birthOf } from '@raft/base/internal';
import type { Settings } from './options.js';

/** The cluster that a client belongs to: the first one that responds. */
export class ClusterIdentity {
  #clusterId: string | undefined;
  #clusterUuid = '';
  #restoredIndex = 0;
  readonly #settings: Pick<Settings, 'clusterId' | 'followRestores'>;

  constructor(settings: Pick<Settings, 'clusterId' | 'followRestores'>) {
    this.#settings = settings;
    this.#clusterId = settings.clusterId;
  }

  get isKnown(): boolean {
    return this.#clusterUuid !== '';
  }

  /** Classifies a node's cluster: the same one, a restored successor that the client now follows, or a mismatch. */
  check(status: NodeStatus): 'same' | 'restored' | RaftError {
    const { nodeId, clusterId, clusterUuid, restoredIndex = 0 } = status;
    this.#clusterId ??= clusterId;
    const mismatch = (whose: string): RaftError =>
      new RaftError('RAFT_CLUSTER_MISMATCH', `node ${nodeId} belongs to ${whose}`, { fatal: false });
    if (clusterId !== this.#clusterId) {
      return mismatch(`the cluster '${clusterId}', not '${this.#clusterId}'; check the endpoints`);
    }
    if (clusterUuid === this.#clusterUuid || clusterUuid === '') return 'same';
    const { isKnown } = this;
    // Every restore has a higher index, so the client never returns to a cluster that it has left.
    const isSuccessor = restoredIndex > this.#restoredIndex && birthOf(clusterUuid) === birthOf(this.#clusterUuid);
    if (isKnown && !isSuccessor) {
      return mismatch(
        `another cluster named '${clusterId}'; check the endpoints. If the cluster was recreated, connect again`,
      );
    }
    if (isKnown && !this.#settings.followRestores) {
      return mismatch(
        `a cluster that was restored or recovered from '${clusterId}'; connect again, or set followRestores`,
      );
    }
    this.#clusterUuid = clusterUuid;
    this.#restoredIndex = restoredIndex;
    return isKnown ? 'restored' : 'same';
  }
}
