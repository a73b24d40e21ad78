import { it, onTestFinished, vi } from 'vitest';
import { ThreadRenewer } from '../src/host/renewer.ts';
import { eventually } from './support/setting.ts';

it('gives the thread a new token before it asks, since a blocked application could not respond', async () => {
  let token = 'old';
  const thread = { on() {}, send: vi.fn() };
  const renewal = new ThreadRenewer(thread, () => ({ token })).start({ id: '1', ttlMs: 600_000, ageMs: 0, lost() {} });
  onTestFinished(renewal.stop);
  token = 'new';
  await eventually(() => thread.send.mock.lastCall).toEqual([{ type: 'route', route: { token: 'new' } }]);
});
