import { describe, expect, it } from 'vitest';
import { maxCommitDelayMs, steadyCommits } from '../../../src/consensus/state/commit-notice.js';
import { Cluster, command } from '../harness/index.js';

/** A cluster after sequential writes with `gapMs` between them. */
function afterWrites(gapMs: number): Cluster {
  const cluster = new Cluster({ voters: ['a', 'b', 'c'] });
  cluster.elect('a');
  for (let i = 0; i <= steadyCommits; i++) {
    cluster.propose(`${i}`);
    cluster.advance(gapMs);
  }
  return cluster;
}

const lagOf = (cluster: Cluster) => cluster.node('a').commit - cluster.node('b').commit;

describe('under steady writes', () => {
  it('a write takes one append per follower, which carries the previous commit', () => {
    const cluster = afterWrites(1);
    const before = cluster.network.sent.length;
    cluster.propose('x');
    const sent = cluster.network.sent.slice(before).map(({ message }) => message.type);
    expect(sent).toEqual(['appendRequest', 'appendRequest', 'appendResponse', 'appendResponse']);
    expect(cluster.node('a').applied.at(-1)).toBe('x');
    expect(lagOf(cluster)).toBe(1);
  });

  it('followers apply the last write within maxCommitDelayMs, although no further write follows', () => {
    const cluster = afterWrites(1);
    cluster.propose('x');
    cluster.advance(maxCommitDelayMs + 1);
    for (const node of cluster.up) expect(node.applied.at(-1)).toBe('x');
  });

  it('after a pause in the writes, the commit index is sent without delay again', () => {
    const cluster = afterWrites(1);
    cluster.advance(maxCommitDelayMs);
    cluster.propose('x');
    expect(lagOf(cluster)).toBe(0);
  });

  it('a forwarded command is not delayed', () => {
    const cluster = afterWrites(1);
    const { replica } = cluster.node('a');
    replica.propose([command('forwarded')], replica.time, { isForwarded: true });
    cluster.propose('x');
    expect(lagOf(cluster)).toBe(0);
  });

  it("a follower's read is not delayed", () => {
    const cluster = afterWrites(1);
    cluster.propose('x');
    cluster.inject('b', 'a', { type: 'readIndexRequest', term: cluster.node('a').term, id: 1 });
    cluster.settle();
    expect(lagOf(cluster)).toBe(0);
  });
});

it.each([0, maxCommitDelayMs])(
  'when writes are %i ms apart, the leader sends each new commit index to the followers without delay',
  (gapMs) => {
    const cluster = afterWrites(gapMs);
    cluster.propose('x');
    expect(lagOf(cluster)).toBe(0);
  },
);

describe('an append with only the commit index', () => {
  it('gets no response', () => {
    const cluster = afterWrites(maxCommitDelayMs);
    const before = cluster.network.sent.length;
    cluster.propose('x');
    const sent = cluster.network.sent.slice(before).map(({ message }) => message.type);
    expect(sent.filter((type) => type === 'appendRequest')).toHaveLength(4);
    expect(sent.filter((type) => type === 'appendResponse')).toHaveLength(2);
  });

  it('is still rejected by a follower that has missed entries, so that the leader sends them again', () => {
    const cluster = afterWrites(maxCommitDelayMs);
    const { term, commit } = cluster.node('a');
    const before = cluster.network.sent.length;
    const ahead = { prevIndex: commit + 1, prevTerm: term, commit, round: 0, blocks: [], isCommitOnly: true };
    cluster.inject('a', 'b', { type: 'appendRequest', term, ...ahead });
    cluster.settle();
    const responses = cluster.network.sent.slice(before).filter(({ message }) => message.type === 'appendResponse');
    expect(responses[0].message).toMatchObject({ accepted: false, index: commit + 1 });
  });
});
