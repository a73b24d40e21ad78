import { type handleUnaryCall, type ServerUnaryCall, type sendUnaryData, status } from '@grpc/grpc-js';
import { type Message, RaftError, type TransportContext } from '@raft/core';
import {
  checkHandshake,
  decodeHandshake,
  decodeMessage,
  encodeMessage,
  type Handshake,
  refusalError,
} from '@raft/wire';
import type { TransportSettings } from '@raft/wire/transport';
import protobuf from 'protobufjs/minimal.js';

type UnaryCall = ServerUnaryCall<Buffer, Buffer>;
type Answer = sendUnaryData<Buffer>;

/** Where a call comes from, as far as its connection tells. */
export interface Caller {
  vouchesFor(nodeId: string): boolean;
  /** It has said who it is. */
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

/** Somebody who waits for a message of `type` to the node `nodeId`. */
interface Question {
  readonly nodeId: string;
  readonly type: Message['type'];
  settle(answer: Message): void;
  /** There will be no answer. */
  giveUp(code: status, details: string): void;
}

/**
 * Nodes hear somebody new from the second message on (docs/internals/identity.md). This is a first one: an answer out of term 0 means
 * nothing to anybody.
 */
const introduction: Message = { type: 'heartbeatResponse', term: 0, round: 0, stickinessMs: 0 };

/** `lane = LANE_CONTROL`: what stands last counts, and a call is in no lane that its caller could name. */
const anyLane = Buffer.from([11 << 3, 1]);

/**
 * Single questions of clients that do not open a stream. Consensus knows no calls: it is told the message, and what it then
 * sends to the caller's node is the answer, if it is of the right type. Answers are given in the order of the questions.
 */
export class UnaryCalls {
  private readonly waiting = new Set<Question>();

  constructor(private readonly settings: TransportSettings) {}

  /** Takes a message that somebody waits for; false when nobody does. */
  answer(to: string, message: Message): boolean {
    if (this.waiting.size === 0) return false;
    for (const question of this.waiting) {
      if (question.nodeId !== to || question.type !== message.type) continue;
      question.settle(message);
      return true;
    }
    return false;
  }

  /** Nothing is answered any more: whoever waits is told to ask another node. */
  close(): void {
    for (const question of this.waiting) question.giveUp(status.UNAVAILABLE, 'this node stops');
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
      this.waiting.delete(question);
    };
    const question: Question = {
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
    const late = `this node had no answer within ${timeoutMs} ms`;
    const timer = context.clock.setTimer(() => question.giveUp(status.DEADLINE_EXCEEDED, late), timeoutMs);
    call.on('cancelled', end);
    this.waiting.add(question);
    const sender = { id: hello.nodeId, incarnation: hello.incarnation };
    context.onMessage(sender, introduction);
    context.onMessage(sender, message);
  }

  private authenticate(hello: Handshake, caller: Caller, { identity }: TransportContext): void {
    const verdict = checkHandshake(hello, identity);
    if (!verdict.accepted) throw refusalError(verdict.refusal);
    const { clusterSecret, tls } = this.settings;
    const isProved = tls !== undefined && tls.mutual !== false && !tls.skipVerify;
    if (clusterSecret !== undefined && !isProved) {
      throw new RaftError('RAFT_UNAUTHENTICATED', 'a single call cannot prove the cluster secret: use Connect');
    }
    if (!caller.vouchesFor(hello.nodeId)) {
      throw new RaftError(
        'RAFT_UNAUTHENTICATED',
        `the caller's certificate is not the one of a node named ${hello.nodeId}`,
      );
    }
  }
}

function statusOf(error: unknown): status {
  if (!(error instanceof RaftError) || error.code === 'RAFT_CONNECTION_FAILED') return status.INVALID_ARGUMENT;
  return error.code === 'RAFT_UNAUTHENTICATED' ? status.UNAUTHENTICATED : status.FAILED_PRECONDITION;
}

/** Takes a call apart: who calls, and the request, which becomes the message that a stream would have carried. */
function readCall(bytes: Buffer, field: number): { readonly hello: Handshake; readonly message: Message } {
  const parts = new Map<number, Uint8Array>();
  const reader = protobuf.Reader.create(bytes);
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    if ((tag & 7) === 2) parts.set(tag >>> 3, reader.bytes());
    else reader.skipType(tag & 7);
  }
  const [caller, request] = [parts.get(1), parts.get(2)];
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

/** What is in the envelope of `message`. */
function bodyOf(message: Message): Buffer {
  const reader = protobuf.Reader.create(encodeMessage(message));
  reader.uint32();
  return reader.bytes() as Buffer;
}
