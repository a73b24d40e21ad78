import type {
  Configuration,
  FormationProposal,
  ForwardedCommand,
  Member,
  MessageType,
  SnapshotMetadata,
} from '@raft/core';
import type { raft } from '../../generated/raft.js';
import { appendRequest, appendResponse } from './append.js';
import { callRequest, callResponse } from './calls.js';
import type { MessageCodec, MessageOf } from './codec.js';
import { timeoutNowRequest, voteRequest, voteResponse } from './elections.js';
import { formation } from './formation.js';
import { heartbeatRequest, heartbeatResponse } from './heartbeats.js';
import { proposeRequest, proposeResponse } from './proposals.js';
import { readIndexRequest, readIndexResponse } from './reads.js';
import { snapshotRequest, snapshotResponse } from './snapshots.js';

type Codecs = { readonly [T in MessageType]: MessageCodec<MessageOf<T>> };

/** Every message of the protocol. */
export const codecs: Codecs = Object.freeze({
  voteRequest,
  voteResponse,
  appendRequest,
  appendResponse,
  heartbeatRequest,
  heartbeatResponse,
  snapshotRequest,
  snapshotResponse,
  timeoutNowRequest,
  readIndexRequest,
  readIndexResponse,
  proposeRequest,
  proposeResponse,
  callRequest,
  callResponse,
  formation,
});

type Lacking<Ours, Wire> = Exclude<keyof Ours, keyof NonNullable<Wire> | 'type'>;
type None<Fields extends never> = Fields;

/** Does not compile if raft.proto lacks a field of a message. A test checks that the codecs carry all fields of raft.proto. */
type _FieldsThatAreNotSent = None<
  | { [T in MessageType]: Lacking<MessageOf<T>, raft.v1.Envelope.$Properties[T]> }[MessageType]
  | Lacking<Configuration, raft.v1.Configuration.$Properties>
  | Lacking<FormationProposal, raft.v1.FormationProposal.$Properties>
  | Lacking<ForwardedCommand, raft.v1.ForwardedCommand.$Properties>
  | Lacking<Member, raft.v1.Member.$Properties>
  | Lacking<SnapshotMetadata, raft.v1.SnapshotMetadata.$Properties>
>;
