import { expect, it, vi } from 'vitest';
import { Solo } from '../harness/solo.js';

it.each([
  ['a voter of three', 'readIndexResponse', {}],
  ['a learner', 'heartbeatRequest', { from: 'l' }],
  ['a voter in an older term', 'heartbeatRequest', { termsBehind: 1 }],
  ['a voter of four', 'heartbeatRequest', { voters: [...'abcd'] }],
  ['a voter, before a commit in this term,', undefined, { acknowledged: [] }],
])(
  'a leader answers a read index request directly only if it needs no further confirmation: for %s, it first sends %s',
  (_, type, shape) => {
    const { from = 'b', termsBehind = 0, voters = [...'abc'], acknowledged = [...'bc'] } = shape;
    const solo = new Solo({ voters, learners: ['l'] });
    solo.lead('b', 'c');
    const { term, log } = solo.replica;
    const accepted = { type: 'appendResponse', term, round: 0, accepted: true, hintIndex: 0, hintTerm: 0 };
    for (const id of acknowledged) solo.answer(id, { ...accepted, index: log.lastIndex });
    const [first] = solo.answer(from, { type: 'readIndexRequest', term: term - termsBehind, id: 1 });
    expect(first?.message.type).toBe(type);
  },
);

it.each([
  ['b', 'readIndexResponse'],
  ['c', 'heartbeatRequest'],
  ['d', 'heartbeatRequest'],
])(
  'during a change of voters from a, b, c to a, b, d, leader a reacts to a read request from %s by sending %s',
  (from, type) => {
    const solo = new Solo({ learners: ['d'] });
    solo.lead('b', 'c');
    const { term, log, configuration } = solo.replica;
    solo.answer('b', {
      type: 'appendResponse',
      term,
      round: 0,
      accepted: true,
      hintIndex: 0,
      hintTerm: 0,
      index: log.lastIndex,
    });
    const joint = { ...configuration, voters: [...'abd'], oldVoters: [...'abc'] };
    vi.spyOn(solo.replica, 'configuration', 'get').mockReturnValue(joint);
    expect(solo.answer(from, { type: 'readIndexRequest', term, id: 1 })[0].message.type).toBe(type);
  },
);
