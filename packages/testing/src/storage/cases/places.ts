import assert from 'node:assert/strict';
import { settlesWithin } from '@raft/base/internal';
import type { Storage } from '@raft/core';
import { checkRule } from '../../kit/rule.js';
import { bytes, caseTimeoutMs, contents, everything, set, whileOpen } from '../fixture.js';
import type { TestRunner } from '../runner.js';
import type { StorageSubject } from '../subject.js';

const rule = 'two places share no keys';
/** A `setup` may wait for the last `teardown`, so the second one gets this long, plus three times what the first took. */
const setupWaitMs = 3_000;

/**
 * No other case needs two places at once, so the subject of a sound store may have only one, which `setup` empties. Then
 * this case has nothing to compare.
 */
function leaveOut(why: string): void {
  process.emitWarning(`"${rule}" is not covered: ${why}. Let each call of setup return another place`);
}

/** Whether the store opens. */
const opens = (store: Storage): Promise<boolean> =>
  store.open().then(
    () => true,
    () => false,
  );

const fill = (store: Storage): Promise<void> =>
  store.batch([set(bytes('a'), bytes('1')), set(bytes('b'), bytes('1'))], { sync: true });

/** Reads and changes the second place in every way. */
async function useSecond(store: Storage): Promise<void> {
  assert.equal(await store.get(bytes('a')), undefined, 'get found a key of another place');
  assert.deepEqual(await contents(store), [], 'getRange found the keys of another place');
  await store.delete(bytes('b'));
  await store.batch([{ type: 'deleteRange', start: everything[0], end: everything[1] }]);
  await store.batch([set(bytes('a'), bytes('2')), set(bytes('c'), bytes('2'))], { sync: true });
}

/** A place and two stores over it, which are made before another place is set up. */
interface FirstPlace<Place> {
  readonly place: Place;
  readonly store: Storage;
  readonly reopened: Storage;
}

async function compare<Place>(subject: StorageSubject<Place>, one: FirstPlace<Place>, other: Place): Promise<void> {
  const second = subject.storage(other);
  const openedBeside = await whileOpen(one.store, async (first) => {
    await fill(first);
    try {
      if (!(await opens(second))) return false;
      await useSecond(second);
      return true;
    } finally {
      await second.close();
    }
  });
  if (!openedBeside) {
    // Two objects may describe one location, but two different names do not.
    if (Object(one.place) === one.place) return leaveOut('the second place cannot be opened beside the first');
    await whileOpen(subject.storage(other), useSecond);
  }
  const found = await whileOpen(one.reopened, contents);
  assert.deepEqual(found, ['a=1', 'b=1'], 'a write to another place has changed this one');
}

async function withTwoPlaces<Place>(subject: StorageSubject<Place>): Promise<void> {
  const startedAt = performance.now();
  const place = await subject.setup();
  const waitMs = setupWaitMs + 3 * (performance.now() - startedAt);
  const one = { place, store: subject.storage(place), reopened: subject.storage(place) };
  const second = (async () => subject.setup())();
  const settled = Promise.allSettled([second]);
  try {
    const [other] = (await settlesWithin(waitMs, settled)) ? await settled : [];
    if (other?.status === 'fulfilled' && other.value !== place) await compare(subject, one, other.value);
    else leaveOut('setup gave no second place');
  } finally {
    await subject.teardown(place);
    // If both are one location, it is gone already.
    await Promise.allSettled([second.then((other) => subject.teardown(other))]);
  }
}

/** The members of a cluster may share a server, each with a place of its own. */
export function placeCases<Place>(runner: TestRunner, subject: StorageSubject<Place>, timeoutMs: number): void {
  runner.it(rule, () => checkRule(rule, () => withTwoPlaces(subject)), caseTimeoutMs(timeoutMs));
}
