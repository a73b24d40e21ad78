import { afterAll, beforeAll, expect, it } from 'vitest';
import { foreignAnswers, startGateway } from '../../../tooling/vitest/gateway.ts';
import { type Cluster, startCluster } from './support/cluster.js';
import { raft } from './support/shell.js';

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster(['a', 'b', 'c']);
});
afterAll(() => cluster[Symbol.asyncDispose]());

const through = (url: string, words: string) => raft(words.split(' '), { RAFT_ENDPOINT: url });

it('the prefix is found although a gateway rejects the root with a problem of its own', async () => {
  const gateway = await startGateway(cluster.leader.server.url);
  gateway.answerFor = ({ url }) => (url.startsWith('/status') ? foreignAnswers['404 with a problem'] : undefined);
  expect(await through(new URL(gateway.url).origin, 'status')).toMatchObject({ code: 0 });
});

it("the clock of a gateway's error page is not the node's", async () => {
  const gateway = await startGateway(cluster.leader.server.url);
  gateway.answerFor = ({ url }) => (url.includes('/livez') ? foreignAnswers['403 with HTML'] : undefined);
  expect(await through(gateway.url, 'check clock')).toMatchObject({ code: 4, out: '' });
});

it('a command gets past a member that hangs behind the only endpoint', async () => {
  const gateway = await startGateway(cluster.leader.server.url);
  const answers = [() => {}, foreignAnswers['502 with HTML']];
  gateway.answerFor = () => answers.shift();
  expect(await through(gateway.url, 'leader')).toMatchObject({ code: 0 });
});

it.each(Object.keys(foreignAnswers))(
  'a change that meets %s is sent once, and reported as in doubt',
  { tags: ['variant'] },
  async (kind) => {
    const gateway = await startGateway(cluster.leader.server.url);
    for (const words of [
      'member remove c --yes',
      `leader transfer --to ${cluster.follower.node.nodeId} --yes`,
      'config reload',
    ]) {
      const posted = [];
      gateway.answerFor = ({ method, url }) =>
        method === 'POST' && posted.push(url) ? foreignAnswers[kind] : undefined;
      const finished = await through(gateway.url, words);
      expect(finished, words).toEqual({ code: 4, out: '', notes: expect.stringContaining('may have taken effect') });
      expect(posted).toHaveLength(1);
    }
  },
);
