import { randomBytes } from 'node:crypto';
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { dataOf } from '../deployments.mjs';
import { ipv4, ipv6 } from '../network.mjs';
import { replica } from '../site.mjs';

/** @typedef {import('../site.mjs').Site} Site */
/** @typedef {(site: Site, id: string) => Promise<import('@raft/config').Config['security'] & object>} Protection */

const secret = randomBytes(32).toString('base64');
const ids = ['a', 'b', 'c', 'd', 'e'];

/** @type {Protection} */
const withSecret = async () => ({ cluster_secret: secret });

/** @type {Protection} */
async function withCertificates(site, id) {
  const certs = join(site.network.folderOf(replica), 'certs');
  if (id === ids[0]) await site.raft(replica, ['certs', 'init', '--dir', certs]).succeeds();
  await site.raft(replica, ['certs', 'issue', id, '--dir', certs]).succeeds();
  const [cert_file, key_file, ca_file] = [`${id}.crt`, `${id}.key`, 'ca.crt'].map((name) => join(certs, name));
  return { enable_mtls: true, cert_file, key_file, ca_file };
}

/** @param {import('../network.mjs').Family} family @param {Protection} protection @returns {import('./index.mjs').Situation} */
function growing(family, protection) {
  return {
    family,
    async run(site) {
      await site.addHosts(ids);
      /** @param {string} id */
      const placeOf = (id) =>
        family === 'ipv6' ? `[${ipv6(site.network.numberOf(id))}]:7000` : `${ipv4(site.network.numberOf(id))}:7000`;
      /** @param {string} id @param {string[]} args */
      const raft = (id, ...args) => site.raft(id, ['--dir', dataOf(site, id), ...args]).succeeds();
      const securities = new Map();
      for (const id of ids) securities.set(id, await protection(site, id));
      /** Starts a member with `through` in its join list, or else as a new cluster of one. @param {string} id @param {string[]} through */
      const deploy = (id, ...through) => {
        const address = placeOf(id);
        const place = through.length === 0 ? { peers: `${id}=${address}` } : { address, join: through.map(placeOf) };
        const config = { security: securities.get(id), autopilot: { stabilization_time: '1s' } };
        site.deployApplication(id, { id, ...place, dir: dataOf(site, id), config });
      };
      /** @param {string} event */
      const allVote = async (event) => {
        await site.resumes(event);
        await raft('b', 'wait');
        const { voters } = await site.applicationOn('b').call('configuration');
        if (voters.length !== site.writers.length) throw new Error(`${event}: the voters are ${voters}`);
      };

      deploy('a');
      await site.resumes('the first member starts');
      await site.kill('a');
      for (const id of ['a', 'b', 'c']) deploy(id, 'a', 'b', 'c');
      await allVote('two members join it');
      deploy('d', 'b');
      deploy('e', 'c', 'd');
      await allVote('two more join through followers');

      site.network.disconnect('a');
      await site.kill('a');
      renameSync(dataOf(site, 'a'), `${dataOf(site, 'a')}-lost`);
      await site.resumes("the first member's machine is lost");
      await raft('b', 'member', 'remove', 'a', '--yes');
      site.network.setNumber('a', 31);
      site.network.connect('a');
      deploy('a', 'c');
      await allVote('a new machine joins under its id');

      await restoreAll(site, raft);
      for (const id of ids) deploy(id, 'c');
      await allVote('all are restored, one of them alone');
      await site.roles();
    },
  };
}

/** The writes after the backup are lost by design, so the ledger forgets them. @param {Site} site @param {(id: string, ...args: string[]) => Promise<string>} raft */
async function restoreAll(site, raft) {
  const { ledger } = site;
  const kept = { writes: [...ledger.writes], pushed: new Set(ledger.pushed) };
  const backup = join(site.network.folderOf('b'), 'cluster.backup');
  await raft('b', 'backup', backup);
  await Promise.all(ids.map((id) => site.kill(id)));
  Object.assign(ledger, kept);
  for (const id of ids) {
    renameSync(dataOf(site, id), `${dataOf(site, id)}-before`);
    await raft(id, 'restore', backup, '--id', id, '--yes', ...(id === 'c' ? ['--alone'] : []));
  }
}

/** A cluster of one grows to five under writes, replaces a machine, and is restored. @type {Record<string, import('./index.mjs').Situation>} */
export const growth = {
  'join-secret': growing('ipv4', withSecret),
  'join-tls': growing('ipv4', withCertificates),
  'join-secret-ipv6': growing('ipv6', withSecret),
  'join-tls-ipv6': growing('ipv6', withCertificates),
};
