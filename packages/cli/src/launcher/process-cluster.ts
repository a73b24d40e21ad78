import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Config } from '@raft/config';
import { makeDirectoryDurably } from '@raft/core/storage';
import { MemberProcess } from './member-process.js';
import type { MemberConfig } from './members.js';
import { until } from './wait.js';

export interface ProcessClusterOptions {
  /** The parent of the members' folders. */
  readonly folder: string;
  readonly clusterId: string;
  readonly members: readonly MemberConfig[];
  /** Called when a member exits unexpectedly. */
  onUnexpectedExit?(member: MemberProcess, reason: string): void;
}

/** A cluster whose nodes are processes on this machine. */
export abstract class ProcessCluster {
  readonly members: readonly MemberProcess[];

  /** `program` is the file that each member runs, with the path of its configuration as the argument. */
  constructor(program: string, options: ProcessClusterOptions) {
    const onExit = (member: MemberProcess, reason: string): void => options.onUnexpectedExit?.(member, reason);
    this.members = options.members.map((member) => {
      const folder = join(options.folder, member.id);
      const files = { folder, config: join(folder, 'config.json'), log: join(folder, 'node.log') };
      return new MemberProcess(program, member, files, onExit);
    });
  }

  get quorum(): number {
    return Math.floor(this.members.length / 2) + 1;
  }

  get running(): MemberProcess[] {
    return this.members.filter((member) => member.isRunning);
  }

  member(id: string): MemberProcess {
    const member = this.members.find((candidate) => candidate.id === id);
    if (member === undefined) throw new Error(`there is no member '${id}'`);
    return member;
  }

  /** Writes every member's configuration, so that they can be started individually. */
  async configure(): Promise<void> {
    await Promise.all(this.members.map((member) => this.#writeConfig(member)));
  }

  /** Starts all members. When one fails to start, the others are stopped before the rejection. */
  async start(signal?: AbortSignal): Promise<void> {
    await this.configure();
    signal?.throwIfAborted();
    // Report the earliest failure: later ones are members that were stopped because of it.
    const failures: unknown[] = [];
    await Promise.all(
      this.members.map(async (member) => {
        try {
          await member.start();
        } catch (error) {
          failures.push(error);
          await this.stop();
        }
      }),
    );
    if (failures.length === 0) return;
    await this.stop();
    throw failures[0];
  }

  /** Stops all members gracefully. */
  async stop(): Promise<void> {
    await Promise.all(this.members.map((member) => member.stop()));
  }

  /** The leader that all running members agree on, once they do. */
  async leader(options: { readonly timeoutMs?: number; readonly signal?: AbortSignal } = {}): Promise<MemberProcess> {
    const id = await until(
      'the election of a leader',
      async () => {
        const { running } = this;
        const known = await Promise.all(running.map((member) => this.leaderKnownTo(member).catch(() => null)));
        const leaders = new Set(known);
        const [leader] = leaders;
        const agreed = leaders.size === 1 && typeof leader === 'string' && this.member(leader).isRunning;
        return agreed ? leader : undefined;
      },
      options,
    );
    return this.member(id);
  }

  /** The id of the leader as this member knows it. */
  protected abstract leaderKnownTo(member: MemberProcess): Promise<string | null>;

  /** The content of a member's configuration file. */
  protected abstract configOf(member: MemberProcess): object;

  async #writeConfig(member: MemberProcess): Promise<void> {
    await makeDirectoryDurably(member.files.folder, 0o700);
    await writeFile(member.files.config, `${JSON.stringify(this.configOf(member), null, 2)}\n`);
  }
}

/** A member's identity, addresses and peers, as configuration keys. */
export function baseConfigOf(
  { id, host, raftPort, adminPort }: MemberConfig,
  { clusterId, members }: ProcessClusterOptions,
): Config {
  return {
    node_id: id,
    cluster_id: clusterId,
    bind_addr: host,
    bind_port: raftPort,
    peers: members.map((peer) => ({ id: peer.id, address: peer.host, port: peer.raftPort })),
    admin_api: { bind_addr: host, bind_port: adminPort },
  };
}
