import { existsSync } from 'node:fs';
import { clearTimeout, setTimeout } from 'node:timers';
import { setTimeout as sleep } from 'node:timers/promises';
import { MessageChannel, type MessagePort } from 'node:worker_threads';
import { type LoggerLike, type StopOptions, TimeoutError } from '@raft/base';
import type { MachineCode } from '@raft/base/internal';
import type { ConfiguredNode } from '@raft/config';
import { type Profile, profileOf } from '../directory/profile.js';
import { isServed } from '../local/address.js';
import { headStartMs, type OwnMember } from '../local/dial.js';
import type { Hello } from '../local/socket.js';
import { codeOf } from '../machines/code.js';
import { allOf, isInstance } from '../machines/source.js';
import { messageWithCommands, withCommands } from '../member/advice.js';
import { configOf, type MemberSettings, storageOf } from '../member/sources.js';
import { type MemberParts, type StartedMember, startMember } from '../member/start.js';
import { contend } from './contention.js';
import { checkHost } from './host-check.js';
import { LocalServer } from './local-server.js';
import { hostLogger, standardError } from './logging.js';
import { preload } from './preload.js';
import { type MemberPlan, maxStalledSeconds, sendable, type ThreadData, type ToHost } from './protocol.js';
import { SharedCode } from './shared-code.js';
import { forwardSpans } from './spans.js';

/** How long after its agreement to take over a stopping process still waits for the member. */
const takeoverWithinMs = 10_000;

/** Competes for the store's lock, and runs the member while this process holds it. */
export class Member implements OwnMember {
  readonly #stopping = new AbortController();
  readonly #logger: LoggerLike | undefined;
  #contending: Promise<void> | undefined;
  #node: ConfiguredNode | undefined;
  #server: LocalServer | undefined;
  #yielding: Promise<void> | undefined;
  /** The processes that the member was transferred to. Each gets it only once, so that it cannot bounce between two. */
  readonly #yieldedTo = new Set<string>();
  #contendFrom = 0;
  #isTakeover = false;
  #takeOverBy = 0;
  #preloaded: Promise<void> | undefined;
  #isSilent = false;
  #hasMissedConfig = false;
  readonly #plan: MemberPlan & MemberSettings;
  readonly #data: ThreadData;
  readonly #tell: (message: ToHost) => void;
  readonly #parts: MemberParts;

  constructor(plan: MemberPlan, data: ThreadData, tell: (message: ToHost) => void, parts: MemberParts) {
    this.#plan = { ...plan, isContending: true };
    this.#data = data;
    this.#tell = tell;
    this.#parts = parts;
    this.#logger = plan.hasLogger ? hostLogger(data.unreadLines, tell) : undefined;
  }

  connect(): MessagePort | undefined {
    if (this.#server === undefined) return undefined;
    const { port1, port2 } = new MessageChannel();
    this.accept(port1);
    return port2;
  }

  accept(port: MessagePort): void {
    if (this.#server === undefined) port.close();
    else this.#server.accept(port);
  }

  code(): Promise<MachineCode | undefined> {
    return codeOf(this.#parts);
  }

  async describe(): Promise<Profile> {
    return profileOf(this.#plan, await configOf(this.#plan));
  }

  /** Loads the modules that a takeover needs, so that this process can take the member over at any later time. */
  async prepare(): Promise<boolean> {
    if (this.#node !== undefined) return true;
    this.#isTakeover = true;
    this.#preloaded ??= preload(this.#plan);
    await this.#preloaded;
    return true;
  }

  expectTakeover(): void {
    this.#takeOverBy = performance.now() + takeoverWithinMs;
  }

  contend(): void {
    if (this.#node !== undefined || this.#stopping.signal.aborted || performance.now() < this.#contendFrom) return;
    this.#contending ??= this.#run()
      .catch((error: unknown) => {
        if (this.#waitsForConfig()) return;
        // The host stops this thread now. Another attempt would only replay the log and report the failure again.
        this.#contendFrom = Number.POSITIVE_INFINITY;
        if (!this.#stopping.signal.aborted) this.#tell({ type: 'failed', error: sendable(error, messageWithCommands) });
      })
      .finally(() => {
        this.#contending = undefined;
      });
  }

  /**
   * A deploy may have pruned this process's release, or be replacing the configuration file. The process then stays a
   * client, and tries the takeover again every second.
   */
  #waitsForConfig(): boolean {
    const { config } = this.#plan;
    if (!this.#isTakeover || this.#node !== undefined || typeof config !== 'string' || existsSync(config)) return false;
    if (!this.#hasMissedConfig) {
      this.#warn(`cannot take over the member, because ${config} was deleted: waiting for another process`);
    }
    this.#hasMissedConfig = true;
    this.#contendFrom = performance.now() + 1_000;
    return true;
  }

  hurry(): void {
    this.#node?.hurry();
  }

  async stop(options: StopOptions): Promise<void> {
    if (options.graceful !== false && performance.now() < this.#takeOverBy) await this.#takeOverToLeave(options);
    this.#stopping.abort();
    await this.#startEnded();
    // Their callers report their errors, which must not keep the node from stopping.
    await Promise.allSettled([this.#yielding, this.#preloaded]);
    const node = this.#node;
    if (node?.state === 'running' && options.graceful !== false && (await this.#server?.findSuccessor())) {
      node.stayMember();
    }
    this.#server?.close(node?.state === 'running');
    await node?.stop(options);
  }

  /**
   * The previous process did not leave the cluster, because this one had agreed to take over. If a supervisor stops them
   * in quick succession, this one must still run the member, or neither would leave.
   */
  async #takeOverToLeave({ timeoutMs = takeoverWithinMs }: StopOptions): Promise<void> {
    // Without its configuration, this process cannot run the member.
    const config = await configOf(this.#plan).catch(() => null);
    if (config?.discovery.leave_on_stop !== true) return;
    const appointedAt = this.#takeOverBy - takeoverWithinMs;
    const deadline = Math.min(this.#takeOverBy, performance.now() + timeoutMs);
    while (this.#node === undefined && Math.max(performance.now(), this.#contendFrom) < deadline) {
      // The previous process closes its socket at once, so one that is served later is a third process's.
      if (performance.now() > appointedAt + headStartMs && (await isServed(this.#plan.dir))) return;
      this.contend();
      await sleep(20);
    }
    if (this.#node === undefined) {
      this.#warn('this process has not taken the member over in time, so the member may not leave the cluster');
    }
  }

  /**
   * Waits for a start that is in progress. A start that is blocked on the disk cannot be interrupted, so after
   * `maxStalledSeconds` the application's thread is told to stop waiting for this thread.
   */
  async #startEnded(): Promise<void> {
    const timer = setTimeout(() => {
      const what = `the member was asked to stop, and is still starting after ${maxStalledSeconds} s`;
      const error = new TimeoutError(`${what}. Check for a stalled disk, and terminate the process`);
      this.#tell({ type: 'hung', error: sendable(error) });
    }, 1_000 * maxStalledSeconds);
    await this.#contending;
    clearTimeout(timer);
  }

  async #run(): Promise<void> {
    const plan = this.#plan;
    const { signal } = this.#stopping;
    const started = await contend({
      dir: plan.dir,
      signal,
      isTakeover: this.#isTakeover,
      start: () => this.#start(),
      storage: async () => this.#parts.storage ?? (await storageOf(plan)).storage,
      report: (why) => this.#warn(why),
    });
    if (started === null) return this.#tell({ type: 'servedElsewhere' });
    const { node, profile, sharedCode } = started;
    this.#isSilent = profile.isSilent;
    this.#node = node;
    this.#takeOverBy = 0;
    forwardSpans(node, this.#data, this.#tell);
    // Leave room for base64, which makes a command a third larger.
    const maxFrameBytes = 2 * Math.max(node.config.raft.max_command_bytes, 1024 * 1024);
    const server = new LocalServer(node, plan, maxFrameBytes, profile, sharedCode, (hello, prepare) => {
      this.#yielding ??= this.#yield(hello, prepare).finally(() => {
        this.#yielding = undefined;
      });
      return this.#yielding;
    });
    this.#server = server;
    this.#tell({ type: 'serving' });
    void this.#watch(node, server);
    // A store in memory, or the application's own, may have no lock that could decide which process runs the member.
    if (node.config.storage.type !== 'memory' && this.#parts.storage === undefined) {
      await server.listen().catch((error: Error) => {
        this.#warn(`other processes cannot share the member in ${plan.dir}: ${error.message}`);
      });
    }
    await Promise.all([sharedCode.listening(), started.current(signal, withCommands)]);
    // Wait for the cluster to reach this code's state machine versions, except after a takeover. Then other processes
    // are waiting to be served, and any with old code would prevent the upgrade anyway.
    if (!this.#isTakeover) await started.deployed(signal);
    server.open();
  }

  /** Transfers the member to a process that serves more ports. This process then uses the member as a client. */
  async #yield({ pid, profile }: Hello, prepare: (signal: AbortSignal) => Promise<boolean>): Promise<void> {
    const node = this.#node;
    const server = this.#server;
    const successor = `${pid} ${profile?.fingerprint}`;
    if (server === undefined || this.#stopping.signal.aborted || this.#yieldedTo.has(successor)) return;
    // Keep the member if the application gave it instances. They could not be reused if this process had to take over
    // again.
    const { transport, discovery } = this.#parts;
    if (transport || discovery || allOf(this.#parts).some(({ made }) => isInstance(made))) return;
    // No timeout: the member serves meanwhile, and a slow process would otherwise join without its ports.
    if (!(await prepare(this.#stopping.signal)) || node?.state !== 'running') return;
    this.#yieldedTo.add(successor);
    this.#server = undefined;
    this.#tell({ type: 'yielded' });
    server.close(true);
    node.stayMember();
    // `#watch` reports a failure.
    await node.stop().catch(() => {});
    this.#contendFrom = performance.now() + headStartMs;
    this.#node = undefined;
  }

  async #start(): Promise<StartedMember & { readonly sharedCode: SharedCode }> {
    const logging = this.#logger === undefined ? { logTo: standardError } : { logger: this.#logger };
    let sharedCode!: SharedCode;
    const started = await startMember(this.#plan, { ...this.#parts, ...logging }, (node) => {
      sharedCode = new SharedCode(node, this.#isTakeover);
    });
    return { ...started, sharedCode };
  }

  /** Tells the host if the node ends without having been asked to. */
  async #watch(node: ConfiguredNode, server: LocalServer): Promise<void> {
    using _check = checkHost(node, this.#data);
    const outcome = await node.closed.then(
      (): ToHost => ({ type: 'stopped' }),
      (error: unknown): ToHost => ({ type: 'failed', error: sendable(error, messageWithCommands) }),
    );
    if ((this.#stopping.signal.aborted || this.#server !== server) && outcome.type === 'stopped') return;
    server.close(false);
    this.#tell(outcome);
  }

  #warn(message: string): void {
    try {
      if (this.#logger !== undefined) this.#logger.warn({}, message);
      else if (!this.#isSilent) standardError.write(`${message}\n`);
    } catch {
      // A closed or full pipe must not stop the member.
    }
  }
}
