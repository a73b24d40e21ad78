import { describe, expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { Fleet } from '../support/fleet.js';

describe('a change of voters', () => {
  it.each([
    ['removeNode', (node) => node.removeNode('i3')],
    ['its dry run', (node) => node.removeNode('i3', { dryRun: true })],
    ['the removal of the leader', (node) => node.removeNode('i1')],
    ['demoteNode', (node) => node.demoteNode('i3')],
    ['replaceNode', (node) => node.replaceNode('i3')],
    ['replaceNodes', (node) => node.replaceNodes({ remove: ['i3'] })],
  ])('is rejected if it needs a member whose disk hangs: %s', async (_, change) => {
    await using fleet = await Fleet.of(3);
    fleet.syncMs = (id) => (id === 'i2' ? Infinity : 2);
    await expect(change(fleet.node('i3'))).rejects.toMatchObject({
      code: 'RAFT_UNSAFE_MEMBERSHIP',
      message: expect.stringMatching(/^i2 did not store a new entry/),
    });
    await fleet.write();
    await fleet.node('i1').removeNode('i2');
  });

  it('times out, and is not called unsafe, if the caller allows less than one sync', async () => {
    await using fleet = await Fleet.of(3);
    fleet.syncMs = () => 1_200;
    const outcome = { code: 'RAFT_TIMEOUT', indeterminate: false };
    await expect(fleet.node('i1').removeNode('i3', { timeoutMs: 1_000 })).rejects.toMatchObject(outcome);
  });

  it('goes to the next leader if this one stops during the check', async () => {
    await using fleet = await Fleet.of(5, { autoRejoin: false });
    fleet.syncMs = () => 20;
    await Promise.all([fleet.node('i3').removeNode('i5'), after(5).then(() => fleet.stop('i1'))]);
    expect(fleet.configuration.voters).not.toContain('i5');
  });

  it('names the members that are down', async () => {
    await using fleet = await Fleet.of(3);
    await fleet.crash('i2');
    await expect(fleet.node('i1').removeNode('i3')).rejects.toThrow('Bring i2 back first');
  });

  it('is not made automatically either, and then blocks no other change', async () => {
    await using fleet = await Fleet.of(1);
    await fleet.add();
    await after(500);
    fleet.syncMs = (id) => (id === 'i2' ? Infinity : 2);
    await after(15_000);
    await fleet.write();
    expect(fleet.configuration.voters).toEqual(['i1']);
    await fleet.node('i1').removeNode('i2');
  });

  it('is accepted if it needs a member whose disk is slow and busy', async () => {
    await using fleet = await Fleet.of(3);
    await fleet.crash('i3');
    fleet.syncMs = (id) => (id === 'i2' ? 1_900 : 2);
    const writes = [];
    for (let i = 0; i < 40; i++) writes.push(fleet.node('i1').apply({ add: 0 }), await after(100));
    await Promise.all([fleet.node('i1').removeNode('i3'), ...writes]);
    expect(fleet.configuration.voters).toEqual(['i1', 'i2']);
  });

  it('is accepted right after a transfer, before all members have responded to the new leader', async () => {
    await using fleet = await Fleet.of(3, { autoRejoin: false });
    fleet.syncMs = (id) => (id === 'i3' ? 300 : 2);
    await fleet.node('i1').transferLeadership('i2');
    await fleet.node('i2').removeNode('i1');
    expect(fleet.configuration.voters).toEqual(['i2', 'i3']);
  });
});

describe('an automatic change that waits for its check', () => {
  /** Resolves once the disk of `id` hangs in a sync. In an idle cluster, that is the sync of a check's entry. */
  function hangInCheck(fleet: Fleet, id: string): Promise<void> {
    let hangs = false;
    fleet.syncMs = (other) => {
      hangs ||= other === id;
      return other === id ? Infinity : 2;
    };
    return fleet.until(() => hangs);
  }

  it('does not remove a member that has returned meanwhile', async () => {
    await using fleet = await Fleet.of(3, {
      deadServerCleanup: true,
      autoRemoveAfterMs: 0,
      minQuorum: 2,
      autoRejoin: false,
    });
    fleet.network.isolate('i3');
    await after(5_000);
    await hangInCheck(fleet, 'i2');
    fleet.network.heal();
    await after(700);
    fleet.syncMs = () => 2;
    await after(1_000);
    expect(fleet.configuration.voters).toEqual(['i1', 'i2', 'i3']);
  });

  it('does not undo a change that was made meanwhile', async () => {
    await using fleet = await Fleet.of(1, { stabilizationTimeMs: 2_000 });
    await fleet.add();
    await fleet.launch('i3', { autoJoin: false, autoRejoin: false });
    await after(500);
    await hangInCheck(fleet, 'i2');
    await fleet.node('i1').addNode('i3', 'memory', 3, { learner: true });
    expect(fleet.configuration.voters).toEqual(['i1']);
    fleet.syncMs = () => 2;
    await fleet.until(() => fleet.configuration.voters.includes('i2'));
    expect(fleet.configuration.learners).toEqual(['i3']);
  });
});
