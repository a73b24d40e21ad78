import { setImmediate as nextIteration } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { Departures } from '../src/transport/departures.js';

const connectionWith = (unsentBytes: number) => ({
  unsentBytes,
  sentBytes: 0,
  send(bytes: number) {
    this.unsentBytes -= bytes;
    this.sentBytes += bytes;
  },
});

function waitFor(departures: Departures, ...connections) {
  const done = vi.fn();
  departures.wait(connections, done);
  return done;
}

it('a flush waits for a connection that makes progress, although another has stalled', async () => {
  const [moving, stalled] = [connectionWith(3), connectionWith(3)];
  const done = waitFor(new Departures(), moving, stalled);
  while (moving.unsentBytes > 0) {
    expect(done).not.toHaveBeenCalled();
    moving.send(1);
    await nextIteration();
  }
  expect(done).toHaveBeenCalledOnce();
});

it('a stalled connection delays one flush by one iteration, and no other until it sends again', async () => {
  const departures = new Departures();
  const connection = connectionWith(3);
  const first = waitFor(departures, connection);
  await nextIteration();
  expect(first).toHaveBeenCalledOnce();
  connection.unsentBytes += 5;
  expect(waitFor(departures, connection)).toHaveBeenCalledOnce();
  connection.send(1);
  expect(waitFor(departures, connection)).not.toHaveBeenCalled();
});

it('a flush does not wait for frames that were written after it', async () => {
  const connection = connectionWith(3);
  const done = waitFor(new Departures(), connection);
  connection.unsentBytes += 100;
  connection.send(3);
  await nextIteration();
  expect(done).toHaveBeenCalledOnce();
});
