import { expect, it, vi } from 'vitest';
import { votersOnly } from '../../../src/log/configuration.js';
import { Peers } from '../../../src/node/peers/peers.js';
import { addressOf } from '../support/cluster.js';
import { contextWith } from '../support/context.js';

const admit = { type: 'callRequest', method: 'admit', body: JSON.stringify({ id: 'a' }) };
const heartbeat = { type: 'heartbeatRequest' };
const elsewhere = { ...addressOf('b'), address: 'elsewhere' };
const fellow = {
  release: 14,
  origin: 'ours',
  incarnation: 'b1',
  leader: null,
  held: null,
  dials: addressOf('a'),
  unanswered: [],
};
const ofAnotherLeader = { ...fellow, dials: null, leader: 'z' };

/** The member b has not answered yet. */
function start(options = {}) {
  const state = { now: 0, sent: [], events: [], dialled: [], responders: [] };
  const configuration = votersOnly([{ ...addressOf('b'), incarnation: 'b1' }], 'ours');
  const log = { configurationIndex: 1, termAt: () => 1 };
  const replica = { id: 'a', term: 1, leadership: null, hasCluster: true, log, configuration, others: () => ['b'] };
  const ask = (_to, _method, _request, respond) => {
    state.events.push('probe');
    state.responders.push(respond);
  };
  const peers = new Peers(
    contextWith({
      replica,
      options: { peers: [], ...options },
      clock: { now: () => state.now },
      peerRpc: { on: () => {}, ask },
      transport: { addPeer: ({ address }) => state.dialled.push(address), removePeer: () => {} },
      underlyingTransport: { send: (_, message) => state.sent.push(message) },
      contacts: () => [],
      joinPlaces: () => [],
      ownAddress: () => addressOf('a'),
      heldStart: () => null,
      onAnswer: () => {},
      onReport: () => {},
      onLost: (id, reason) => {
        state.events.push('lost');
        peers.unreachable(id, reason);
      },
    }),
  );
  peers.sync();
  const answer = (report = fellow) => {
    if (state.responders.length === 0) peers.probe('b');
    state.responders.shift()(report);
  };
  return { state, replica, peers, answer };
}

it('a member is dialled at its stored address first, and then in turn at its configured one', () => {
  const { state, peers } = start({ peers: [elsewhere] });
  for (; state.now < 5_000; state.now += 10) peers.unreachable('b', 'refused');
  expect(state.dialled).toEqual(['memory', 'elsewhere', 'memory', 'elsewhere']);
});

it("a member's address in the registry is left once a node of another cluster answers there", () => {
  const { state, peers, answer } = start({ discovery: {} });
  vi.spyOn(peers.registry, 'find').mockReturnValue(elsewhere);
  peers.unreachable('b', 'refused');
  peers.heard({ id: 'b', incarnation: 'b2.1.x' }, admit);
  answer({ ...fellow, origin: 'theirs', incarnation: 'b2' });
  expect(state.dialled).toEqual(['memory', 'elsewhere', 'memory']);
  for (; state.now < 10_000; state.now += 1_000) peers.unreachable('b', 'refused');
  expect(state.dialled).toHaveLength(3);
});

it('an answer counts only for the address that was probed, because a copy may run at the next one', () => {
  const { state, peers, answer } = start({ peers: [elsewhere] });
  peers.send('b', heartbeat);
  peers.unreachable('b', 'refused');
  answer();
  expect(state).toMatchObject({ dialled: ['memory', 'elsewhere'], sent: [] });
  answer();
  expect(state.sent).toEqual([heartbeat]);
});

it('messages wait for the answer to one probe, and then leave in order', () => {
  const { state, peers, answer } = start();
  for (const message of [admit, heartbeat]) peers.send('b', message);
  expect(state).toMatchObject({ sent: [], events: ['probe'] });
  answer();
  expect(state.sent).toEqual([admit, heartbeat]);
});

it('vote requests and entries are not sent late', () => {
  const { state, peers, answer } = start();
  peers.send('b', { type: 'voteRequest' });
  peers.send('b', { type: 'appendRequest', blocks: [{}] });
  answer();
  expect(state.sent).toEqual([]);
});

it('messages that have waited for 3 s are reported as lost, and are never sent', () => {
  const { state, peers, answer } = start();
  peers.send('b', admit);
  peers.poll(3_000);
  expect(peers.linkOf('b').outage?.reason).toBe('it has not confirmed that it dials this process');
  answer();
  expect(state).toMatchObject({ sent: [], events: ['probe', 'lost', 'probe'] });
  expect(peers.linkOf('b').outage).toBeNull();
});

it('the messages for a member that is removed before it answers are dropped', () => {
  const { state, replica, peers, answer } = start();
  peers.send('b', heartbeat);
  replica.configuration = votersOnly([], 'ours');
  peers.sync();
  peers.poll(100);
  answer();
  expect(state.sent).toEqual([]);
});

it('a member that sends a request is probed at once, before there is a message for it', () => {
  const { state, peers } = start();
  peers.heard({ id: 'b', incarnation: 'b1.1.x' }, admit);
  expect(state.events).toEqual(['probe']);
});

it.each([
  { ...admit, body: JSON.stringify({ id: 'c' }) },
  ...['vote', 'append', 'heartbeat', 'snapshot', 'timeoutNow'].map((name) => ({ type: `${name}Request` })),
])('a member with another leader gets a probe instead of a $type that could bind it', (message) => {
  const { state, peers, answer } = start();
  answer(ofAnotherLeader);
  for (const one of [message, admit]) peers.send('b', one);
  expect(state).toMatchObject({ sent: [admit], events: ['probe', 'probe'] });
});

it('a member of 0.13.0, which states no release, gets only probes, until it is upgraded', () => {
  const { state, peers, answer } = start();
  peers.send('b', heartbeat);
  answer({ ...fellow, release: undefined });
  expect(peers.unanswered).toMatch(/b runs a release before 0.14.0.*Back up, stop all members/);
  expect(state.sent).toEqual([]);
  answer();
  expect([peers.unanswered, state.sent]).toEqual([null, [heartbeat]]);
});
