import { RaftError, type RaftErrorCode, type Timer } from '@raft/base';
import type { NodeStatus } from '@raft/base/client-protocol';
import { Backoff, viaProxy } from '@raft/base/helpers';
import { isPlainOnNetwork, setTimer, stopwatch } from '@raft/base/internal';
import { AttemptBudget } from './attempt-budget.js';
import { ClusterIdentity } from './cluster-identity.js';
import { type Dial, Link, type LinkListener, type Response } from './link.js';
import { normalUrl, type Settings } from './options.js';
import { Probe } from './probe.js';

export interface RouterListener {
  /** While true, a connection that answers is not given up for a better node. */
  readonly needsLink?: boolean;
  /** `link` has changed: nothing more arrives from the previous one. */
  moved(): void;
  status(status: NodeStatus): void;
  response(response: Response): void;
  /** The client now belongs to a cluster that was restored or recovered from the one before. */
  restored(): void;
  /** No node can be used, and waiting will not change that. */
  rejected(error: RaftError): void;
  /** Every URL that was dialled has responded or failed. */
  searched(): void;
}

const permanent: readonly RaftErrorCode[] = [
  'RAFT_UNAUTHENTICATED',
  'RAFT_FORBIDDEN',
  'RAFT_RATE_LIMITED',
  'RAFT_UNSUPPORTED_VERSION',
  'RAFT_CLUSTER_MISMATCH',
  'RAFT_INVALID_CONFIG',
];

/** The pause between searches doubles up to a limit, which is high while calls succeed through a follower. */
const pauseMs = { first: 50, local: 50, withoutLeader: 500, throughFollower: 30_000 };

const leastPatienceMs = 500;

/** A higher rank is a better node to use. A later term comes first, so that a deposed leader loses to any follower. */
function rankOf({ status, isLeader }: Link): number {
  return status === null || status.leader === null ? 0 : 2 * status.term + Number(isLeader);
}

/** Keeps one connection to the best node that answers: the leader, else a follower, else any member. */
export class Router implements LinkListener {
  link: Link | null = null;
  /** By URL: connections that are being opened, to compare their node with the current one. */
  readonly #probes = new Map<string, Probe>();
  /** By URL, until it responds to a new connection. */
  readonly #budgets = new Map<string, AttemptBudget>();
  /** The latest connection error of each URL. */
  readonly problems = new Map<string, RaftError>();
  /** The URLs that have led to this cluster. */
  readonly #proven = new Set<string>();
  #advertised: readonly string[] = [];
  /** The advertised URLs that are not dialled, because the token would cross the network in plain text. */
  #withheld: readonly string[] = [];
  /** Whether each member advertises a URL of its own, so that none of those is a load balancer's. */
  #hasOwnUrls = false;
  readonly #cluster: ClusterIdentity;
  /** The rank of `link` at its previous status. */
  #rank = 0;
  #timer: Timer | undefined;
  /** After a rejection, nothing is dialled until there is a new call: wrong tokens are rate-limited. */
  #isSuspended = false;
  #isClosed = false;
  readonly #backoff = new Backoff(null, { firstMs: pauseMs.first, maxMs: pauseMs.throughFollower });
  /** How long `link` may be silent before a responsive connection replaces it, and how long ago it was last replaced. */
  #patience = { ms: leastPatienceMs, ageMs: (): number => Number.POSITIVE_INFINITY };
  readonly #settings: Settings;
  readonly #dial: Dial;
  readonly #listener: RouterListener;

  constructor(settings: Settings, dial: Dial, listener: RouterListener) {
    this.#settings = settings;
    this.#dial = dial;
    this.#listener = listener;
    this.#cluster = new ClusterIdentity(settings);
  }

  get knowsCluster(): boolean {
    return this.#cluster.isKnown;
  }

  /** The configured and the advertised URLs, without those that lead to another cluster. */
  get endpoints(): readonly string[] {
    return this.#urls.filter((url) => this.problems.get(url)?.code !== 'RAFT_CLUSTER_MISMATCH');
  }

  /** Dials all known URLs, now and repeatedly until the leader is connected. The current one too: it may be a proxy. */
  search(): void {
    this.#timer?.cancel();
    for (const url of this.#urls) this.#probe(url);
    const isServed = this.#rank > 0 && this.link?.isSilent === false;
    const limit = this.#settings.isLocal ? pauseMs.local : isServed ? pauseMs.throughFollower : pauseMs.withoutLeader;
    this.#timer = setTimer(() => {
      this.#timer = undefined;
      const { link } = this;
      if (link === null || (!this.#settings.isLocal && (link.isSilent || !link.isLeader))) this.search();
    }, this.#backoff.nextMs(limit));
  }

  /** Dials at once if there is no connection. Call when a node may have become reachable. */
  redial(): void {
    if (this.link === null && !this.#isClosed) this.#searchAgain();
  }

  /** Resumes dialling after a rejection. Call when there is something to send. */
  resume(): void {
    if (!this.#isSuspended) return;
    this.#isSuspended = false;
    this.#searchAgain();
  }

  close(): void {
    this.#isClosed = true;
    this.#isSuspended = false;
    this.#timer?.cancel();
    this.link?.close();
    for (const probe of this.#probes.values()) probe.close();
    this.#probes.clear();
    this.link = null;
  }

  /** Lists the problem of each URL. */
  unreachable(): RaftError {
    const reasons = this.#urls.map(
      (url) =>
        `${this.#nameOf(url)}: ${this.problems.get(url)?.message ?? this.#probes.get(url)?.whyPending ?? 'no response'}`,
    );
    if (this.#withheld.length > 0) {
      const urls = this.#withheld.join(', ');
      reasons.push(`the token is not sent in plain text to ${urls}: if you trust the network, list them in endpoints`);
    }
    return new RaftError('RAFT_CONNECTION_FAILED', `no node of the cluster can be reached (${reasons.join('; ')})`);
  }

  /** The first problem that needs an operator, among those of `urls`. */
  rejection(urls: readonly string[] = this.#urls): RaftError | null {
    for (const url of urls) {
      const problem = this.problems.get(url);
      if (problem === undefined || !permanent.includes(problem.code)) continue;
      return RaftError.fromJSON({
        ...problem.toJSON(),
        message: `${this.#nameOf(url)}: ${problem.message}`,
        fatal: false,
      });
    }
    return null;
  }

  status(link: Link, status: NodeStatus): void {
    const cluster = this.#cluster.check(status);
    if (cluster instanceof RaftError) {
      link.close();
      this.failed(link, cluster);
      return;
    }
    if (cluster === 'restored') this.#listener.restored();
    this.problems.delete(link.url);
    this.#proven.add(link.url);
    const isProbe = link !== this.link;
    if (isProbe) {
      this.#budgets.delete(link.url);
      this.#endProbe(link);
      if (cluster === 'restored' || this.#isBetter(link)) this.#use(link);
      else link.close();
    }
    if (link === this.link) this.#follow(link, status);
    if (isProbe) this.#probeEnded();
  }

  response(_: Link, response: Response): void {
    this.#listener.response(response);
  }

  silent(link: Link): void {
    if (link === this.link) this.#searchAgain();
    else this.#probe(link.url);
  }

  failed(link: Link, cause: RaftError): void {
    const error = this.#judge(link, cause);
    // The rate limit is a consequence of the rejected token, which is the better explanation.
    const isEcho = error.code === 'RAFT_RATE_LIMITED' && this.problems.get(link.url)?.code === 'RAFT_UNAUTHENTICATED';
    if (!isEcho) this.problems.set(link.url, error);
    if (link === this.link) {
      this.#use(null);
      // A node that accepts connections and drops them must not be dialled in a tight loop.
      if (link.isEstablished) this.#searchAgain();
      else this.#searchLater();
    } else if (permanent.includes(error.code) || this.#probes.get(link.url)?.outlives(link) !== true) {
      this.#endProbe(link);
      this.#probeEnded();
    }
  }

  /** A rejection that need not come from the cluster is only a failed connection, so the client keeps dialling. */
  #judge(link: Link, error: RaftError): RaftError {
    const { details, cause } = error;
    // The permission model also fails the look-up, which is then not the cause.
    if (Object(cause).code === 'ERR_ACCESS_DENIED') return error;
    const isProbe = link !== this.link;
    const message = isProbe ? link.explain(error.message) : error.message;
    // The last known address may have passed to another cluster.
    const isInDoubt = isProbe && link.isInDoubt;
    // A URL that has led to the cluster is not wrong, whatever a proxy says while it is being reconfigured.
    const isFromProxy = details.httpStatus !== undefined && this.#proven.has(link.url);
    if (message === error.message && !isInDoubt && !isFromProxy) return error;
    return new RaftError('RAFT_CONNECTION_FAILED', message, { details, cause });
  }

  get #urls(): readonly string[] {
    return [...new Set([...this.#settings.endpoints, ...this.#advertised])];
  }

  #nameOf(url: string): string {
    return this.#settings.isLocal ? url : url + viaProxy(url);
  }

  /** Whether a connection that has just answered should replace the current one. */
  #isBetter(probe: Link): boolean {
    if (this.link === null) return true;
    if (this.#settings.isLocal) return false;
    if (rankOf(probe) > rankOf(this.link) && !this.#listener.needsLink) return true;
    if (this.#patience.ageMs() > 2 * this.#settings.pingTimeoutMs) this.#patience.ms = leastPatienceMs;
    if (this.link.silentMs < this.#patience.ms) return false;
    // Double the timeout. On a slow network the ping waits behind a large command, which would recur on the next
    // connection.
    this.#patience = { ms: 2 * this.#patience.ms, ageMs: stopwatch() };
    return true;
  }

  #probe(url: string): void {
    const probe = this.#probes.get(url);
    if (probe === undefined) this.#probes.set(url, new Probe(() => new Link(url, this.#settings, this.#dial, this)));
    else if (this.link?.isSilent !== false && this.#mayBeBalancer(url)) probe.widen(this.#budgetOf(url));
  }

  #budgetOf(url: string): AttemptBudget {
    const budget = this.#budgets.get(url) ?? new AttemptBudget(this.knowsCluster);
    this.#budgets.set(url, budget);
    return budget;
  }

  #mayBeBalancer(url: string): boolean {
    return !this.#settings.isLocal && !(this.#hasOwnUrls && this.#advertised.includes(url));
  }

  /** Closes the other attempts at the URL of `link`. */
  #endProbe(link: Link): void {
    this.#probes.get(link.url)?.close(link);
    this.#probes.delete(link.url);
  }

  #searchAgain(): void {
    this.#backoff.reset();
    this.search();
  }

  #searchLater(): void {
    this.#timer?.cancel();
    this.#timer = setTimer(() => this.search(), Math.min(this.#backoff.boundMs, pauseMs.withoutLeader));
  }

  #use(link: Link | null): void {
    this.link?.close();
    this.link = link;
    this.#rank = link === null ? 0 : rankOf(link);
    this.#listener.moved();
  }

  /** Acts on a status of the current node. */
  #follow(link: Link, status: NodeStatus): void {
    if (this.#settings.isLocal) return this.#listener.status(status);
    const known = this.#urls;
    // Ignore plain HTTP URLs that are advertised over TLS, so that the token and data are never sent unencrypted.
    const scheme = link.url.startsWith('https:') ? 'https:' : 'http';
    const offered = status.urls.flatMap((url) => normalUrl(url) ?? []).filter((url) => url.startsWith(scheme));
    this.#withheld = this.#settings.allowsPlainText ? [] : offered.filter(isPlainOnNetwork);
    const urls = offered.filter((url) => !this.#withheld.includes(url));
    // A node knows the URLs only of members that it has reached, so older ones are kept for a while.
    this.#advertised = [...new Set([...urls, ...this.#advertised])].slice(0, Math.max(urls.length, status.members));
    this.#hasOwnUrls = new Set(urls).size >= status.members;
    const hasChanged = rankOf(link) !== this.#rank;
    this.#rank = rankOf(link);
    if (!link.isLeader && (hasChanged || this.#timer === undefined)) this.#searchAgain();
    else if (!link.isLeader) for (const url of urls) if (!known.includes(url)) this.#probe(url);
    this.#listener.status(status);
  }

  #probeEnded(): void {
    if (this.#probes.size > 0) return;
    this.#listener.searched();
    if (this.link !== null) return;
    // Consider only URLs that once worked. A misconfigured endpoint must not fail the calls while the other nodes
    // restart.
    const rejection = this.rejection(this.#urls.filter((url) => this.#proven.has(url)));
    if (rejection === null) return;
    this.#timer?.cancel();
    this.#isSuspended = true;
    this.#listener.rejected(rejection);
  }
}
