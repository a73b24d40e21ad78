import { runCaptured } from '../processes/command.mjs';

/**
 * Creates an environment with packages of conda-forge in `target`, which must not exist yet.
 * @param {readonly string[]} packages
 * @param {string} target
 */
export async function createEnvironment(packages, target) {
  const args = ['create', '--yes', '--quiet', '--prefix', target, '--override-channels', '--channel', 'conda-forge'];
  const { code, output } = await runCaptured({ file: 'micromamba', args: [...args, ...packages] }).catch((error) => {
    throw new Error(`${packages.join(', ')} need micromamba on the PATH: ${error}`);
  });
  if (code !== 0) throw new Error(`micromamba exited with code ${code}: ${output.trim().slice(-2_000)}`);
}
