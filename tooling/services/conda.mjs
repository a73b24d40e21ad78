import { outputOf } from '../processes/command.mjs';

/**
 * Creates an environment with packages of conda-forge in `target`, which must not exist yet.
 * @param {readonly string[]} packages
 * @param {string} target
 */
export async function createEnvironment(packages, target) {
  const args = ['create', '--yes', '--quiet', '--prefix', target, '--override-channels', '--channel', 'conda-forge'];
  await outputOf('micromamba', [...args, ...packages]);
}
