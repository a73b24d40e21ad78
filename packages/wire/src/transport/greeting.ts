import type { Lane } from '@raft/core';
import { deflateFeature } from '../compression.js';
import type { Handshake, HandshakeReply, Limits } from '../handshake/handshake.js';
import { supportedVersions } from '../handshake/handshake.js';
import { newNonce } from '../handshake/proof.js';
import type { Verdict } from '../handshake/rules.js';
import type { Environment } from './environment.js';

const features: readonly string[] = [deflateFeature];

/** What a connection is for: a lane, or one type of message of that lane. */
export interface Purpose {
  readonly lane: Lane;
  /** Empty for the whole lane. */
  readonly channel: string;
}

/** What two nodes have agreed on for one connection. */
export interface Agreement {
  /** The peer reads compressed messages. */
  readonly deflate: boolean;
  /** The largest message that both accept. */
  readonly maxMessageBytes: number;
  /** The peer's session. */
  readonly session: string;
}

/** What this node says when it dials. */
export function helloTo(targetId: string, purpose: Purpose, environment: Environment): Handshake {
  const { context, session } = environment;
  return {
    versions: supportedVersions,
    features,
    ...context.identity,
    ...environment.stated(),
    ...purpose,
    targetId,
    session,
    limits: limitsOf(environment),
    nonce: nonceOf(environment),
  };
}

/** What this node says when it was dialled. */
export function replyWith(verdict: Verdict, environment: Environment): HandshakeReply {
  const { context, session } = environment;
  return {
    version: verdict.accepted ? verdict.version : 0,
    features,
    ...context.identity,
    session,
    limits: limitsOf(environment),
    nonce: nonceOf(environment),
    refusal: verdict.accepted ? null : verdict.refusal,
  };
}

export function agreementFrom(reply: HandshakeReply, environment: Environment): Agreement {
  const own = environment.settings.maxMessageBytes;
  const theirs = reply.limits.maxMessageBytes;
  return {
    deflate: reply.features.includes(deflateFeature),
    maxMessageBytes: theirs === 0 ? own : Math.min(own, theirs),
    session: reply.session,
  };
}

function nonceOf({ settings }: Environment): Uint8Array {
  return settings.clusterSecret === undefined ? new Uint8Array() : newNonce();
}

function limitsOf({ settings, context }: Environment): Limits {
  return { maxMessageBytes: settings.maxMessageBytes, maxCommandBytes: context.maxCommandBytes ?? 0 };
}
