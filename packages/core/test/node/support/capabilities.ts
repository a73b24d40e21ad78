/** For parts that are tested alone: members of this release, without a message size limit. */
export const capabilities = {
  limit: { messageBytes: Number.POSITIVE_INFINITY, payloadBytes: Number.POSITIVE_INFINITY, member: 'a' },
  stated: { featureLevel: 2, levelInUse: 1 },
  suffices: () => true,
  learn: () => {},
};

/** A disk with room. */
export const disk = { admit: () => null };
