import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

/** The limits that the cluster has at the end of a round. */
export const storedLimits = { quotaBytes: 50_000_000, maxKeysVisited: 100_000, historyMaxAgeMs: 3_600_000 };

/** Delays and leases of this length end while the commands run. */
const briefMs = 40;

/** @type {<T>(...choices: T[]) => T} */
const anyOf = (...choices) => /** @type {never} */ (choices[randomInt(choices.length)]);

/**
 * Random commands below, at and above a small quota, so that the recording shows exactly which of them a release rejected. Their
 * keys are deleted afterwards.
 * @param {import('./index.mjs').GoldenNode} node
 * @param {import('@raft/kv').KvClient} kv
 * @param {import('./index.mjs').Round} round
 */
export async function writeAtLimits(node, kv, round) {
  const namespace = `${round}/random/`;
  /** @param {object} command Its rejection is recorded like a result. */
  const apply = (command) => node.apply(/** @type {never} */ (command)).catch(() => undefined);
  const deliveries = [{ id: '0'.repeat(16), token: 1 }];
  await kv.setLimits({ maxKeysVisited: 100, maxBytesTouched: 65_536 });
  for (const roomBytes of [30_000, 3_000, -2_000, 8_000]) {
    await kv.setLimits({ quotaBytes: Math.max(1, (await kv.usage()).bytes + roomBytes) });
    for (let count = 0; count < 250; count++) {
      const applied = await apply(randomCommand(namespace, anyOf(...deliveries.slice(-3))));
      for (const { id } of Object(applied?.value).results?.[0]?.jobs ?? [])
        deliveries.push({ id, token: Number(applied?.index) });
    }
  }
  await kv.setLimits({ quotaBytes: null });
  await apply({ type: 'etcd', request: { op: 'disarm' } });
  await kv.setMany(Array.from({ length: 101 }, (_, i) => ({ key: `${namespace}many/${i}`, value: i })));
  await apply({ type: 'txn', then: [{ type: 'deleteRange', prefix: namespace }] });
  await apply({ type: 'memberQuota', member: 'n1', quotaBytes: 60_000_000, members: ['n1'] });
  await kv.setLimits({ ...storedLimits, maxBytesTouched: null });
  await kv.deleteRange({ prefix: namespace });
  // The leases of woken workers last longest.
  await sleep(1_500);
}

/**
 * @param {string} namespace
 * @param {{ id: string, token: number }} delivery
 */
function randomCommand(namespace, delivery) {
  const value = anyOf('x', 'é').repeat(anyOf(1, 30, 600));
  const key = namespace + anyOf('key/', '_coordination/lock/a/') + randomInt(8);
  const rates = `${namespace}_coordination/rate/a/`;
  /** @type {<T>(option: T) => T | undefined} */
  const maybe = (option) => anyOf(option, undefined, undefined);
  /** @param {object} step */
  const txn = (step) => ({ type: 'txn', then: [step] });
  /** @param {object} step */
  const ofQueue = (step) => txn({ type: 'queue', queue: 'q', namespace, ...step });
  const push = ofQueue({
    type: 'push',
    value,
    delayMs: maybe(briefMs),
    priority: maybe(anyOf(-1, 1)),
    dedupeKey: maybe(anyOf('a', 'b')),
    group: maybe(anyOf('a', 'b')),
    attempts: maybe(anyOf(1, 2)),
    backoff: maybe({ delayMs: 10, jitter: 0.5 }),
  });
  const waiter = anyOf('1-0', '2-0');
  const claim = ofQueue({ action: 'claim', count: anyOf(1, 2), ttlMs: briefMs, worker: 'w', waiter });
  const failure = ofQueue({
    action: anyOf('fail', 'nack', 'release'),
    ...delivery,
    error: maybe(value),
    delayMs: maybe(5),
  });
  const ofOperator = anyOf(
    ofQueue({ action: anyOf('retry', 'remove'), id: delivery.id }),
    ofQueue({ action: 'retryAll' }),
    ofQueue({ action: 'removeAll', state: anyOf('delayed', 'active', 'dead') }),
    ofQueue({ action: 'configure', concurrency: anyOf(4, null), rate: anyOf({ limit: 4, windowMs: briefMs }, null) }),
  );
  return anyOf(
    .../** @type {object[]} */ ([push, push, push, claim, claim, failure, failure, ofOperator]),
    ofQueue({ action: 'ack', ...delivery, ...anyOf({}, { keepMs: 10 * briefMs, value }) }),
    anyOf(
      ofQueue({ action: 'extend', ...delivery, ttlMs: briefMs }),
      ofQueue({ action: 'wait', waiter, count: anyOf(0, 1) }),
    ),
    txn({ type: 'set', key, value, ttlMs: maybe(briefMs) }),
    anyOf({ type: 'set', key, value }, { type: 'delete', key }, { type: 'grant', ttlMs: briefMs }),
    { type: 'rate', shared: rates, prefix: `${rates}window/`, limit: 5, windowMs: briefMs, cost: randomInt(4) },
  );
}
