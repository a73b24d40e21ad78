import type { Logger, MemoryNetwork, RaftNodeOptions } from '@raft/core';
import type { LoadedConfig } from '../load.js';
import { adminOf, adminUrlOf } from './admin.js';
import type { Companion } from './companion.js';
import { discoveryOf } from './discovery.js';
import { etcdApiOf } from './etcd-api.js';
import { mapOf } from './map.js';
import { identityNames, joiningNames, replayNames } from './option-names.js';
import type { Part } from './part.js';
import { renamed } from './renamed.js';
import { silentEvents } from './silent-events.js';
import { compactionOf, encrypted, storageOf } from './storage.js';
import { tlsOf } from './tls.js';
import { adjusting, transportOf } from './transport.js';
import { tuningOf } from './tuning.js';

/** The options that only code can supply. */
export type FromCode<C, R, Q, A> = Pick<
  RaftNodeOptions<C, R, Q, A>,
  'stateMachine' | 'codec' | 'resultCodec' | 'logger' | 'clock' | 'random'
> &
  Partial<Pick<RaftNodeOptions<C, R, Q, A>, Part>> & {
    /** With a `discovery` that is given here, the number of initial members. */
    readonly bootstrapExpect?: number;
    /** With `transport.type: memory`, the network that the nodes of this process share. Default: a new one. */
    readonly network?: MemoryNetwork;
  };

/**
 * Builds every configured part. Parts that need closing are added to `companions` at once, in case a later one fails.
 */
export async function nodeOptions<C, R, Q, A>(
  { config, files }: LoadedConfig,
  { network, ...given }: FromCode<C, R, Q, A> & { readonly logger: Logger },
  companions: Companion[],
): Promise<RaftNodeOptions<C, R, Q, A> & { readonly logger: Logger }> {
  const { logger } = given;
  companions.push(mapOf(config, given.stateMachine));
  const tls = await tlsOf(config, logger);
  if (tls !== null) companions.push(tls);
  const store = given.storage ?? (await storageOf(config, files, logger));
  const transport = given.transport ?? (await transportOf(config, { tls, network }));
  companions.push(...compactionOf(store, config), ...adjusting(transport, config), ...(await adminOf(config, logger)));
  companions.push(...(await etcdApiOf(config, given.stateMachine, logger)));
  const discovery = given.discovery ?? (await discoveryOf(config, given, companions));
  const adminUrl = adminUrlOf(config);
  return {
    ...given,
    ...tuningOf(config),
    ...renamed(config, identityNames),
    ...renamed(config.discovery, joiningNames),
    ...renamed(config.raft, replayNames),
    ...(adminUrl !== undefined && { adminUrl }),
    silentEvents: silentEvents(config),
    storage: await encrypted(store, config, logger),
    transport,
    ...(discovery !== null && { discovery }),
  };
}
