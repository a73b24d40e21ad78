import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';
import { isAlive, statusOf } from '../processes/family.mjs';
import { Program } from '../processes/program.mjs';
import { startService, whyNoService } from '../services/index.mjs';

const missing = await whyNoService('dns');
describe.skipIf(missing !== undefined)('a server for tests', { timeout: 120_000 }, () => {
  test('ends with the process that started it, also when that one is killed', async () => {
    const module = fileURLToPath(new URL('../services/index.mjs', import.meta.url));
    const program = `import { startService } from ${JSON.stringify(module)};
        const { process, folder } = await startService('dns');
        console.log(JSON.stringify({ process, folder }));
        setInterval(() => {}, 1000);`;
    const parent = new Program(process.execPath, ['--input-type=module', '-e', program]);
    const [line] = await parent.prints(/^\{.*\n/m);
    const { process: server, folder } = JSON.parse(line);
    expect(isAlive(server)).toBe(true);
    await parent.kill('SIGKILL');
    while (isAlive(server)) await sleep(20);
    rmSync(folder, { recursive: true });
  });

  test('leaves no zombie when it is killed', async () => {
    const server = await startService('dns');
    onTestFinished(() => server.stop());
    const pid = server.process?.pid ?? 0;
    server.signal('SIGKILL');
    // Node reaps a child only when its event loop turns, so this wait must not yield.
    while (server.isRunning);
    expect(statusOf(pid)?.state).toBe('Z');
    await server.kill();
    expect(statusOf(pid)).toBeUndefined();
  });
});
