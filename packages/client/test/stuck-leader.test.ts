import { expect, it, onTestFinished, vi } from 'vitest';
import { clock, holdTimeWhile } from '../../../tooling/vitest/virtual-clock.ts';
import { Cluster, until } from './support/cluster.js';

it('the calls in flight on a leader whose apply never returns are served by the next leader, once and in order', async () => {
  await using cluster = await Cluster.start(3, {}, { clock });
  const stuck = cluster.leader;
  // The nodes' time passes only from the hang to the transfer, so that no timeout races the sockets.
  let isHanging = false;
  const hasMoved = () => cluster.members.some(({ node }) => node !== stuck.node && node.isLeader);
  const release = holdTimeWhile(() => !isHanging || hasMoved());
  onTestFinished(release);
  const remote = await cluster.connect({
    endpoints: stuck.proxy.address,
    applyTimeoutMs: 60_000,
    readTimeoutMs: 60_000,
  });
  await remote.apply('before');

  let endHang = (): void => {};
  const apply = vi.spyOn(stuck.journal, 'apply').mockReturnValueOnce(new Promise((resolve) => (endHang = resolve)));
  const read = vi.spyOn(stuck.node, 'read');
  const writes = ['first', 'second'].map((command) => remote.apply(command));
  await until(() => expect(apply).toHaveBeenCalled());
  const last = remote.read('last');
  await until(() => expect(read).toHaveBeenCalled());
  isHanging = true;

  expect(await Promise.all(writes)).toMatchObject([{ value: 2 }, { value: 3 }]);
  expect(await last).toMatchObject({ value: 'second' });
  await remote.apply('after');
  expect(cluster.leader).not.toBe(stuck);
  expect(cluster.leader.journal.commands).toEqual(['before', 'first', 'second', 'after']);
  // A node cannot stop while its state machine hangs.
  endHang();
  release();
});
