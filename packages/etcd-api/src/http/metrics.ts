import { type Backend, numberOfId } from '../backend.js';
import { statusName } from '../grpc/status.js';
import { clusterVersion, version } from '../protocol/version.js';
import type { Page } from './exchange.js';

type Sample = readonly [labels: string, value: number];

/** Counts the calls of one method. */
export class CallCounts {
  started = 0;
  readonly handled = new Map<number, number>();

  ended(status: number): void {
    this.handled.set(status, (this.handled.get(status) ?? 0) + 1);
  }
}

/** The metrics that etcd's tools and usual alerts read, under etcd's names. The admin API has this server's own. */
export class Metrics {
  readonly #calls = new Map<string, CallCounts>();
  #leaderChanges = 0;
  #ledTerm = 0;
  readonly #backend: Backend;

  constructor(backend: Backend) {
    this.#backend = backend;
  }

  /** `path` is like `/etcdserverpb.KV/Range`. */
  countsOf(path: string, type: string): CallCounts {
    const [, service, method] = path.split('/');
    const counts = new CallCounts();
    this.#calls.set(`grpc_method="${method}",grpc_service="${service}",grpc_type="${type}"`, counts);
    return counts;
  }

  /** Call it every second. */
  poll(): void {
    const { leader, term } = this.#backend.node;
    if (leader === null || term === this.#ledTerm) return;
    this.#ledTerm = term;
    this.#leaderChanges++;
  }

  /** The size of the map is only for callers that may read all of it. */
  page(showsSize: boolean): Page {
    this.poll();
    const { node } = this.#backend;
    const stats = node.stats();
    const { stateBytes, quotaBytes } = showsSize ? stats : {};
    const calls = [...this.#calls];
    const handled = calls.flatMap(([labels, counts]) =>
      Array.from(counts.handled, ([code, count]): Sample => [`grpc_code="${statusName(code)}",${labels}`, count]),
    );
    const families: Readonly<Record<string, number | readonly Sample[]>> = {
      etcd_cluster_version: [[`cluster_version="${clusterVersion.slice(0, -2)}"`, 1]],
      etcd_server_version: [[`server_version="${version}"`, 1]],
      etcd_server_id: [[`server_id="${numberOfId(node.nodeId).toString(16)}"`, 1]],
      etcd_server_has_leader: Number(node.leader !== null),
      etcd_server_is_leader: Number(node.isLeader),
      etcd_server_is_learner: Number(this.#backend.isLearner),
      etcd_server_leader_changes_seen_total: this.#leaderChanges,
      etcd_server_proposals_committed_total: stats.commitIndex,
      etcd_server_proposals_applied_total: stats.lastApplied,
      etcd_server_proposals_pending: stats.inflightProposals,
      etcd_server_proposals_failed_total: stats.failedOps - (stats.replayedFailedOps ?? 0),
      etcd_server_quota_backend_bytes: quotaBytes ?? [],
      etcd_mvcc_db_total_size_in_bytes: stateBytes ?? [],
      etcd_mvcc_db_total_size_in_use_in_bytes: stateBytes ?? [],
      grpc_server_started_total: calls.map(([labels, { started }]) => [labels, started]),
      grpc_server_handled_total: handled,
      process_resident_memory_bytes: process.memoryUsage.rss(),
      process_start_time_seconds: Math.round(performance.timeOrigin / 1_000),
    };
    const lines = Object.entries(families).flatMap(([name, samples]) => [
      `# TYPE ${name} ${name.endsWith('_total') ? 'counter' : 'gauge'}\n`,
      ...(typeof samples === 'number'
        ? [`${name} ${samples}\n`]
        : samples.map(([labels, value]) => `${name}{${labels}} ${value}\n`)),
    ]);
    return { status: 200, type: 'text/plain; version=0.0.4; charset=utf-8', text: lines.join('') };
  }
}
