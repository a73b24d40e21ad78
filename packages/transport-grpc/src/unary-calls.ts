import { type handleUnaryCall, type ServerUnaryCall, type sendUnaryData, status } from '@grpc/grpc-js';
import { type Message, RaftError, type TransportContext } from '@raft/core';
import { decodeMessage, encodeMessage } from '@raft/wire';
import type { TransportSettings } from '@raft/wire/transport';
import { checkHandshake, decodeHandshake, type Handshake, refusalError, verifiesDiallers } from '@raft/wire/transport';
import protobuf from 'protobufjs/minimal.js';

type UnaryCall = ServerUnaryCall<Buffer, Buffer>;
type Answer = sendUnaryData<Buffer>;

/** The caller, as identified by its connection. */
export interface Caller {
  vouchesFor(nodeId: string): boolean;
  /** Marks the connection as identified. */
  admit(): void;
}

/** A request of raft.proto: its field in an envelope, and the type of the message that answers it. */
interface Method {
  readonly field: number;
  readonly answer: Message['type'];
}

const methods = {
  requestVote: { field: 1, answer: 'voteResponse' },
  appendEntries: { field: 3, answer: 'appendResponse' },
  installSnapshot: { field: 7, answer: 'snapshotResponse' },
} as const satisfies Record<string, Method>;

/** A pending call that waits for a message of `type` to node `nodeId`. */
interface PendingCall {
  readonly nodeId: string;
  readonly type: Message['type'];
  settle(answer: Message): void;
  /** Fails the call. */
  giveUp(code: status, details: string): void;
}

/**
 * A node accepts a new peer's messages only from the second one on (docs/internals/identity.md). This is a harmless
 * first message: a response with term 0 is ignored.
 */
const introduction: Message = { type: 'heartbeatResponse', term: 0, round: 0, stickinessMs: 0 };

/**
 * `lane = LANE_CONTROL`. Appended to the caller's handshake, since the last value of a field wins and unary calls have
 * no lane.
 */
const anyLane = Buffer.from([11 << 3, 1]);

/**
 * Serves unary calls. The consensus layer has only one-way messages: the request is delivered to it, and its next
 * message of the right type to the caller's node becomes the response. Responses are matched to requests in order.
 */
export class UnaryCalls {
  private readonly waiting = new Set<PendingCall>();

  constructor(private readonly settings: TransportSettings) {}

  /** Completes a pending call with the message. Returns false if no call waits for it. */
  answer(to: string, message: Message): boolean {
    if (this.waiting.size === 0) return false;
    for (const pending of this.waiting) {
      if (pending.nodeId !== to || pending.type !== message.type) continue;
      pending.settle(message);
      return true;
    }
    return false;
  }

  /** Fails all pending calls, so that their clients try another node. */
  close(): void {
    for (const pending of this.waiting) pending.giveUp(status.UNAVAILABLE, 'this node is stopping');
  }

  /** The implementations of the service's unary methods. */
  handlers(context: TransportContext, callerOf: (call: UnaryCall) => Caller) {
    const handle =
      (method: Method): handleUnaryCall<Buffer, Buffer> =>
      (call, respond) => {
        try {
          this.ask(method, call, callerOf(call), context, respond);
        } catch (error) {
          respond({ code: statusOf(error), details: (error as Error).message });
        }
      };
    return {
      requestVote: handle(methods.requestVote),
      appendEntries: handle(methods.appendEntries),
      installSnapshot: handle(methods.installSnapshot),
    };
  }

  private ask(method: Method, call: UnaryCall, caller: Caller, context: TransportContext, respond: Answer): void {
    const { hello, message } = readCall(call.request, method.field);
    this.authenticate(hello, caller, context);
    caller.admit();
    const { timeoutMs } = this.settings;
    const end = (): void => {
      timer.cancel();
      this.waiting.delete(pending);
    };
    const pending: PendingCall = {
      nodeId: hello.nodeId,
      type: method.answer,
      settle: (answer) => {
        end();
        respond(null, bodyOf(answer));
      },
      giveUp: (code, details) => {
        end();
        respond({ code, details });
      },
    };
    const late = `this node did not respond within ${timeoutMs} ms`;
    const timer = context.clock.setTimer(() => pending.giveUp(status.DEADLINE_EXCEEDED, late), timeoutMs);
    call.on('cancelled', end);
    this.waiting.add(pending);
    const sender = { id: hello.nodeId, incarnation: hello.incarnation };
    context.onMessage(sender, introduction);
    context.onMessage(sender, message);
  }

  private authenticate(hello: Handshake, caller: Caller, { identity }: TransportContext): void {
    const handshakeResult = checkHandshake(hello, identity);
    if (!handshakeResult.accepted) throw refusalError(handshakeResult.refusal);
    const { clusterSecret, tls } = this.settings;
    if (clusterSecret !== undefined && !verifiesDiallers(tls)) {
      throw new RaftError('RAFT_UNAUTHENTICATED', 'a unary call cannot prove the cluster secret: use Connect');
    }
    if (!caller.vouchesFor(hello.nodeId)) {
      throw new RaftError('RAFT_UNAUTHENTICATED', `the caller's certificate is not valid for node ${hello.nodeId}`);
    }
  }
}

function statusOf(error: unknown): status {
  if (!(error instanceof RaftError) || error.code === 'RAFT_CONNECTION_FAILED') return status.INVALID_ARGUMENT;
  return error.code === 'RAFT_UNAUTHENTICATED' ? status.UNAUTHENTICATED : status.FAILED_PRECONDITION;
}

/** Splits a call into the caller's handshake and the request, as the message that a stream would carry. */
function readCall(bytes: Buffer, field: number): { readonly hello: Handshake; readonly message: Message } {
  const parts = new Map<number, Uint8Array>();
  const reader = protobuf.Reader.create(bytes);
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    if ((tag & 7) === 2) parts.set(tag >>> 3, reader.bytes());
    else reader.skipType(tag & 7);
  }
  const caller = parts.get(1);
  const request = parts.get(2);
  if (caller === undefined || request === undefined) {
    throw new RaftError('RAFT_CONNECTION_FAILED', 'a call needs the fields caller and request');
  }
  const envelope = protobuf.Writer.create()
    .uint32((field << 3) | 2)
    .bytes(request)
    .finish();
  const message = decodeMessage(envelope);
  if (message === undefined) throw RaftError.internal(`field ${field} of an envelope is unknown`);
  return { hello: decodeHandshake(Buffer.concat([caller, anyLane])), message };
}

/** The encoded body of `message`, without its envelope. */
function bodyOf(message: Message): Buffer {
  const reader = protobuf.Reader.create(encodeMessage(message));
  reader.uint32();
  return reader.bytes() as Buffer;
}
