import { MessageChannel, type MessagePort } from 'node:worker_threads';
import type { ConfiguredNode } from '@raft/config';
import { type LoggerLike, type StopOptions, silentLogger } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import type { DirectoryGuard } from '../directory/guard.js';
import { type Profile, profileOf } from '../directory/profile.js';
import { headStartMs, type OwnMember } from '../local/dial.js';
import type { Hello } from '../local/socket.js';
import { loadStateMachine } from '../member/state-machine.js';
import { untilCurrent } from '../member/until-current.js';
import { contend } from './contention.js';
import { checkHost } from './host-check.js';
import type { LocalServer } from './local-server.js';
import { hostLogger, standardError } from './logging.js';
import { type MemberPlan, sendable, type ThreadData, type ToHost } from './protocol.js';

/** A thread that only renews leases never loads these. */
async function load() {
  const [config, { sourcesOf }, { LocalServer }, { DirectoryGuard }] = await Promise.all([
    import('@raft/config'),
    import('../member/sources.js'),
    import('./local-server.js'),
    import('../directory/guard.js'),
  ]);
  return { ...config, sourcesOf, LocalServer, DirectoryGuard };
}

/** The member of this process, for the time that this process has the store. */
export class Member implements OwnMember {
  readonly #stopping = new AbortController();
  readonly #logger: LoggerLike | undefined;
  #contending: Promise<void> | undefined;
  #node: ConfiguredNode | undefined;
  #server: LocalServer | undefined;
  #yielding: Promise<void> | undefined;
  /** Each process is given the member once, so that two can never pass it back and forth. */
  readonly #yieldedTo = new Set<string>();
  #contendFrom = 0;
  #isTakeover = false;
  #isSilent = false;

  constructor(
    private readonly plan: MemberPlan,
    private readonly data: ThreadData,
    private readonly tell: (message: ToHost) => void,
  ) {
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

  async describe(): Promise<Profile> {
    const { loadConfig, sourcesOf } = await load();
    return profileOf(this.plan, (await loadConfig(await sourcesOf(this.plan))).config);
  }

  /** Loads all that a member needs, by creating one that is never started. */
  async prepare(): Promise<boolean> {
    this.#isTakeover = true;
    await (await this.#create(silentLogger)).stop();
    return true;
  }

  contend(): void {
    if (this.#node !== undefined || this.#stopping.signal.aborted || performance.now() < this.#contendFrom) return;
    this.#contending ??= this.#run()
      .catch((error: unknown) => {
        if (!this.#stopping.signal.aborted) this.tell({ type: 'failed', error: sendable(error) });
      })
      .finally(() => {
        this.#contending = undefined;
      });
  }

  async stop(options: StopOptions): Promise<void> {
    this.#stopping.abort();
    await this.#contending;
    await this.#yielding;
    const node = this.#node;
    if (node?.state === 'running' && options.graceful !== false) await this.#server?.findSuccessor();
    this.#server?.close(node?.state === 'running');
    await node?.stop(options);
  }

  async #run(): Promise<void> {
    const { plan } = this;
    const { signal } = this.#stopping;
    const { createStorage, sourcesOf, LocalServer } = await load();
    const started = await contend({
      dir: plan.dir,
      signal,
      isTakeover: this.#isTakeover,
      start: () => this.#start(),
      storage: async () => (await createStorage(await sourcesOf(plan))).storage,
      report: (why) => this.#warn(why),
    });
    if (started === null) return;
    const { node, guard } = started;
    this.#node = node;
    // Bytes take a third more in a frame.
    const maxFrameBytes = 2 * Math.max(node.config.raft.max_command_bytes, 1024 * 1024);
    const server = new LocalServer(node, plan, maxFrameBytes, guard.profile, (hello, prepare) => {
      this.#yielding ??= this.#yield(hello, prepare).finally(() => {
        this.#yielding = undefined;
      });
      return this.#yielding;
    });
    this.#server = server;
    this.tell({ type: 'serving' });
    void this.#watch(node, server);
    // A store in memory has no lock that could decide which process runs the member.
    if (node.config.storage.type !== 'memory') {
      await server.listen().catch((error: Error) => {
        this.#warn(`other processes cannot share the member in ${plan.dir}: ${error.message}`);
      });
    }
    await untilCurrent(node, (why) => this.#warn(why), signal);
    guard.record();
    server.open();
  }

  /** Passes the member to a process that serves more ports, and continues as one that shares it. */
  async #yield({ pid, profile }: Hello, prepare: () => Promise<boolean>): Promise<void> {
    const [node, server, successor] = [this.#node, this.#server, `${pid} ${profile?.fingerprint}`];
    if (server === undefined || this.#stopping.signal.aborted || this.#yieldedTo.has(successor)) return;
    if (!(await prepare()) || node?.state !== 'running') return;
    this.#yieldedTo.add(successor);
    this.#server = undefined;
    this.tell({ type: 'yielded' });
    server.close(true);
    // `#watch` reports a failure.
    await node.stop().catch(() => {});
    this.#contendFrom = performance.now() + headStartMs;
    this.#node = undefined;
  }

  async #start(): Promise<{ readonly node: ConfiguredNode; readonly guard: DirectoryGuard }> {
    const { DirectoryGuard } = await load();
    const node = await this.#create(this.#logger);
    this.#isSilent = node.config.observability.logging.level === 'silent';
    try {
      const guard = new DirectoryGuard(node, this.plan, (why) => this.#warn(why));
      await guard.start();
      return { node, guard };
    } catch (error) {
      await node.stop({ graceful: false });
      throw error;
    }
  }

  async #create(logger: LoggerLike | undefined): Promise<ConfiguredNode> {
    const { createNode, sourcesOf } = await load();
    const { stateMachine: url } = this.plan;
    const parts = url === undefined ? { stateMachine: new KvStateMachine() } : await loadStateMachine(url);
    const logging = logger === undefined ? { logTo: standardError } : { logger };
    return createNode<unknown>(await sourcesOf(this.plan), { ...parts, ...logging, checkFiles: 'error' });
  }

  /** Tells the host if the node ends without having been asked to. */
  async #watch(node: ConfiguredNode, server: LocalServer): Promise<void> {
    using _check = checkHost(node, this.data);
    const outcome = await node.closed.then(
      (): ToHost => ({ type: 'stopped' }),
      (error: unknown): ToHost => ({ type: 'failed', error: sendable(error) }),
    );
    if ((this.#stopping.signal.aborted || this.#server !== server) && outcome.type === 'stopped') return;
    server.close(false);
    this.tell(outcome);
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
