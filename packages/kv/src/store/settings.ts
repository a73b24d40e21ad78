import { since } from '../versions.js';
import { defaultSharedLimits } from './history.js';
import { defaultHistory, defaultWork, heapShares, type KvLimits, type KvStateMachineOptions } from './limits.js';
import type { Store } from './store.js';

/** Computes the effective limits from the cluster's limits, the members' quotas and this member's options. */
export class Settings {
  /** The limits that were set for the cluster, from application version 3. */
  clusterLimits: Partial<KvLimits> = {};
  /** The map size that each member has announced it can hold. */
  memberQuotas = new Map<string, number>();
  /** The quota that is enforced: the cluster's if set, and otherwise the lowest of `memberQuotas`. */
  quotaBytes = Number.POSITIVE_INFINITY;
  workLimits: Pick<KvLimits, keyof typeof defaultWork> = defaultWork;
  #options: KvStateMachineOptions = {};
  readonly #store: Pick<Store, 'version' | 'history'>;

  constructor(store: Pick<Store, 'version' | 'history'>) {
    this.#store = store;
  }

  get hasOwnQuota(): boolean {
    return this.#options.quotaBytes !== undefined;
  }

  get ownQuotaBytes(): number {
    return this.#options.quotaBytes ?? heapShares.quotaBytes;
  }

  /** The limits that hold on this member. */
  get limits(): KvLimits {
    const { maxChanges, maxBytes, maxAgeMs } = this.#store.history.olderLimits ?? {
      ...defaultHistory,
      ...this.#store.history.limits,
    };
    return {
      quotaBytes: this.clusterLimits.quotaBytes ?? Math.min(this.quotaBytes, this.ownQuotaBytes),
      ...this.workLimits,
      historyMaxChanges: maxChanges,
      historyMaxBytes: maxBytes,
      historyMaxAgeMs: maxAgeMs,
    };
  }

  configure(options: KvStateMachineOptions): void {
    this.#options = options;
    this.#applyLimits();
  }

  /** Null returns a limit to its default. */
  setLimits(changes: { readonly [Name in keyof KvLimits]?: number | null | undefined }): void {
    const given = Object.entries(changes).filter(([, value]) => value !== undefined);
    const all = Object.entries({ ...this.clusterLimits, ...Object.fromEntries(given) });
    this.clusterLimits = Object.fromEntries(all.filter(([, value]) => value !== null));
    this.#applyLimits();
  }

  limitHistory(maxChanges: number | undefined, maxBytes: number | undefined): void {
    const { history } = this.#store;
    if (this.#store.version < since.clusterLimits) {
      history.limits = {
        maxChanges: maxChanges ?? history.limits.maxChanges,
        maxBytes: maxBytes ?? history.limits.maxBytes,
      };
    } else this.setLimits({ historyMaxChanges: maxChanges, historyMaxBytes: maxBytes });
    history.trim();
  }

  /** Records a member's quota, and removes the quotas of nodes that are not in `members`. */
  setMemberQuota(member: string, quotaBytes: number, members: readonly string[]): void {
    this.memberQuotas.set(member, quotaBytes);
    for (const id of this.memberQuotas.keys()) if (!members.includes(id)) this.memberQuotas.delete(id);
    this.#applyLimits();
  }

  /**
   * Call on reaching application version 3. History limits that differ from the old defaults become cluster-wide
   * limits, and the others get the new defaults.
   */
  adoptHistoryLimits(): void {
    const { maxChanges, maxBytes } = this.#store.history.limits;
    this.setLimits({
      historyMaxChanges: maxChanges === defaultSharedLimits.maxChanges ? null : maxChanges,
      historyMaxBytes: maxBytes === defaultSharedLimits.maxBytes ? null : maxBytes,
    });
  }

  #applyLimits(): void {
    if (this.#store.version < since.clusterLimits) return;
    const { history } = this.#store;
    const set = this.clusterLimits;
    const own = this.#options.history;
    const { maxKeysVisited = defaultWork.maxKeysVisited, maxBytesTouched = defaultWork.maxBytesTouched } = set;
    this.workLimits = { maxKeysVisited, maxBytesTouched };
    this.quotaBytes = set.quotaBytes ?? Math.min(...this.memberQuotas.values());
    history.limits = {
      maxChanges: Math.min(set.historyMaxChanges ?? Infinity, defaultSharedLimits.maxChanges),
      maxBytes: Math.min(set.historyMaxBytes ?? Infinity, defaultSharedLimits.maxBytes),
    };
    history.olderLimits = {
      maxChanges: set.historyMaxChanges ?? own?.maxChanges ?? defaultHistory.maxChanges,
      maxBytes: set.historyMaxBytes ?? own?.maxBytes ?? defaultHistory.maxBytes,
      maxAgeMs: set.historyMaxAgeMs ?? own?.maxAgeMs ?? defaultHistory.maxAgeMs,
      maxHeapBytes: heapShares.historyBytes,
    };
    history.trim();
  }
}
