import { describe, expect, it, vi } from 'vitest';
import { apiOf, jsonOf, newNode, startApi, statusOf } from './support/single-node.js';

const check = (name, healthy, message = 'a finding') => ({ name, healthy, message, nextStep: 'a step' });
const linesOf = async (response) => (await (await response).text()).trimEnd().split('\n');

async function withChecks(checks, options = {}) {
  const started = await startApi(options);
  const healthy = checks.every((one) => one.healthy);
  const status = { healthy, status: healthy ? 'healthy' : 'unhealthy', checks };
  vi.spyOn(started.node, 'health').mockReturnValue(status);
  // A probe does not wait for a slow read, so a real one would race its timer.
  vi.spyOn(started.node, 'readIndex').mockResolvedValue(1);
  vi.spyOn(started.node, 'waitFor').mockResolvedValue();
  return started;
}

describe('/readyz', () => {
  it.each([
    ['nothing has been checked yet', [], 200],
    ['the storage fails', [check('clock', true), check('storage', false)], 503],
    ['the application beside it fails', [check('storage', true), check('host', false)], 503],
    ['the application beside it works', [check('host', true)], 200],
    ['another check fails', [check('clock', false), check('storage', true)], 200],
  ])('when %s', async (_, checks, status) => {
    const { get } = await withChecks(checks);
    expect(await statusOf(get('/readyz'))).toBe(status);
  });

  it('passes without the checks that are excluded', async () => {
    const { get } = await withChecks([check('storage', false), check('host', false)]);
    expect(await linesOf(get('/readyz?exclude=storage,host'))).toEqual(['ok']);
    expect(await linesOf(get('/readyz?exclude=storage&exclude=host'))).toEqual(['ok']);
  });

  it('lists every check when one fails, each on one line without control characters', async () => {
    const { get } = await withChecks([check('storage', false, 'disk\nfull\u001b')]);
    expect(await linesOf(get('/readyz'))).toEqual([
      ...['running', 'leader', 'applied', 'member'].map((name) => expect.stringContaining(`[+] ${name}: `)),
      '[-] storage: disk full ',
      'not ready',
    ]);
  });

  it('fails on a leader that has lost its quorum', async () => {
    const { node, get } = await startApi();
    vi.spyOn(node, 'stats').mockReturnValue({ ...node.stats(), hasQuorum: false });
    expect(await linesOf(get('/readyz'))).toContainEqual(expect.stringContaining('[-] leader: '));
  });
});

it('a node that has not started is alive, and not ready', async () => {
  const { get } = apiOf(newNode());
  expect(await statusOf(get('/livez'))).toBe(200);
  expect(await linesOf(get('/readyz'))).toContainEqual(expect.stringContaining('[-] running: '));
});

it.each(['stopped', 'failed'])('a node that has %s is not alive', async (state) => {
  const { node, get } = await startApi();
  using _ = vi.spyOn(node, 'state', 'get').mockReturnValue(state);
  expect(await statusOf(get('/livez'))).toBe(503);
});

it.each(['/livez', '/readyz', '/status'])('no cache may keep %s', async (path) => {
  const { get } = await startApi();
  expect((await get(path)).headers.get('cache-control')).toBe('no-store');
});

it('/health, which needs no token, gives 503 and no details for an unhealthy node', async () => {
  const { get } = await withChecks([check('storage', false)]);
  const response = await get('/health');
  expect([response.status, await response.json()]).toEqual([503, { healthy: false, status: 'unhealthy' }]);
});

it.each([
  ['/health/detailed', 1],
  ['/health/detailed?latest=true', 0],
])('%s runs the checks %d times', async (path, times) => {
  const { node, get } = await startApi();
  const healthCheck = vi.spyOn(node, 'healthCheck');
  await get(path);
  expect(healthCheck).toHaveBeenCalledTimes(times);
});

describe('`reword`', () => {
  const options = { reword: (text) => text.toUpperCase() };
  const reworded = { message: 'A FINDING', nextStep: 'A STEP' };

  it('rewrites both texts of a check', async () => {
    const { get } = await withChecks([check('storage', false)], options);
    expect((await jsonOf(get('/health/detailed?latest=true'))).checks).toMatchObject([reworded]);
  });

  it('rewrites the warnings of the status', async () => {
    const { node, get } = await startApi(options);
    vi.spyOn(node, 'clusterInfo').mockReturnValue({ ...node.clusterInfo(), warnings: [check('quota', true)] });
    expect((await jsonOf(get('/status'))).cluster.warnings).toMatchObject([reworded]);
  });

  it('rewrites an error, and keeps its code', async () => {
    const { get } = await startApi(options);
    const problem = await jsonOf(get('/nodes/n9'));
    expect(problem).toMatchObject({ code: 'RAFT_NODE_NOT_FOUND', detail: "'N9' IS NOT A MEMBER" });
  });
});
