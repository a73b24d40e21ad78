import { spawnSync } from 'node:child_process';
import type { MemberProcess } from '@raft/cli/launcher';
import { until } from '@raft/cli/launcher';
import { metrics } from '@raft/observability';
import type { MetricName } from '@raft/observability/internal';
import { startCollector } from '../../../../tooling/examples/collector.mjs';
import { Program } from '../../../../tooling/processes/program.mjs';
import { getJson, type HttpFailure, type HttpRequest, requestJson } from '../../dist/launcher/http-client.js';
import { LocalCluster } from '../../dist/launcher/local-cluster.js';
import { freeBase, localMembers } from '../../dist/launcher/ports.js';
import { wire } from '../wires.ts';
import { Prometheus, type Sample } from './prometheus.ts';
import { type Done, type Expected, type NodeTruth, nothingDone, truthOf } from './truth.ts';

type Checked = Pick<NodeTruth, 'checks'>;
type Collector = Awaited<ReturnType<typeof startCollector>>;

const common = {
  observability: {
    tracing: { enabled: true, sample_rate: 0 },
    logging: { level: 'debug', log_raft_details: true },
  },
  // A new member gets its vote soon.
  autopilot: { stabilization_time: '1s' },
} as const;

/** The example cluster with a Prometheus that looks at it and a collector of its traces; knows what it has been asked. */
export class ObservedCluster {
  readonly startedAt = Date.now();
  /** By the node's id, since its process began. */
  readonly done = new Map<string, Done>();

  private constructor(
    readonly cluster: LocalCluster,
    /** Not started, and a member only when it is added. */
    readonly fourth: LocalCluster,
    readonly prometheus: Prometheus,
    readonly collector: Collector,
  ) {
    for (const { id } of cluster.members) this.done.set(id, nothingDone());
  }

  static async start(folder: string): Promise<ObservedCluster> {
    const collector = await startCollector();
    Object.assign(process.env, { OTEL_EXPORTER_OTLP_ENDPOINT: collector.url, OTEL_BSP_SCHEDULE_DELAY: '200' });
    const members = localMembers(4, await freeBase(4));
    const place = { folder, clusterId: 'observed' };
    // Soon enough for the alert.
    const wireOf = await wire('grpc+tls', folder, members, 10);
    const cluster = new LocalCluster({
      ...place,
      members: members.slice(0, 3),
      consensus: (id) => ({ ...wireOf(id), ...common }),
    });
    const fourth = new LocalCluster({
      ...place,
      members: members.slice(3),
      consensus: (id) => ({
        ...wireOf(id),
        ...common,
        peers: [],
        storage: { path: `${folder}/${id}`, sync_writes: false },
      }),
    });
    const prometheus = await Prometheus.start(members.map(({ adminPort }) => adminPort));
    const observed = new ObservedCluster(cluster, fourth, prometheus, collector);
    try {
      await cluster.start();
      await cluster.leader();
      return observed;
    } catch (error) {
      await observed.stop();
      throw error;
    }
  }

  async stop(): Promise<void> {
    await Promise.all([this.cluster.stop(), this.fourth.stop(), this.prometheus.stop()]);
    this.collector.stop();
  }

  get running(): readonly MemberProcess[] {
    return [...this.cluster.running, ...this.fourth.running];
  }

  async follower(): Promise<MemberProcess> {
    const leader = await this.cluster.leader();
    return this.cluster.running.find((member) => member !== leader)!;
  }

  /** Some of everything that clients do, through every node, one after the other. */
  async use(times: number): Promise<void> {
    for (const member of this.running) {
      const done = this.done.get(member.id)!;
      for (let n = 0; n < times; n++) {
        await requestJson(`${member.url}/kv/${member.id}-${n}`, { method: 'PUT', body: n });
        done.writes += 1;
        await getJson(`${member.url}/kv/${member.id}-${n}`);
        done.linearizable += 1;
        await getJson(`${member.url}/kv/${member.id}-${n}?consistency=local`);
        done.local += 1;
      }
      // The map knows no such command.
      const refused = await admin(member, '/apply', { type: 'unknown' }).catch(() => undefined);
      if (refused !== undefined) throw new Error('a command that the map does not know was applied');
      done.refused += 1;
    }
  }

  /** Compares every metric with the truth, until nothing differs. Gives how many samples were compared. */
  async compare(): Promise<number> {
    let differences: readonly string[] = [];
    try {
      return await until(
        'agreement between Prometheus and the nodes',
        async () => {
          const truths = await Promise.all(this.running.map((member) => this.truth(member)));
          await this.prometheus.hasLooked(this.running.map(({ id }) => id));
          const found = await Promise.all(
            (Object.keys(metrics) as MetricName[]).map((name) => this.compareMetric(name, truths)),
          );
          differences = found.flatMap((one) => one.differences);
          return differences.length === 0 ? found.reduce((sum, { samples }) => sum + samples, 0) : undefined;
        },
        { timeoutMs: 60_000 },
      );
    } catch (error) {
      throw new Error(`the metrics are not true:\n${differences.join('\n')}`, { cause: error });
    }
  }

  private async compareMetric(name: MetricName, truths: readonly NodeTruth[]) {
    const suffix = metrics[name].type === 'histogram' ? '_count' : '';
    const all = await this.prometheus.ask(`raft_${name}${suffix}`);
    const differences = truths.flatMap((truth) => {
      const { nodeId } = truth.status;
      const samples = all.filter(({ labels }) => labels.node === nodeId);
      return differencesOf(samples, truthOf(truth)[name]).map((what) => `${name} of ${nodeId}: ${what}`);
    });
    return { differences, samples: all.length };
  }

  private async truth(member: MemberProcess): Promise<NodeTruth> {
    const [status, health, snapshots] = await Promise.all([
      this.cluster.status(member),
      // An unhealthy node answers as well, with another status.
      admin(member, '/health/detailed').catch((error: HttpFailure) => error.problem) as Promise<Checked>,
      admin(member, '/snapshots') as Promise<readonly { readonly size: number }[]>,
    ]);
    const done = this.done.get(member.id)!;
    return { status, checks: health.checks, snapshotBytes: snapshots.at(-1)?.size ?? null, done };
  }
}

function differencesOf(samples: readonly Sample[], expected: readonly Expected[]): string[] {
  const left = new Set(samples);
  const wrong = expected.flatMap(({ labels = {}, least, most }) => {
    const matching = samples.filter((sample) => {
      return Object.entries(labels).every(([name, value]) => sample.labels[name] === value);
    });
    for (const sample of matching) left.delete(sample);
    const values = matching.flatMap((sample) => sample.values);
    const isTrue = values.length > 0 && values.every((value) => value >= least && value <= most);
    return isTrue ? [] : [`${values.join(', ') || 'nothing'} for ${JSON.stringify(labels)}, not ${least} to ${most}`];
  });
  // Whatever can happen is there from the start, as 0.
  const more = [...left].filter(({ values }) => values.some((value) => value !== 0));
  return [...wrong, ...more.map(({ labels, values }) => `also ${values} for ${JSON.stringify(labels)}`)];
}

/** Asks the operators' interface of a node. */
export function admin({ member: { host, adminPort } }: MemberProcess, path: string, body?: unknown): Promise<unknown> {
  const request: HttpRequest = body === undefined ? {} : { method: 'POST', body, timeoutMs: 95_000 };
  return requestJson(`http://${host}:${adminPort}/consensus${path}`, request);
}

/** Why no disk can be made slow here; `undefined` when one can. */
export function whyNoSlowDisk(): string | undefined {
  const { status } = spawnSync('strace', ['-o', '/dev/null', 'true']);
  return status === 0 ? undefined : 'it needs strace, and the right to use it';
}

/** Has every sync of a process take longer by `delayMs` while `work` is done. */
export async function withSlowDisk(pid: number, delayMs: number, work: () => Promise<void>): Promise<void> {
  const calls = 'fsync,fdatasync';
  const delay = `inject=${calls}:delay_enter=${1_000 * delayMs}`;
  const args = ['-f', '-o', '/dev/null', '-e', `trace=${calls}`, '-e', delay, '-p', `${pid}`];
  const tracer = new Program('strace', args);
  try {
    await tracer.prints(/attached/);
    await work();
  } finally {
    await tracer.kill('SIGTERM');
  }
}
