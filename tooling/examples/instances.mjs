import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '../processes/ports.mjs';
import { Program } from '../processes/program.mjs';

const ids = ['a', 'b', 'c'];

/**
 * Runs three instances of an example's `service.mjs` until Ctrl-C, and then removes their data.
 * @param {string} example its folder in `examples/`
 * @param {(started: { urls: string[], killA: string, folder: string }) => string} describe what to try
 */
export async function runInstances(example, describe) {
  const ports = await freePorts(6);
  const peers = ids.map((id, i) => `${id}=127.0.0.1:${ports[3 + i]}`).join(',');
  const folder = mkdtempSync(join(tmpdir(), 'raft-example-'));
  const service = join(import.meta.dirname, '../../examples', example, 'service.mjs');

  const instances = ids.map((id, i) => {
    const instance = new Program(process.execPath, [service, id, peers, String(ports[i]), join(folder, id)], {
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    });
    instance.child.stdout?.pipe(process.stdout, { end: false });
    instance.child.stderr?.pipe(process.stderr, { end: false });
    return instance;
  });
  let isServing = false;
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGBREAK']) {
    process.on(signal, () => {
      for (const { child } of instances) {
        // On Windows, any signal would kill the instance. The callback ignores an instance that has ended already.
        if (isServing) child.send('shutdown', () => {});
        else child.kill();
      }
    });
  }

  try {
    await Promise.all(instances.map((instance) => instance.prints(/serves/, 180_000)));
    isServing = true;
    const urls = ids.map((_, i) => `http://127.0.0.1:${ports[i]}`);
    const killA = `${process.platform === 'win32' ? 'taskkill /f /pid' : 'kill -9'} ${instances[0]?.child.pid}`;
    console.log(describe({ urls, killA, folder }));
    await Promise.all(instances.map(({ exited }) => exited));
  } finally {
    await Promise.all(instances.map((instance) => instance.kill()));
    rmSync(folder, { recursive: true, force: true });
  }
}
