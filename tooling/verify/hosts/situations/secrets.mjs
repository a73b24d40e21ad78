import { randomBytes } from 'node:crypto';
import { dataOf } from '../deployments.mjs';

/**
 * What one rolling restart gives every member but the `spared` one.
 * @typedef {{ name: string, isOld?: true, spared?: string, security: import('@raft/config').Config['security'] & object }} Roll
 */

const [first, second] = [randomBytes(32).toString('base64'), randomBytes(32).toString('base64')];

/** Starts a cluster as the first of `rolls` says, and then restarts it member by member for each other one. @param {Roll[]} rolls */
function rolling(...rolls) {
  return {
    needsLastRelease: rolls.some(({ isOld }) => isOld),
    /** @param {import('../site.mjs').Site} site */
    async run(site) {
      await site.addHosts();
      const peers = site.members.map((host) => `${host}=${host}:7000`);
      for (const [i, { name, isOld, spared, security }] of rolls.entries()) {
        const checkout = isOld ? site.plan.lastRelease : site.plan.checkout;
        // The leader goes first, so that each roll has leaders of both kinds.
        const { leader = '' } = i === 0 ? {} : await site.roles();
        const members = site.members.filter((id) => id !== spared);
        for (const id of members.toSorted((a, b) => Number(b === leader) - Number(a === leader))) {
          if (i > 0) {
            await site.applicationOn(id).attempt('stop', []);
            await site.kill(id);
            await site.resumes(`${id} is stopped`);
          }
          site.deployApplication(id, { id, peers, dir: dataOf(site, id), config: { security } }, checkout);
          if (i > 0) await site.resumes(`${id} returns: ${name}`);
        }
        await site.resumes(`${members.join(', ')}: ${name}`);
      }
    },
  };
}

/** The release or the secret changes, and a majority serves throughout. @type {Record<string, import('./index.mjs').Situation>} */
export const secrets = {
  'first-secret': rolling(
    { name: 'the last release, without a secret', isOld: true, security: { allow_unauthenticated: true } },
    { name: 'a secret and the exception', security: { cluster_secret: first, allow_unauthenticated: true } },
    { name: 'the secret alone', security: { cluster_secret: first } },
  ),
  'changed-secret': rolling(
    { name: 'the old secret', security: { cluster_secret: first } },
    { name: 'both secrets', security: { cluster_secret: second, previous_cluster_secrets: [first] } },
    { name: 'the new secret alone', security: { cluster_secret: second } },
  ),
  'secret-rollback': rolling(
    { name: 'the last release', isOld: true, security: { cluster_secret: first } },
    // Once all members are upgraded, a new version of the map closes the way back.
    { name: 'this build', spared: 'c', security: { cluster_secret: first } },
    { name: 'the last release again', isOld: true, spared: 'c', security: { cluster_secret: first } },
  ),
};
