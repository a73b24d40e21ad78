/** `npm run example`: runs three instances of the example service until Ctrl-C. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts } from '../processes/ports.mjs';
import { Program } from '../processes/program.mjs';

const ids = ['a', 'b', 'c'];
const ports = await freePorts(6);
const peers = ids.map((id, i) => `${id}=127.0.0.1:${ports[3 + i]}`).join(',');
const folder = mkdtempSync(join(tmpdir(), 'raft-example-'));
const service = fileURLToPath(new URL('../../examples/service/service.mjs', import.meta.url));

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
  const [program, kill] = process.platform === 'win32' ? ['curl.exe', 'taskkill /f /pid'] : ['curl', 'kill -9'];
  const curl = `${program} -b ${join(folder, 'cookies')} -c ${join(folder, 'cookies')}`;
  console.log(`
Log in at a:      ${curl} -X POST http://127.0.0.1:${ports[0]}/login/ann
Kill a:           ${kill} ${instances[0]?.child.pid}
b knows you:      ${curl} http://127.0.0.1:${ports[1]}/
The sixth login within a minute is refused, at any instance. Ctrl-C stops everything.
`);
  await Promise.all(instances.map(({ exited }) => exited));
} finally {
  await Promise.all(instances.map((instance) => instance.kill()));
  rmSync(folder, { recursive: true, force: true });
}
