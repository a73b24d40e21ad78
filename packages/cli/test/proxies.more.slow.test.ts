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

it.each(Object.keys(foreignAnswers))('a change that meets %s is sent once, and reported as in doubt', async (kind) => {
  const gateway = await startGateway(cluster.leader.server.url);
  for (const words of [
    'member remove c --yes',
    `leader transfer --to ${cluster.follower.node.nodeId} --yes`,
    'config reload',
  ]) {
    const posted = [];
    gateway.answerFor = ({ method, url }) => (method === 'POST' && posted.push(url) ? foreignAnswers[kind] : undefined);
    const finished = await through(gateway.url, words);
    expect(finished, words).toEqual({ code: 4, out: '', notes: expect.stringContaining('may have taken effect') });
    expect(posted).toHaveLength(1);
  }
});
