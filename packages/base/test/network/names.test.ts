import { Names } from '@raft/base/helpers';
import { expect, it, onTestFinished, vi } from 'vitest';
import { after, clock } from '../../../../tooling/vitest/virtual-clock.ts';

const notFound = new Error('ENOTFOUND');

/** Names with a resolver whose look-ups the test ends. */
function setUp() {
  const lookUps = [];
  const resolve = () =>
    new Promise((found, fail) => {
      const find = (...addresses) => found(addresses.map((address) => ({ address, family: 4 })));
      lookUps.push({ find, fail });
    });
  const names = new Names({ clock, retryMs: 100, resolve });
  onTestFinished(() => names.close());
  const dial = (host = 'b') => {
    const events = { onFailed: vi.fn(), onMoved: vi.fn() };
    const dialled = { ...events, ...names.dial(events), result: undefined };
    dialled.lookup(host, { all: true }, (error, found) => {
      dialled.result = error ?? found.map(({ address }) => address).join();
    });
    return dialled;
  };
  return { names, lookUps, dial };
}

/** The same, after `b` was found at 10.0.0.2. */
async function withKnownAddress() {
  const all = setUp();
  const first = all.dial();
  all.lookUps.pop().find('10.0.0.2');
  await after(1);
  first.end();
  return all;
}

it('a prompt look-up decides, even if an earlier one found another address', async () => {
  const { lookUps, dial } = await withKnownAddress();
  const dialled = dial();
  await after(200);
  lookUps[0].find('10.0.0.9');
  await after(1);
  expect(dialled.result).toBe('10.0.0.9');
  expect(dialled.onMoved).not.toHaveBeenCalled();
});

it('a silent resolver delays one dial by 250 ms and later ones not at all, and gets one request', async () => {
  const { lookUps, dial } = await withKnownAddress();
  const first = dial();
  await after(249);
  expect(first.result).toBeUndefined();
  await after(2);
  expect(first.result).toBe('10.0.0.2');
  const second = dial();
  await after(1);
  expect(second.result).toBe('10.0.0.2');
  expect(lookUps).toHaveLength(1);
});

it('after a slow look-up, a dial does not wait for the next one', async () => {
  const { names, lookUps, dial } = await withKnownAddress();
  dial();
  await after(5_000);
  lookUps[0].find('10.0.0.2');
  await after(1);
  const dialled = dial();
  await after(1);
  expect(dialled.result).toBe('10.0.0.2');
  await after(1_000);
  expect(names.problemOf('b')).toBeUndefined();
  await after(10_000);
  expect(names.problemOf('b')).toBe('the name b is still being resolved');
});

it('a slow look-up confirms its address for a second', async () => {
  const { lookUps, dial } = setUp();
  const first = dial();
  await after(2_000);
  lookUps[0].find('10.0.0.2');
  await after(1_001);
  const late = dial();
  await after(2_000);
  lookUps[1].find('10.0.0.2');
  await after(500);
  const soon = dial();
  await after(1);
  expect([first, late, soon].map((one) => one.isInDoubt())).toEqual([false, true, false]);
});

it('a first look-up outlasts its dial, and serves a later one', async () => {
  const { names, lookUps, dial } = setUp();
  const first = dial();
  await after(2_000);
  expect(first.explain('no handshake')).toBe('the name b is still being resolved');
  first.end();
  await after(3_000);
  lookUps[0].find('10.0.0.2');
  await after(1);
  expect(first.result).toBeUndefined();
  expect(names.problemOf('b')).toBeUndefined();
  const second = dial();
  await after(1);
  expect(second.result).toBe('10.0.0.2');
});

it('a name that never had an address fails with the error of its look-up', async () => {
  const { lookUps, dial } = setUp();
  const dialled = dial();
  lookUps[0].fail(notFound);
  await after(1);
  expect(dialled.result).toBe(notFound);
  expect(dialled.explain('ENOTFOUND')).toBe('the look-up of b has failed: ENOTFOUND');
});

it('after an error a dial uses the last address at once, and learns when the name returns with another', async () => {
  const { lookUps, dial } = await withKnownAddress();
  const dialled = dial();
  lookUps[0].fail(notFound);
  await after(1);
  expect(dialled.result).toBe('10.0.0.2');
  expect(dialled.onFailed).toHaveBeenCalledOnce();
  expect(dialled.explain('refused')).toBe('the look-up of b has failed: ENOTFOUND; at its last known address: refused');
  await after(100);
  lookUps[1].find('10.0.0.9');
  await after(1);
  expect(dialled.onMoved).toHaveBeenCalledOnce();
  expect(dialled.explain('refused')).toBe('refused');
});

it('a late look-up with the same addresses in another order is no move', async () => {
  const { lookUps, dial } = setUp();
  dial();
  lookUps[0].find('10.0.0.2', '10.0.0.3');
  await after(1);
  const dialled = dial();
  await after(1_000);
  lookUps[1].find('10.0.0.3', '10.0.0.2');
  await after(1);
  expect(dialled.onMoved).not.toHaveBeenCalled();
});

it('a failing name is not looked up again once no dial waits', async () => {
  const { lookUps, dial } = await withKnownAddress();
  const dialled = dial();
  lookUps[0].fail(notFound);
  await after(1);
  dialled.end();
  await after(10_000);
  expect(lookUps).toHaveLength(1);
});

it('a silent name does not delay another, and its result is ignored after closing', async () => {
  const { names, lookUps, dial } = setUp();
  const silent = dial('b');
  const other = dial('c');
  lookUps[1].find('10.0.0.3');
  await after(1);
  expect([silent.result, other.result]).toEqual([undefined, '10.0.0.3']);
  names.close();
  lookUps[0].find('10.0.0.2');
  await after(1);
  expect(silent.result).toBeUndefined();
});

it('forgets the names that were dialled longest ago', async () => {
  const { names, lookUps, dial } = await withKnownAddress();
  for (let pod = 0; pod < 300; pod++) {
    dial(`pod-${pod}`);
    lookUps.pop().find('10.0.0.5');
    await after(1);
  }
  expect([names.addressesOf('b'), names.addressesOf('pod-100')]).toEqual([undefined, ['10.0.0.5']]);
});
