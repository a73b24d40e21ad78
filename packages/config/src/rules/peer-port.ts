import { isLoopbackHost } from '@raft/base/helpers';
import type { ResolvedConfig } from '../schema/config.js';
import { isMasked } from '../values/secret.js';
import { type Rule, usesTls } from './rule.js';

const guide = 'docs/guides/security.md';
const makeSecret = 'Make a secret with "openssl rand -base64 32", and give the same one to all members';

const isLocal = ({ bind_addr, transport }: ResolvedConfig): boolean =>
  isLoopbackHost(bind_addr) || transport.type === 'memory';

export const secretRules: readonly Rule[] = [
  {
    key: 'security.previous_cluster_secrets',
    must: 'be left out unless there is a `security.cluster_secret`',
    holds: ({ security }) => security.cluster_secret !== undefined || security.previous_cluster_secrets.length === 0,
  },
];

/**
 * The transports enforce these too, but cannot name the keys. They apply only to a node that opens the configured port, so a
 * command that opens its store needs no secret.
 */
export const peerPortRules: readonly Rule[] = [
  {
    key: 'security.skip_verify',
    must: `be false, because other machines can reach \`bind_addr\`, and anyone on the way could read the data. Put the certificates' authority into \`security.ca_file\`: see ${guide}#certificates-for-nodes`,
    holds: (config) =>
      isLocal(config) || !usesTls(config) || !config.security.skip_verify || config.security.allow_unauthenticated,
  },
  {
    key: 'security.cluster_secret',
    must: `be set (in joinCluster, the option secret), or else \`security.enable_mtls\`, because other machines can reach \`bind_addr\`. ${makeSecret}. For a cluster that already runs without one, see ${guide}#add-a-secret`,
    holds: (config) => {
      const { cluster_secret, enable_mtls, allow_unauthenticated } = config.security;
      return isLocal(config) || cluster_secret !== undefined || enable_mtls || allow_unauthenticated;
    },
  },
  {
    key: 'security.cluster_secret',
    must: `have 16 characters or more, because other machines can reach \`bind_addr\`. ${makeSecret}. For a cluster that already runs with this one, see ${guide}#change-the-secret`,
    holds: (config) => {
      const secret = config.security.cluster_secret;
      return isLocal(config) || secret === undefined || isMasked(secret) || secret.reveal().length >= 16;
    },
  },
];
