import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Program } from '../processes/program.mjs';
import { root } from '../scripts/lib/workspace.mjs';

/** Does what an `EventSource` does behind a load balancer. */
class Browser {
  changes = [];
  lastId = '';

  /** Resolves when the stream ends. */
  async follow(url, signal) {
    const response = await fetch(`${url}/events`, { headers: { 'last-event-id': this.lastId }, signal });
    let unfinished = '';
    for await (const text of response.body.pipeThrough(new TextDecoderStream())) {
      const messages = (unfinished + text).split('\n\n');
      unfinished = messages.pop();
      for (const message of messages) {
        const { event, id, data } = Object.fromEntries(message.split('\n').map((line) => line.split(/: ?(.*)/)));
        this.lastId = id;
        if (event === 'changes') this.changes.push(...JSON.parse(data).map(({ name, to }) => `${name}=${to}`));
      }
    }
  }
}

it('the example of flags keeps its state, timer, events and webhooks when its leader is killed', async () => {
  const example = new Program(process.execPath, [join(root, 'tooling/examples/flags.mjs')], { detached: true });
  const done = new AbortController();
  try {
    await example.prints(/Ctrl-C/);
    const instances = [...example.stdout.matchAll(/serves (\S+) as process (\d+)( and is the leader)?/g)];
    const [[, first, pid], [, second], [, third]] = instances.toSorted((a, b) => Number(!a[3]) - Number(!b[3]));
    const set = (url, name, change) => {
      const request = { method: 'PUT', headers: { 'content-type': 'application/json' }, body: JSON.stringify(change) };
      return fetch(`${url}/flags/${name}`, request).then(({ status }) => status);
    };
    const patience = { timeout: 90_000 };
    const browser = new Browser();
    const followed = browser.follow(first, done.signal).catch(() => {});
    await expect.poll(() => browser.lastId, patience).not.toBe('');
    expect(await set(first, 'dark', { percent: 101 })).toBe(422);
    await set(first, 'beta', { percent: 1, afterMs: 3_000_000 });
    await set(second, 'dark', { percent: 10 });
    await expect.poll(() => browser.changes, patience).toEqual(['dark=10']);
    await set(first, 'dark', { percent: 100, afterMs: 4_000 });

    process.kill(Number(pid), 'SIGKILL');
    await followed;
    expect(await set(second, 'beta', { percent: 5 })).toBe(204);
    browser.follow(third, done.signal).catch(() => {});
    await expect.poll(() => browser.changes.toSorted(), patience).toEqual(['beta=5', 'dark=10', 'dark=100']);
    const webhooks = () =>
      [...new Set(example.stdout.match(/^webhook .*/gm))].map((line) => /"to":(\d+)/.exec(line)[1]);
    await expect.poll(() => webhooks().toSorted(), patience).toEqual(['10', '100', '5']);
    expect(await (await fetch(second)).text()).toContain('EventSource');
    example.child.kill('SIGTERM');
    await example.succeeds();
  } finally {
    done.abort();
    await example.kill();
  }
}, 300_000);
