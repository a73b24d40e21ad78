import { setTimeout as delay } from 'node:timers/promises';
import type { AdminClient, NodeStatus } from '@raft/admin-http';
import { adminClient } from '@raft/admin-http/internal';
import { invalidArgument } from '@raft/base/helpers';
import { isPlainOnNetwork } from '@raft/base/internal';
import type { RemoteNode } from '@raft/client';
import { type NodeInfo, RaftError } from '@raft/core';
import type { Terminal } from '../output/terminal.js';
import { directoryUrl, fetchIn } from './directory.js';
import { hintFor, type Reached, reach } from './endpoint.js';
import { fetchFor } from './fetch.js';
import { askUntilQuorum, isReached } from './first-with-quorum.js';
import { repeatingReads } from './repeat-reads.js';
import { type Target, type TargetFlags, targetOf } from './target.js';
import { readTlsFiles } from './tls.js';

/** For how long a command waits for a node that may be starting. */
const startWaitMs = 3_000;

/** Access to the admin APIs of one cluster. */
export class Connection {
  readonly #io: Terminal;
  readonly #target: Target;
  readonly #timeoutMs: number;
  readonly #fetch: typeof globalThis.fetch;

  private constructor(io: Terminal, target: Target, timeoutMs: number, fetch: typeof globalThis.fetch) {
    this.#io = io;
    this.#target = target;
    this.#timeoutMs = timeoutMs;
    this.#fetch = fetch;
  }

  static async open(flags: TargetFlags & { readonly timeout: number }, io: Terminal): Promise<Connection> {
    const { dir, timeout } = flags;
    if (dir !== undefined) {
      const fetch = await fetchIn(dir, flags, Math.min(timeout, 2 ** 31 - 1));
      return new Connection(io, { dir, endpoint: [directoryUrl], isDefault: false }, timeout, fetch);
    }
    const target = await targetOf(flags, io.env);
    return new Connection(io, target, flags.timeout, repeatingReads(await fetchFor(target, io.env)));
  }

  /** Members advertise their own URLs. The token goes to a plain one only if the endpoints are no better protected. */
  #maySendToken(url: string): boolean {
    const { endpoint } = this.#target;
    if (isPlainOnNetwork(url)) return endpoint.some(isPlainOnNetwork);
    return url.startsWith('https:') || endpoint.some((one) => one.startsWith('http:'));
  }

  client(url: string, cancel?: AbortSignal): AdminClient {
    const token = this.#maySendToken(url) ? this.#target.token : undefined;
    const fetch: typeof globalThis.fetch = (input, { signal, ...init } = {}) =>
      this.#fetch(input, {
        ...init,
        signal: AbortSignal.any([this.#io.signal, signal, cancel].filter((one) => one != null)),
      });
    return adminClient({ url, timeoutMs: this.#timeoutMs, fetch, ...(token !== undefined && { token }) });
  }

  /** A connection to the state machine, which begins at the node at `url` and follows the leader. */
  async remote(url: string): Promise<RemoteNode> {
    const io = this.#io;
    const target = this.#target;
    const endpoints = [url, ...target.endpoint];
    const timeoutMs = Math.min(Math.ceil(this.#timeoutMs), 2 ** 31 - 1);
    if (target.dir !== undefined) return (await import('@raft/node/local')).mapClient(target.dir, timeoutMs);
    // Loaded on demand, so that other commands start sooner.
    const { connect } = await import('@raft/client');
    return connect({
      endpoints,
      token: target.token || undefined,
      tls: endpoints.some((one) => one.startsWith('https:')) ? await readTlsFiles(target, io.env) : undefined,
      signal: io.signal,
      connectTimeoutMs: timeoutMs,
      applyTimeoutMs: timeoutMs,
      readTimeoutMs: timeoutMs,
    });
  }

  /** A member's own status; null if it does not respond, or another node is now at its URL. */
  async statusOf({ id, adminUrl }: Pick<NodeInfo, 'id' | 'adminUrl'>): Promise<NodeStatus | null> {
    if (!adminUrl) return null;
    const status = await this.client(adminUrl)
      .status()
      .catch((error: unknown) => {
        if (RaftError.from(error).code === 'RAFT_UNAUTHENTICATED' && !this.#maySendToken(adminUrl)) {
          this.#io.noteLine(
            `the token was not sent to ${id} in plain text: to allow that, add ${adminUrl} to --endpoint`,
          );
        }
        return null;
      });
    return status?.node.nodeId === id ? status : null;
  }

  /** Waits briefly for a node that does not listen yet, or has just started and knows no leader. */
  async anyNode(): Promise<Reached> {
    const deadline = performance.now() + Math.min(startWaitMs, this.#timeoutMs);
    for (;;) {
      const notes: string[] = [];
      const outcome = await this.#bestNode(notes).catch((error: unknown) => RaftError.from(error));
      if (!mayBeStarting(outcome) || this.#io.signal.aborted || performance.now() >= deadline) {
        for (const note of notes) this.#io.noteLine(note);
        if (outcome instanceof RaftError) throw outcome;
        return outcome;
      }
      await delay(150);
    }
  }

  /**
   * The first node to respond that is part of a quorum. If there is none, the node with the most up-to-date log: one with empty
   * storage responds too, but knows nothing about the cluster.
   */
  async #bestNode(notes: string[]): Promise<Reached> {
    const { endpoint: urls } = this.#target;
    const outcomes = await askUntilQuorum(urls, (url, signal) => reach(url, (at) => this.client(at, signal)));
    const reached = outcomes.filter(isReached);
    const best = reached.find(({ status }) => status.cluster.hasQuorum) ?? reached.toSorted(byLog)[0];
    const failures = outcomes.flatMap((outcome, i) =>
      isReached(outcome) ? [] : `${urls[i]}: ${outcome?.message ?? 'no response yet'}`,
    );
    if (best === undefined) {
      const last = outcomes.at(-1);
      notes.push(...failures.slice(0, -1));
      throw last instanceof RaftError ? this.#withHint(last) : invalidArgument('no endpoint was given: see --endpoint');
    }
    const { node, stats, cluster } = best.status;
    // With a quorum, only the endpoints before the chosen one matter.
    const passedOver = outcomes.indexOf(best) - reached.indexOf(best);
    notes.push(...(cluster.hasQuorum ? failures.slice(0, passedOver) : failures));
    if (!cluster.hasQuorum && stats.lastLogIndex === 0) {
      notes.push(
        `${node.nodeId} has no data, and does not know the state of the cluster: if a member runs, add it to --endpoint`,
      );
    }
    for (const { client, status } of reached.slice(0, reached.indexOf(best))) {
      notes.push(`${client.url}: ${status.node.nodeId} is not part of a quorum; using ${node.nodeId}`);
    }
    return best;
  }

  #withHint(error: RaftError): RaftError {
    const hint =
      hintFor(error) ??
      (this.#target.isDefault ? 'specify a node with --endpoint, RAFT_ENDPOINT or a context' : undefined);
    if (hint === undefined) return error;
    return RaftError.fromJSON({ ...error.toJSON(), message: `${error.message.trim()}; ${hint}` });
  }
}

/** The most up-to-date log first (§5.4.1). */
const byLog = ({ status: { stats: a } }: Reached, { status: { stats: b } }: Reached): number =>
  b.lastLogTerm - a.lastLogTerm || b.lastLogIndex - a.lastLogIndex;

function mayBeStarting(outcome: Reached | RaftError): boolean {
  if (outcome instanceof RaftError) {
    return (
      outcome.code === 'RAFT_NOT_STARTED' || /ECONNREFUSED/.test(Object(outcome.cause).cause?.code ?? outcome.message)
    );
  }
  const { node, cluster, stats } = outcome.status;
  return node.state === 'starting' || (!cluster.hasQuorum && stats.uptimeMs < startWaitMs);
}
