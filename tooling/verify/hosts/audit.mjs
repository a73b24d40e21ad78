import { until } from '../../processes/until.mjs';
import { limitMs } from './site.mjs';

/**
 * Throws unless every acknowledged write is in the map, every acknowledged job has run, and the lock has one holder, with a token
 * greater than all before.
 * @param {import('./site.mjs').Site} site
 */
export async function audit(site) {
  const { ledger } = site;
  const writes = ledger.writes.map(({ key }) => key);
  const jobs = [...ledger.pushed];
  if (writes.length === 0) throw new Error('no write was acknowledged');
  for (const [host, application] of site.applications) {
    const read = async () => (await application.attempt('written', [], limitMs)).value;
    const stored = new Set(await until(`${host} reads the map`, read, { timeoutMs: limitMs }));
    const lost = writes.filter((key) => !stored.has(key));
    if (lost.length > 0) throw new Error(`${host} lacks ${lost.length} acknowledged writes, such as ${lost[0]}`);
  }
  const haveRun = () => ledger.ran.size > 0 && jobs.every((key) => ledger.ran.has(key));
  await until('every acknowledged job has run', haveRun, { timeoutMs: limitMs });
  await until('the lock has one holder', () => ledger.holders.size === 1, { timeoutMs: limitMs });
  const { tokens } = ledger;
  if (tokens.some((token, i) => token <= (tokens[i - 1] ?? 0)))
    throw new Error(`the lock's tokens do not grow: ${tokens}`);
  return `nothing lost: ${writes.length} writes, ${jobs.length} jobs, ${tokens.length} lock tokens`;
}
