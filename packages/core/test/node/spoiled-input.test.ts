import { expect, it } from 'vitest';
import { spoilEachField, whole } from '../../../../tooling/vitest/spoil.ts';
import { jsonCodec, RaftNode } from '../../src/index.js';
import { endOf, options, tuning } from './spoiled-input-setup.js';
import { addressOf, TestCluster } from './support/cluster.js';
import { timeoutMs, validCalls } from './support/valid-calls.js';

it('every method with an argument is among the valid calls', () => {
  const methods = [];
  for (let owner = RaftNode.prototype; owner !== Object.prototype; owner = Object.getPrototypeOf(owner)) {
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner)))
      if (typeof value === 'function' && !/^[^(]*\(\)/.test(String(value))) methods.push(name);
  }
  const testedBelow = ['constructor', 'stop'];
  const notForUsers = [
    ...['applyFrame', 'readFrom', 'deadlineOf', 'indexCall', 'change', 'callLeader', 'checkHealthSoon'],
    ...['watchCertificate', 'changeOptions', 'tellOfConfig', 'listen', 'listenerCount'],
  ];
  const tested = Object.keys(validCalls).map((name) => name.split(' ')[0]);
  expect(new Set(methods)).toEqual(new Set([...tested, ...testedBelow, ...notForUsers]));
});

it('after a stop with one wrong option, the node is stopped, or can be', () =>
  spoilEachField(
    [{ graceful: true, timeoutMs, releaseAfterMs: 10 }],
    async (spoil) => {
      const cluster = await TestCluster.start(['a'], tuning);
      const node = await cluster.leader();
      await node.stop(...spoil([{ graceful: true, timeoutMs, releaseAfterMs: 10 }])).catch((error) => {
        expect([error.code, node.state]).toEqual(['RAFT_VALIDATION', 'running']);
      });
      await node.stop();
      expect(node.state).toBe('stopped');
    },
    options,
  ));

it('with one wrong option, a node is not made, does not start, or keeps running', async () => {
  const valid = () => ({
    ...{ clusterId: 'c', peers: [addressOf('a')], adminUrl: 'http://a:1', appUrl: 'http://a:2' },
    ...{ skipEntries: ['99:9'], silentEvents: ['log.appended'], checkReplay: true, autoJoin: true },
    ...{ logger: { debug() {}, info() {}, warn() {}, error() {} }, observer: { happened() {} } },
    ...{ codec: whole(jsonCodec()), resultCodec: whole(jsonCodec()) },
  });
  const check = async (spoil) => {
    await using cluster = new TestCluster(['a'], tuning);
    const node = await cluster.start('a', spoil(valid())).catch(() => null);
    if (node === null) return;
    node.events();
    await endOf(() =>
      node
        .session()
        .apply({ add: 1 })
        .then(() => node.snapshot()),
    );
    expect(node.failure).toBeNull();
  };
  await spoilEachField(valid(), check, options);
});
