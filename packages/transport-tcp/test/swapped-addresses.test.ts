import { heartbeat } from '@raft/testing/internal';
import { expect, it } from 'vitest';
import { startNode } from './support/bench.js';
import { ManualClock } from './support/manual-clock.js';

// Discovery takes the id in such a reason for that of the node at the peer's current address.
it("a rejection at a peer's old address is not reported once the peer has a new one", async () => {
  const clock = new ManualClock();
  const [{ node: a, logger }, { node: b }, { node: c }] = await Promise.all([
    startNode({}, { nodeId: 'a', clock }),
    startNode({}, { nodeId: 'b' }),
    startNode({}, { nodeId: 'c' }),
  ]);
  const rejections = () => logger.lines.filter(({ message }) => message.includes('c is at this address')).length;
  a.knows(b, c.transport.address());
  a.transport.send('b', heartbeat(1));
  expect((await a.losesContact('b')).reason).toContain(': c is at this address');
  // The next dial fails within 100 ms of the first report, so its own report waits.
  clock.advance(60);
  a.transport.send('b', heartbeat(2));
  await expect.poll(rejections).toBe(2);
  a.reachability.length = 0;
  a.knows(b);
  clock.advance(50);
  expect((await a.losesContact('b')).reason).toBe('its address has changed');
});
