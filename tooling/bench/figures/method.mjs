/** What a run must be like for its figures to go into the manual, and how its release and machine are named there. */
import { availableParallelism, cpus, totalmem, type } from 'node:os';
import { versionIn } from '../../compat/checkout.mjs';
import { pinnedReleases } from '../../compat/releases.mjs';
import { argumentsOf, figuresOf } from './pages.mjs';

/** They do not change what is measured. */
const neutralOptions = ['suite', 'write', 'json'];

/**
 * Throws unless the suite would be measured as the manual says.
 * @param {string} suite
 * @param {Record<string, unknown>} given the options of the command line
 * @param {{ versions: { node: string }, env: NodeJS.ProcessEnv }} runtime
 */
export function checkMethod(suite, given, { versions, env }) {
  const { options } = figuresOf(suite);
  for (const [name, value] of Object.entries(given)) {
    if (neutralOptions.includes(name) || value === options[name]) continue;
    throw new Error(`The manual's figures are from "${argumentsOf(suite)}", which --write sets. Leave out --${name}.`);
  }
  if (env.NODE_OPTIONS) throw new Error("The manual's figures are with Node's default flags. Unset NODE_OPTIONS.");
  if (Number.parseInt(versions.node, 10) !== 26) {
    throw new Error(`The manual's figures are with Node 26. Use that version, not ${versions.node}.`);
  }
}

/** @param {string} root @returns {import('./pages.mjs').Origin} */
export function originOf(root) {
  const version = versionIn(root, 'core');
  const model = cpus()[0]?.model.replaceAll(/\((?:R|TM)\)/g, '') ?? 'an unknown processor';
  return {
    // A release is pinned by a later commit, so a checkout that has the pin is no longer that release.
    release: pinnedReleases().includes(version) ? `a build after ${version}` : version,
    processor: `${availableParallelism()} cores of ${model.replaceAll(/\s+/g, ' ').trim()}`,
    system: `${Math.round(totalmem() / 2 ** 30)} GiB, ${type()}, Node ${process.versions.node}`,
  };
}
