/** The comparison of state hashes alone, among members that each have a CPU of their own. Time passes in steps. */
import { EntryType } from '@raft/base';
import { votersOnly } from '../../../src/log/configuration.js';
import { ConsistencyCheck } from '../../../src/node/divergence/consistency-check.js';
import { DifferingMembers } from '../../../src/node/divergence/differing-members.js';
import { DigestSchedule } from '../../../src/node/divergence/digest-schedule.js';
import { StateHashes } from '../../../src/node/divergence/state-hashes.js';
import { addressOf } from './cluster.js';

const stepMs = 5;

interface MemberSpec {
  readonly digestMs: number;
  /** Its digest is made at every regular index, however long it takes. */
  readonly hashesAll?: boolean;
}

class Member {
  /** Added to the digest and to every result. */
  error = 0;
  spentMs = 0;
  isStopped = false;
  readonly logged = [];
  readonly applied = { current: 0 };
  readonly handlers = new Map();
  private busyUntil = 0;
  private timers = [];

  constructor(
    private readonly cluster: DigestCluster,
    readonly id: string,
    public digestMs: number,
    hashesAll: boolean,
  ) {
    const { ids } = cluster;
    const clock = { now: () => this.now, setTimer: (callback, ms) => this.at(this.now + ms, callback) };
    const digest = () => {
      this.busyUntil = this.now + this.digestMs;
      this.spentMs += this.digestMs;
      return this.applied.current + this.error;
    };
    const schedule = new DigestSchedule(hashesAll ? { now: () => 0 } : clock);
    this.hashes = new StateHashes({ digest }, (hash) => this.check.reached(hash), undefined, undefined, schedule);
    this.hashes.startAt(0);
    const parts = {
      clock,
      replica: {
        id,
        leader: ids[0],
        leadership: id === ids[0] ? {} : null,
        configuration: votersOnly(ids.map((member) => ({ ...addressOf(member), incarnation: '' }))),
        others: () => ids.filter((other) => other !== id),
      },
      peerRpc: { on: (method, handler) => this.handlers.set(method, handler), ask: this.ask.bind(this) },
      options: { electionTimeoutMinMs: 500, code: { isApplications: false }, hooks: {} },
      logger: { error: (fields) => this.logged.push(fields) },
      applied: this.applied,
      onHealthChanged: () => {},
      onFailure: () => {
        this.isStopped = true;
      },
    };
    this.differing = new DifferingMembers(parts);
    this.check = new ConsistencyCheck({
      ...parts,
      stateHashes: this.hashes,
      differingMembers: this.differing,
      idleAt: () => this.applied.current,
    });
  }

  get now(): number {
    return Math.max(this.cluster.time, this.busyUntil);
  }

  at(time: number, callback: () => void): void {
    this.timers.push({ time, callback });
  }

  step(): void {
    const { time, log } = this.cluster;
    if (this.isStopped || this.busyUntil > time) return;
    const due = this.timers.filter((timer) => timer.time <= time);
    this.timers = this.timers.filter((timer) => timer.time > time);
    for (const { callback } of due) callback();
    this.check.poll(this.now);
    this.differing.poll(this.now);
    while (this.applied.current < log.length && this.busyUntil < time + stepMs) {
      const index = Math.min(log.length, this.hashes.next);
      this.applied.current = index;
      this.hashes.applied({ index, term: 1, type: EntryType.normal, clusterTime: log[index - 1] }, this.error);
    }
  }

  private ask(id, method, args, answered): void {
    const peer = this.cluster.members[id];
    peer.at(this.now + 1, () => {
      const response = peer.handlers.get(method)({ id: this.id }, args) ?? null;
      this.at(peer.now + 1, () => answered(response));
    });
  }
}

/** The first member is the leader. */
export class DigestCluster {
  time = 0;
  /** The cluster time of each entry. */
  readonly log: number[] = [];
  readonly ids: string[];
  readonly members: Record<string, Member> = {};

  constructor(specs: Record<string, MemberSpec>) {
    this.ids = Object.keys(specs);
    for (const [id, { digestMs, hashesAll = false }] of Object.entries(specs)) {
      this.members[id] = new Member(this, id, digestMs, hashesAll);
    }
  }

  get stopped(): string[] {
    return this.ids.filter((id) => this.members[id].isStopped);
  }

  write(count: number): void {
    for (let i = 0; i < count; i++) this.log.push(this.time);
  }

  run(ms: number, entriesPerSecond = 0): void {
    const entriesUpTo = (time) => Math.floor((time * entriesPerSecond) / 1_000);
    for (const end = this.time + ms; this.time < end; this.time += stepMs) {
      this.write(entriesUpTo(this.time + stepMs) - entriesUpTo(this.time));
      for (const id of this.ids) this.members[id].step();
    }
  }
}
