import { expect, it, onTestFinished, vi } from 'vitest';
import { ThreadRenewer } from '../../src/host/renewer.ts';
import { newLeaseSlots, takeOffers } from '../../src/thread/lease-slots.ts';

it('sends a new token to the renewal thread in advance, since a blocked application could not answer a request', async () => {
  let token = 'old';
  const thread = { on() {}, send: vi.fn(), leaseSlots: newLeaseSlots() };
  const renewal = new ThreadRenewer(thread, () => ({ token })).start({ id: '1', ttlMs: 600_000, ageMs: 0, lost() {} });
  onTestFinished(renewal.stop);
  token = 'new';
  await expect.poll(() => thread.send.mock.lastCall).toEqual([{ type: 'route', route: { token: 'new' } }]);
});

it('briefly held leases do not each send a message to the renewal thread, and a shared slot is reused only after the thread frees it', () => {
  const thread = { on() {}, send: vi.fn(), leaseSlots: newLeaseSlots() };
  const renewer = new ThreadRenewer(thread);
  const start = (id, ttlMs = 10_000) => renewer.start({ id: String(id), ttlMs, ageMs: 0, lost() {} });
  const sent = () => thread.send.mock.calls.splice(0).map(([{ type }]) => type);
  const holdBriefly = () => {
    for (let id = 1; id <= 1_024; id++) start(id).stop();
  };
  holdBriefly();
  expect(sent()).toEqual(['scan']);

  const long = start(2n ** 60n);
  const taken = [...takeOffers(thread.leaseSlots)];
  expect(taken).toMatchObject([{ id: String(2n ** 60n), ttlMs: 10_000 }]);
  long.stop();
  holdBriefly();
  expect(sent()).toEqual(['forget', 'scan', 'renew', 'forget']);
  taken[0].free();
  holdBriefly();
  expect(sent()).toEqual([]);

  start(1, 500).stop();
  expect(sent()).toEqual(['renew', 'forget']);
});
