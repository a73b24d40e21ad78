import type { NodeDescription } from '@raft/base';
import type { Lane } from '@raft/base/helpers';
import { raft } from '../../generated/raft.js';
import { WireEnum } from '../enums.js';
import { wireLimits } from '../limits.js';
import { malformed } from '../malformed.js';
import { WireReader } from '../reader.js';
import { requireCount, requireInteger, requireNodeId, requireText } from '../rules.js';
import type { Handshake, HandshakeReply, Limits, Refusal, RefusalReason } from './handshake.js';

const lanes = new WireEnum<Lane>({
  control: raft.v1.Lane.LANE_CONTROL,
  log: raft.v1.Lane.LANE_LOG,
  snapshot: raft.v1.Lane.LANE_SNAPSHOT,
});

const reasons = new WireEnum<RefusalReason>({
  other: raft.v1.RefusalReason.REFUSAL_REASON_UNSPECIFIED,
  version: raft.v1.RefusalReason.REFUSAL_REASON_VERSION,
  cluster: raft.v1.RefusalReason.REFUSAL_REASON_CLUSTER,
  target: raft.v1.RefusalReason.REFUSAL_REASON_TARGET,
  identity: raft.v1.RefusalReason.REFUSAL_REASON_IDENTITY,
  limit: raft.v1.RefusalReason.REFUSAL_REASON_LIMIT,
  authentication: raft.v1.RefusalReason.REFUSAL_REASON_AUTHENTICATION,
});

/** Encodes a `Handshake` of raft.proto. */
export function encodeHandshake({ versions, lane, features, ...rest }: Handshake): Uint8Array {
  const { min: minVersion, max: maxVersion } = versions;
  const wire = { ...rest, minVersion, maxVersion, features: [...features], lane: lanes.toWire(lane) };
  return raft.v1.Handshake.encode(wire).finish();
}

/** Decodes a `Handshake`. Throws only `RAFT_CONNECTION_FAILED`, if it is malformed. */
export function decodeHandshake(bytes: Uint8Array): Handshake {
  try {
    requireCount(bytes.length, 'it', wireLimits.handshakeBytes);
    const wire = raft.v1.Handshake.decode(new WireReader(bytes));
    const { minVersion, maxVersion, features, clusterId, nodeId, targetId, incarnation, session } = wire;
    checkIdentity(wire);
    requireNodeId(targetId, 'target id');
    requireText(wire.address, 'address', wireLimits.addressLength);
    requireInteger(wire.port, 'port', 65_535);
    requireText(wire.channel, 'channel', wireLimits.channelLength);
    return {
      versions: { min: minVersion, max: maxVersion },
      ...(wire.release !== 0 && { release: wire.release }),
      features,
      clusterId,
      nodeId,
      targetId,
      incarnation,
      session,
      address: wire.address,
      port: wire.port,
      lane: lanes.fromWire(wire.lane, 'lane'),
      channel: wire.channel,
      limits: limitsFromWire(wire.limits),
      nonce: wire.nonce,
    };
  } catch (error) {
    throw malformed('a handshake', error);
  }
}

/** Encodes a `HandshakeReply` of raft.proto. */
export function encodeHandshakeReply({ features, refusal, ...rest }: HandshakeReply): Uint8Array {
  const wireRefusal = refusal && { reason: reasons.toWire(refusal.reason), message: refusal.message };
  return raft.v1.HandshakeReply.encode({ ...rest, features: [...features], refusal: wireRefusal }).finish();
}

/** Decodes a `HandshakeReply`. Throws only `RAFT_CONNECTION_FAILED`, if it is malformed. */
export function decodeHandshakeReply(bytes: Uint8Array): HandshakeReply {
  try {
    requireCount(bytes.length, 'it', wireLimits.handshakeBytes);
    const wire = raft.v1.HandshakeReply.decode(new WireReader(bytes));
    const { version, features, clusterId, nodeId, incarnation, session, nonce } = wire;
    checkIdentity(wire);
    return {
      version,
      ...(wire.release !== 0 && { release: wire.release }),
      features,
      clusterId,
      nodeId,
      incarnation,
      session,
      limits: limitsFromWire(wire.limits),
      nonce,
      refusal: refusalFromWire(wire.refusal),
      ...(wire.description && { description: descriptionFromWire(wire.description) }),
    };
  } catch (error) {
    throw malformed('a handshake reply', error);
  }
}

type Identity = Pick<Handshake, 'features' | 'clusterId' | 'nodeId' | 'incarnation' | 'session'>;

function checkIdentity({ features, clusterId, nodeId, incarnation, session }: Identity): void {
  requireCount(features.length, 'features', wireLimits.features);
  for (const feature of features) requireText(feature, 'feature', wireLimits.featureLength);
  if (clusterId === '') throw new Error('cluster id is empty');
  requireText(clusterId, 'cluster id', wireLimits.nameLength);
  requireNodeId(nodeId, 'node id');
  requireText(incarnation, 'incarnation', wireLimits.nameLength);
  requireText(session, 'session', wireLimits.nameLength);
}

function descriptionFromWire(wire: raft.v1.NodeDescription.$Properties): NodeDescription {
  const description = {
    address: wire.address ?? '',
    port: wire.port ?? 0,
    origin: wire.origin ?? '',
    zone: wire.zone ?? '',
  };
  requireText(description.address, 'address', wireLimits.addressLength);
  requireInteger(description.port, 'port', 65_535);
  requireText(description.origin, 'origin', wireLimits.nameLength);
  requireText(description.zone, 'zone', wireLimits.nodeIdLength);
  return description;
}

function limitsFromWire(wire: raft.v1.Limits.$Properties | null | undefined): Limits {
  return { maxMessageBytes: wire?.maxMessageBytes ?? 0, maxCommandBytes: wire?.maxCommandBytes ?? 0 };
}

/** An unknown reason from a newer node is still a rejection. */
function refusalFromWire(wire: raft.v1.Refusal.$Properties | null | undefined): Refusal | null {
  if (!wire) return null;
  return { reason: reasons.find(wire.reason) ?? 'other', message: wire.message ?? '' };
}
