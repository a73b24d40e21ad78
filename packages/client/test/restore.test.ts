import { describe, expect, it } from 'vitest';
import { Cluster, portOf, until } from './support/cluster.js';

/**
 * Applies 'kept', takes a backup, applies 'lost', and leaves 'in flight' without a response. `replace` then swaps the
 * cluster.
 */
async function lostUnder(options) {
  const clusters = [await Cluster.start(1)];
  const { node, proxy, journal } = clusters[0].leader;
  const remote = await clusters[0].connect(options);
  await remote.apply('kept');
  const backup = [];
  for await (const chunk of node.backup()) backup.push(Buffer.from(chunk));
  const watch = remote.watch('all');
  const lost = await remote.apply('lost');
  await watch.next();
  proxy.drops = 'responses';
  const inFlight = remote.apply('in flight').catch((error) => error);
  await until(() => expect(journal.commands).toContain('in flight'));
  const moveTo = (cluster) => {
    proxy.target = () => portOf(cluster.leader);
    proxy.cut();
    return cluster.leader.journal;
  };
  const replace = async (from) => {
    clusters.push(await Cluster.start(1, {}, { adminUrl: `http://${proxy.address}` }, from));
    return moveTo(clusters.at(-1));
  };
  const dispose = () => Promise.all(clusters.map((cluster) => cluster[Symbol.asyncDispose]()));
  return {
    remote,
    backup,
    watch,
    lost,
    inFlight,
    replace,
    back: () => moveTo(clusters[0]),
    [Symbol.asyncDispose]: dispose,
  };
}

const mismatch = { code: 'RAFT_CLUSTER_MISMATCH' };

it('a restored cluster is not used by default, and the error names the option', async () => {
  await using test = await lostUnder({});
  const journal = await test.replace(test.backup);
  expect(await test.inFlight).toMatchObject({ ...mismatch, indeterminate: true });
  await expect(test.watch.next()).rejects.toMatchObject(mismatch);
  await expect(test.remote.read('count')).rejects.toThrow('followRestores');
  expect(journal.commands).toEqual(['kept']);
});

describe('with followRestores', () => {
  it('the client continues, without repeating a command or resuming a watch of the lost cluster', async () => {
    await using test = await lostUnder({ followRestores: true });
    const journal = await test.replace(test.backup);
    expect(await test.inFlight).toMatchObject({ ...mismatch, indeterminate: true });
    expect((await test.remote.apply('new')).index).toBeGreaterThan(test.lost.index + 1_000_000);
    expect(journal.commands).toEqual(['kept', 'new']);
    await expect(test.watch.next()).rejects.toMatchObject({ code: 'RAFT_COMPACTED' });
    test.back();
    await expect(test.remote.read('count')).rejects.toMatchObject(mismatch);
  });

  it('a cluster that was created anew under the same name is not used', async () => {
    await using test = await lostUnder({ followRestores: true });
    await test.replace(undefined);
    await expect(test.remote.read('count')).rejects.toMatchObject(mismatch);
  });

  it('nor is one that was restored from the backup of another cluster', async () => {
    await using other = await lostUnder({});
    await using test = await lostUnder({ followRestores: true });
    await test.replace(other.backup);
    await expect(test.remote.read('count')).rejects.toMatchObject(mismatch);
  });
});
