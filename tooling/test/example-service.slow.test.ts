import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Program } from '../processes/program.mjs';
import { root } from '../scripts/lib/workspace.mjs';

it('the example service keeps its sessions, limit, jobs, schedule and ranking when an instance is killed', async () => {
  const example = new Program(process.execPath, [join(root, 'tooling/examples/service.mjs')], { detached: true });
  try {
    await example.prints(/Ctrl-C/);
    const [a, b, c] = ['a', 'b', 'c'].map((id) => new RegExp(`${id} serves (\\S+)`).exec(example.stdout)[1]);
    const login = (url) => fetch(`${url}/login/ann`, { method: 'POST' });
    const first = await login(a);
    await first.text();
    const headers = { cookie: first.headers.get('set-cookie').split(';')[0] };
    const state = async () => (await fetch(b, { headers })).json();
    const patience = { timeout: 60_000 };
    await expect.poll(state, patience).toMatchObject({ mailsSent: 1 });
    process.kill(Number(/kill -9 (\d+)/.exec(example.stdout)[1]), 'SIGKILL');
    await expect.poll(state, patience).toMatchObject({ instance: 'b', user: 'ann' });
    const statuses = [];
    for (const url of [b, c, b, c, b]) statuses.push((await login(url)).status);
    expect(statuses).toEqual([200, 200, 200, 200, 429]);
    await example.prints(/[bc] reports: 5 mails sent/);
    expect((await state()).top).toEqual([['ann', 5]]);
    example.child.kill('SIGTERM');
    await example.succeeds();
  } finally {
    await example.kill();
  }
}, 180_000);
