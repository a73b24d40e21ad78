import type { HealthCheck, HealthStatus, MemberReport, MemberReportOptions } from '@raft/base';
import { RaftError } from '@raft/base';
import { having, plainCopy, shown } from '@raft/base/internal';
import type { Replica } from '../../consensus/replica.js';
import { builtInChecks } from '../health/built-in.js';
import { Call, timeoutOf } from '../loop/pending-calls.js';
import type { Runtime } from './runtime.js';

type AnyRuntime = Runtime<unknown, unknown, unknown, unknown>;
type Sections = MemberReport['sections'];

interface ReportsParts {
  readonly options: AnyRuntime['options'];
  readonly lifecycle: { running(): AnyRuntime };
}

interface Reported {
  stats(): MemberReport['stats'];
  clusterInfo(): MemberReport['cluster'];
  health(): HealthStatus;
  why(): string;
}

const defaultTimeoutMs = 1_000;
const maxConfigurations = 20;
/** The checks that a report runs again. They do no I/O, and their results change from one second to the next. */
const peerChecks = [
  'raft-node',
  'quorum',
  'zones',
  'state-hashes',
  'transport',
  'replication-lag',
  'clock',
  'quota',
  'state-machine',
  'snapshots',
  'overload',
];

class ReportCall extends Call<MemberReport> {
  constructor(
    private readonly id: string,
    resolve: (report: MemberReport) => void,
    reject: (error: unknown) => void,
  ) {
    super(resolve, reject);
  }

  override timeoutError(): RaftError {
    return new RaftError('RAFT_TIMEOUT', `${this.id} did not respond in time`, { retryable: true });
  }
}

/** Makes this node's report, and requests those of other members. It does no work in the background. */
export class Reports {
  readonly sections = new Map<string, (argument: unknown) => unknown>();

  constructor(
    private readonly node: Reported,
    private readonly parts: ReportsParts,
  ) {}

  /** Starts serving report requests. Peers that are not members get null. */
  serve(runtime: AnyRuntime): void {
    runtime.peerRpc.on('report', (from, sections: Sections) =>
      runtime.replica.others().includes(from.id) ? this.own(runtime, sections, { isForPeer: true }) : null,
    );
  }

  of(id: string, options: MemberReportOptions): Promise<MemberReport> {
    return new Promise((resolve, reject) => {
      const runtime = this.parts.lifecycle.running();
      const { replica, calls, peerRpc, peers } = runtime;
      const { sections = {}, signal } = options;
      if (id !== replica.id && !replica.others().includes(id)) {
        throw new RaftError('RAFT_NODE_NOT_FOUND', `'${shown(id)}' is not a member`);
      }
      // Fail at once for an unreachable member. It is still polled, so its return is noticed.
      const loss = id === replica.id ? null : peers.linkOf(id).outage;
      if (loss !== null) throw new RaftError('RAFT_CONNECTION_FAILED', `${id} is unreachable: ${loss.reason}`);
      const call = new ReportCall(id, resolve, reject);
      if (!calls.open(call, timeoutOf(options, defaultTimeoutMs), signal)) return;
      const fail = (error: unknown): void => void calls.reject(call, error);
      const done = (report: MemberReport | null): void => {
        if (report !== null) calls.resolve(call, report);
        else fail(new RaftError('RAFT_CLUSTER_MISMATCH', `${id} does not know ${replica.id} as a member`));
      };
      const failed = (): void =>
        fail(new RaftError('RAFT_INTERNAL', `${id} has failed to make its report: see its log`));
      if (id === replica.id) this.own(runtime, sections, { isForPeer: false }).then(done, fail);
      else peerRpc.ask(id, 'report', sections, done, failed);
    });
  }

  private async own(
    runtime: AnyRuntime,
    requested: Sections,
    { isForPeer }: { readonly isForPeer: boolean },
  ): Promise<MemberReport> {
    const { node } = this;
    const { replica, peers } = runtime;
    const { clock, transport, observers } = this.parts.options;
    const now = clock.now();
    const connections = having(transport, 'stats')?.stats().peers;
    const links = replica.others().map((id) => {
      const loss = peers.linkOf(id).outage;
      const {
        reconnects = null,
        queuedBytes = null,
        addressProblem,
      } = connections?.find((peer) => peer.id === id) ?? {};
      const lost = loss && { reason: loss.reason, forMs: now - loss.since };
      const roundTripMs = peers.linkOf(id).roundTripMs(now);
      return { id, lost, reconnects, queuedBytes, roundTripMs, ...(addressProblem && { addressProblem }) };
    });
    return {
      at: clock.wallNow(),
      stats: node.stats(),
      cluster: node.clusterInfo(),
      why: node.why(),
      links: plainCopy(links),
      configurations: plainCopy(configurationsOf(replica)),
      disk: plainCopy(runtime.disk.space),
      reads: observers.reads,
      leaderSilenceMs: replica.leadership === null ? Math.max(0, now - replica.leaderHeardAt) : 0,
      heartbeatIntervalMs: runtime.options.heartbeatIntervalMs,
      health: await this.health(runtime),
      sections: await this.provide(requested, isForPeer),
    };
  }

  private async health(runtime: AnyRuntime): Promise<HealthStatus> {
    const { node } = this;
    const last = node.health();
    const probes = builtInChecks({ ...runtime, clusterInfo: () => node.clusterInfo(), why: () => node.why() });
    const { signal } = new AbortController();
    const checkedAt = runtime.clock.wallNow();
    // A program's own check replaces the built-in one of that name.
    const names = peerChecks.filter((name) => !last.checks.some((check) => check.name === name && check.isCustom));
    const current = names.map(async (name): Promise<HealthCheck[]> => {
      const found = await probes[name]!({ signal });
      if (found === null) return [];
      return [{ name, healthy: found.level !== 'unhealthy', nextStep: null, ...found, durationMs: 0, checkedAt }];
    });
    const others = last.checks.filter(({ name }) => !names.includes(name));
    return { ...last, checks: [...(await Promise.all(current)).flat(), ...others] };
  }

  /** A section is left out if its provider throws, or if it is for a peer and is not JSON. */
  private async provide(requested: Sections, isForPeer: boolean): Promise<Sections> {
    const provided: [string, unknown][] = [];
    for (const [name, provider] of this.sections) {
      try {
        if (!Object.hasOwn(requested, name)) continue;
        const section = await provider(requested[name]);
        provided.push([name, isForPeer ? JSON.parse(JSON.stringify({ section })).section : section]);
      } catch (error) {
        this.parts.options.logger.warn({ err: error, section: name }, 'a section of a report failed');
      }
    }
    return Object.fromEntries(provided);
  }
}

function configurationsOf({ log }: Replica): MemberReport['configurations'] {
  const found: MemberReport['configurations'][number][] = [];
  for (let upTo = log.configurationIndex; found.length < maxConfigurations;) {
    const { index, configuration } = log.configurationAt(upTo);
    const { voters, oldVoters, learners } = configuration;
    if (index > upTo || voters.length === 0) break;
    found.push({ index, voters, oldVoters, learners });
    upTo = index - 1;
  }
  return found;
}
