import { setTimeout as sleep } from 'node:timers/promises';

/** How long the golden leases last. Cluster time stands still while the store lies in its archive. */
export const longMs = 600_000;

/** The cron jobs' schedule, and the only tick that has run. */
export const yearly = { expression: '0 0 1 1 *', tick: Date.UTC(2024, 0, 1) };

/**
 * Leaves every recipe in the middle of its work, as a process that dies does.
 * @param {import('../checkout.mjs').Loader} load
 * @param {import('./index.mjs').GoldenNode} node
 * @param {string} name
 */
export async function writeRecipes(load, node, name) {
  const { counter, elect, lock, nodeCronCoordinator, queue, rateLimit, semaphore } = await load('coordination/index');
  const kv = new (await load('kv/index')).KvClient(node);
  const ttlMs = longMs;
  await (await lock(kv, name)).release();
  const held = await lock(kv, name, { ttlMs });
  void lock(kv, name, { ttlMs });
  while ((await kv.count(`_coordination/lock/${name}/`)) < 2) await sleep(5);
  await semaphore(kv, name, { permits: 2, ttlMs });
  const leader = await elect(kv, name, { value: { url: `http://${name}.example` }, ttlMs });
  await counter(kv, `${name}/100%`).add(41);
  for (let call = 0; call < 2; call++) await rateLimit(kv, name, { limit: 3, windowMs: longMs });
  await nodeCronCoordinator(kv).shouldRun(name, longMs);

  const jobs = queue(kv, name, { ackWithinMs: longMs });
  /** @type {Record<string, string>} */
  const jobIds = {};
  for (const state of ['done', 'in progress', 'delayed', 'returned', 'waiting'])
    jobIds[state] = await jobs.push({ state });
  await (await jobs.take()).ack();
  await (await jobs.take()).extend();
  await (await jobs.take()).nack({ delayMs: longMs });
  await (await jobs.take()).nack();

  await writeCron(load, node, `${name}-finished`, () => {}, 'succeeded');
  await writeCron(load, node, `${name}-running`, () => new Promise(() => {}), 'running');
  return { lock: { token: held.token, guard: held.guard }, leaderToken: leader.token, jobIds };
}

/**
 * Starts a schedule just before its tick, and waits until the run has the state.
 * @param {import('../checkout.mjs').Loader} load
 * @param {import('./index.mjs').GoldenNode} node
 * @param {string} name
 * @param {() => unknown} job
 * @param {string} state
 */
async function writeCron(load, node, name, job, state) {
  const { cron } = await load('coordination/index');
  const { systemClock } = await load('core/index');
  let now = yearly.tick - 10;
  const kv = new (await load('kv/index')).KvClient(node, { clock: { ...systemClock, wallNow: () => now } });
  const runner = cron(kv, name, yearly.expression, job, { ttlMs: longMs });
  while ((await kv.count(`_coordination/cron/${name}/`)) === 0) await sleep(5);
  now = yearly.tick;
  while ((await runner.lastRun())?.state !== state) await sleep(5);
}
