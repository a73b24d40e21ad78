import type { NodeDescription } from '@raft/base';
import { type Lane, release15 } from '@raft/base/helpers';
import { deflateFeature } from '../compression.js';
import type { Handshake, HandshakeReply, Limits } from '../handshake/handshake.js';
import { keyedFeature, supportedVersions } from '../handshake/handshake.js';
import { newNonce } from '../handshake/proof.js';
import type { HandshakeResult } from '../handshake/rules.js';
import type { Environment } from './environment.js';
import { isKeyed } from './keys.js';

const features: readonly string[] = [deflateFeature];

/** What a connection is for: a lane, or one type of message of that lane. */
export interface Purpose {
  readonly lane: Lane;
  /** Empty for the whole lane. */
  readonly channel: string;
}

/** The negotiated settings of one connection. */
export interface Agreement {
  /** The peer reads compressed messages. */
  readonly deflate: boolean;
  /** The largest message that both accept. */
  readonly maxMessageBytes: number;
  readonly nodeId: string;
  /** The peer's session. */
  readonly session: string;
  readonly description?: NodeDescription | undefined;
}

/** Builds this node's handshake. */
export function helloTo(targetId: string, purpose: Purpose, environment: Environment): Handshake {
  const { context, session } = environment;
  return {
    versions: supportedVersions,
    release: release15.number,
    features: [...features, ...environment.secrets.features],
    ...context.identity,
    ...environment.advertised(),
    ...purpose,
    targetId,
    session,
    limits: limitsOf(environment),
    nonce: nonceOf(environment),
  };
}

/** Builds this node's handshake reply. */
export function replyWith(handshakeResult: HandshakeResult, environment: Environment): HandshakeReply {
  const { context, session } = environment;
  return {
    version: handshakeResult.accepted ? handshakeResult.version : 0,
    release: release15.number,
    features: isKeyed(environment.settings) ? [...features, keyedFeature] : features,
    ...context.identity,
    session,
    limits: limitsOf(environment),
    nonce: nonceOf(environment),
    refusal: handshakeResult.accepted ? null : handshakeResult.refusal,
  };
}

export function agreementFrom(reply: HandshakeReply, environment: Environment): Agreement {
  const own = environment.settings.maxMessageBytes;
  const theirs = reply.limits.maxMessageBytes;
  return {
    deflate: reply.features.includes(deflateFeature),
    maxMessageBytes: theirs === 0 ? own : Math.min(own, theirs),
    nodeId: reply.nodeId,
    session: reply.session,
    description: reply.description,
  };
}

function nonceOf({ settings }: Environment): Uint8Array {
  return settings.clusterSecret === undefined ? new Uint8Array() : newNonce();
}

function limitsOf({ settings, context }: Environment): Limits {
  return { maxMessageBytes: settings.maxMessageBytes, maxCommandBytes: context.maxCommandBytes ?? 0 };
}
