import { expect, it } from 'vitest';
import { hostName, replaceResolver } from '../../../tooling/vitest/host-names.ts';
import { connect } from '../src/index.js';
import { Cluster, portOf } from './support/cluster.js';

it.each(['silent', 'ENOTFOUND'])('a client connects again while DNS is %s', async (answer) => {
  const resolver = replaceResolver('127.0.0.1');
  // The node advertises no address, so the client has only the name.
  await using cluster = await Cluster.start(1, {}, { adminUrl: undefined });
  const { proxy } = cluster.members[0];
  const remote = await cluster.connect({ endpoints: proxy.address.replace('127.0.0.1', hostName) });
  await remote.apply('before');
  resolver.answer = answer;
  proxy.cut();
  expect(await remote.apply('after')).toMatchObject({ value: 2 });
});

it.each([
  ['silent', 'the name localhost is still being resolved'],
  ['EAI_AGAIN', 'the look-up of localhost has failed: getaddrinfo EAI_AGAIN'],
])('a client that cannot connect because DNS is %s says so', async (answer, expected) => {
  replaceResolver(answer);
  await expect(connect({ endpoints: hostName, connectTimeoutMs: 1_500 })).rejects.toThrow(expected);
});

it('a rejection at the last known address is not final while the name fails', async () => {
  const resolver = replaceResolver('127.0.0.1');
  await using cluster = await Cluster.start(1, {}, { adminUrl: undefined });
  await using other = await Cluster.start(1, {}, { adminUrl: undefined, clusterId: 'other' });
  const [member] = cluster.members;
  const remote = await cluster.connect({ endpoints: member.proxy.address.replace('127.0.0.1', hostName) });
  resolver.answer = 'ENOTFOUND';
  let dials = 0;
  member.proxy.target = () => portOf(++dials <= 3 ? other.members[0] : member);
  member.proxy.cut();
  expect(await remote.apply('once')).toMatchObject({ value: 1 });
  expect(other.members[0].journal.commands).toEqual([]);
});
