import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { inFolder, run } from './programs.ts';

function start(folder: string, http: object) {
  const consensus = {
    node_id: 'a',
    bind_addr: '127.0.0.1',
    peers: ['a=127.0.0.1:1'],
    transport: { type: 'memory' },
    storage: { path: join(folder, 'data') },
    admin_api: { enabled: false },
  };
  writeFileSync(join(folder, 'a.json'), JSON.stringify({ http, consensus }));
  return run('node', [join(folder, 'a.json')]);
}

it('without authentication, it does not listen beyond loopback', () =>
  inFolder(async (folder) => {
    const node = start(folder, { host: '0.0.0.0' });
    expect((await node.exited).code).toBe(1);
    expect(node.output).toContain('set admin_api.enable_auth');
  }));

it('without authentication, it answers under no foreign host name', () =>
  inFolder(async (folder) => {
    const [port] = await freePorts(1);
    await start(folder, { port }).prints(/"serving"/);
    const statusAs = async (host: string) =>
      (
        await once(get({ host: '127.0.0.1', port, path: '/status', headers: { host }, agent: false }), 'response')
      )[0].resume().statusCode;
    expect([await statusAs('localhost'), await statusAs('other.test')]).toEqual([200, 403]);
  }));
