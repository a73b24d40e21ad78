import { existsSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { familyOf, isAlive } from '../processes/family.mjs';
import { Program } from '../processes/program.mjs';
import { runPostgresTool, serveRecords, startService, whyNoService } from '../services/index.mjs';

const missing = (await whyNoService('postgres')) ?? (await whyNoService('dns'));
const query = async (url, sql) => (await runPostgresTool('psql', [url, '-XAtc', sql])).trim();

function canConnect(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1', () => resolve(true)).once('error', () => resolve(false));
    socket.once('connect', () => socket.destroy());
  });
}

describe.skipIf(missing !== undefined)('a server for tests', { timeout: 120_000 }, () => {
  test('that is killed again and again starts on its data each time', async () => {
    await using postgres = await startService('postgres');
    await query(postgres.url, 'CREATE TABLE seen (n int)');
    for (let n = 1; n <= 3; n++) {
      await query(postgres.url, `INSERT INTO seen VALUES (${n})`);
      const family = familyOf(postgres.process?.pid ?? 0);
      expect(family.length).toBeGreaterThan(1);
      await postgres.kill();
      expect(family.some(isAlive)).toBe(false);
      await postgres.start();
      expect(await query(postgres.url, 'SELECT count(*) FROM seen')).toBe(String(n));
    }
  });

  test('leaves nothing when it is stopped', async () => {
    const dns = await startService('dns');
    await serveRecords(dns, ['node-1 A 127.0.0.1']);
    await dns.stop();
    await dns.stop();
    expect(existsSync(dns.folder)).toBe(false);
    expect(await canConnect(dns.port)).toBe(false);
  });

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
});
