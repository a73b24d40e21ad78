import type { Http2Session, IncomingHttpHeaders, ServerHttp2Stream } from 'node:http2';
import type { TLSSocket } from 'node:tls';
import { type Logger, Pacer, RaftError } from '@raft/core';
import { accessControl, type Role } from '@raft/security';
import { grpcContentType } from '@raft/wire/grpc';
import { Call } from './grpc/call.js';
import { GrpcError, Status } from './grpc/status.js';
import { currentOf } from './options.js';
import { etcdError, grpcErrorOf, unimplemented } from './protocol/errors.js';
import { clusterMethods } from './services/cluster.js';
import { kvMethods } from './services/kv.js';
import { leaseMethods } from './services/lease.js';
import type { Context, Method, UnaryMethod } from './services/method.js';
import { watchMethods } from './watch/stream.js';

/** etcd reads this much beyond its request limit, to be able to answer `request is too large`. */
const grpcOverheadBytes = 512 * 1024;
/** After this many seconds without a leader, calls that require one fail. An election is over sooner. */
const leaderlessSeconds = 3;

/** A unary call ends when its client has not gone on with it for this many seconds. */
const stalledSeconds = 30;
/** What a pending call needs, and how many times its keys and values are in memory: as bytes, as text and in its command. */
const callCost = { bytes: 3_072, copies: 2.5 };
/** As how many watchers a streaming call counts. */
const streamWeight = 4;

type Guard = (action: string, role: Role) => void;

/** Authorizes calls and hands them to their methods. */
export class Router {
  readonly #methods: ReadonlyMap<unknown, Method>;
  readonly #streams = new Set<Call>();
  readonly #unaryCalls = new Set<Call>();
  readonly #pacer = new Pacer();
  readonly #guardOf: (session: Http2Session) => Guard;
  #leaderless = 0;

  constructor(
    private readonly context: Context,
    private readonly logger: Logger,
  ) {
    const services = [kvMethods, watchMethods, leaseMethods, clusterMethods];
    const methods = services.flatMap((service) => Object.entries(service(context)));
    this.#methods = new Map(methods.map(([name, method]) => [`/etcdserverpb.${name}`, method]));
    const { tls, defaultRole } = context.settings;
    const authenticates = tls !== undefined && currentOf(tls).ca !== undefined;
    const access = accessControl({ logger, ...(defaultRole && { anonymousRole: defaultRole }) });
    this.#guardOf = ({ socket }) => {
      if (!authenticates) return () => {};
      const [certificate, address = ''] = [(socket as TLSSocket).getPeerCertificate(), socket.remoteAddress];
      return (action, role) => access.authorize({ action, role, address, certificate });
    };
  }

  serve(session: Http2Session): void {
    const guard = this.#guardOf(session);
    const account = this.context.budget.open(() => session.destroy());
    session.once('close', () => account.close());
    session.on('stream', (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => {
      const call = new Call(stream, headers, account, this.context.settings.maxRequestBytes + grpcOverheadBytes);
      try {
        if (headers['content-type']?.startsWith(grpcContentType)) this.#route(call, guard);
        else stream.respond({ ':status': 415 }, { endStream: true });
      } catch (error) {
        this.#fail(call, error);
      }
    });
  }

  /** Call it every second. A client that asks for a leader moves its streams away from a member that is cut off. */
  check(): void {
    const { state } = this.context.backend.node;
    if (state !== 'running' && state !== 'created' && state !== 'starting') this.endStreams();
    for (const call of this.#unaryCalls) call.checkProgress(stalledSeconds);
    this.#leaderless = this.context.backend.node.leader === null ? this.#leaderless + 1 : 0;
    for (const call of this.#streams) if (this.#lacksLeader(call)) call.finish(etcdError('noLeader'));
  }

  endStreams(): void {
    for (const call of this.#streams) call.finish(etcdError('stopped'));
  }

  #lacksLeader({ headers }: Call): boolean {
    const isLeaderless = this.#leaderless >= leaderlessSeconds && this.context.backend.node.leader === null;
    return isLeaderless && headers.hasleader === 'true';
  }

  #route(call: Call, guard: Guard): void {
    const path = call.headers[':path'] ?? '';
    const method = this.#methods.get(path);
    if (method === undefined) throw unimplemented(path);
    guard(path, method.role);
    if (this.#lacksLeader(call)) throw etcdError('noLeader');
    if ('unary' in method) {
      this.#unaryCalls.add(call);
      call.onClose(() => this.#unaryCalls.delete(call));
      call.onRequest((request) => void this.#answer(call, method, request, (role) => guard(path, role)));
      return;
    }
    const { watchers, settings } = this.context;
    if (watchers.open + streamWeight > settings.maxWatchers) throw etcdError('tooManyRequests');
    watchers.open += streamWeight;
    this.#streams.add(call);
    call.onClose(() => {
      watchers.open -= streamWeight;
      this.#streams.delete(call);
    });
    method.stream(call).then(
      () => call.finish(),
      (error: unknown) => this.#fail(call, error),
    );
  }

  /** The request counts until its method has ended, even if the client has cancelled the call before. */
  async #answer(call: Call, method: UnaryMethod, request: Buffer, authorize: (role: Role) => void): Promise<void> {
    const { account } = call;
    const info = { bytes: request.length, gate: account, authorize, isOverdrawn: () => account.isOverdrawn };
    let counted = 0;
    try {
      const bytes = callCost.bytes + Math.ceil(callCost.copies * request.length) + (method.overheadOf?.(request) ?? 0);
      if (!account.receive(bytes)) throw etcdError('tooManyRequests');
      counted = bytes;
      call.finish(
        await (method.isPaced ? this.#pacer.start(() => method.unary(request, info)) : method.unary(request, info)),
      );
    } catch (error) {
      this.#fail(call, error);
    } finally {
      account.answered(counted);
    }
  }

  #fail(call: Call, error: unknown): void {
    if (!call.isOpen) return;
    const answer = grpcErrorOf(error);
    const isUnexpected = answer.status === Status.unknown && !(error instanceof GrpcError);
    // etcd's text for a large command does not name the node's limit.
    if (isUnexpected || (error instanceof RaftError && error.code === 'RAFT_COMMAND_TOO_LARGE')) {
      this.logger.warn({ err: error, method: call.headers[':path'] }, "a request of etcd's protocol failed");
    }
    call.finish(answer);
  }
}
