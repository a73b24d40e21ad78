import { addresses } from './addresses.mjs';
import { diagnosis } from './diagnosis.mjs';
import { failovers } from './failovers.mjs';
import { growth } from './growth.mjs';
import { links } from './links.mjs';
import { lookUps } from './look-ups.mjs';
import { secrets } from './secrets.mjs';

/**
 * What happens to a cluster. Each situation gets new hosts, throws if the cluster does not come through, and is audited afterwards.
 * @typedef {object} Situation
 * @property {import('../network.mjs').Family} [family]  Of the hosts' addresses. Default: IPv4.
 * @property {boolean} [needsLastRelease]  Some hosts run the last pinned release.
 * @property {(site: import('../site.mjs').Site) => Promise<void>} run
 */

/** @type {Record<string, Situation>} */
export const situations = { ...lookUps, ...addresses, ...links, ...failovers, ...diagnosis, ...secrets, ...growth };
