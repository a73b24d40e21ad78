/**
 * The steps of deploy/Dockerfile as commands, without a Docker engine: builds a copy of the checkout with
 * deploy/build.sh, and runs the result as the services of the Compose file. Needs root, and the image's Node.js.
 *
 *   npm run verify -- image
 */
import { execFileSync } from 'node:child_process';
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runIsolated } from '../../processes/isolated.mjs';
import { createEnvironment } from '../../services/conda.mjs';
import { copyWorkingTree } from '../install/site.mjs';

/** @param {{ root: string }} context */
export async function run({ root }) {
  const folder = mkdtempSync(join(tmpdir(), 'raft-image-'));
  chmodSync(folder, 0o755);
  try {
    await createEnvironment(['nodejs=26'], join(folder, 'node'));
    copyWorkingTree(join(folder, 'src'));
    const env = { ...process.env, PATH: `${join(folder, 'node/bin')}:${process.env.PATH}` };
    execFileSync('deploy/build.sh', [join(folder, 'app')], { cwd: join(folder, 'src'), env, stdio: 'inherit' });
    // The result must not depend on the sources.
    rmSync(join(folder, 'src'), { recursive: true });
    const megabytes = Number.parseInt(execFileSync('du', ['-sm', join(folder, 'app')], { encoding: 'utf8' }), 10);
    const main = join(root, 'tooling/verify/image/main.mjs');
    return { ...(await runIsolated(main, [folder, join(folder, 'node/bin/node')])), megabytes };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
