import { expect, it } from 'vitest';
import type { Replica } from '../../src/consensus/replica.js';
import { type Clock, memoryStorage, type RaftError, silentLogger } from '../../src/index.js';
import { votersOnly } from '../../src/log/configuration.js';
import { Admission } from '../../src/node/identity/admission-client.js';
import { AdmissionServer, type Answer, type Application } from '../../src/node/identity/admission-server.js';
import { KnownBoots } from '../../src/node/identity/known-boots.js';
import type { PeerRpc } from '../../src/node/loop/peer-rpc.js';
import { capabilities } from '../node/support/capabilities.js';
import { addressOf } from '../node/support/cluster.js';

/**
 * A node tells the others its boot number again when nobody leads, and when the number was raised. Told in the wrong
 * order, as after a connection was replaced, the lower one is answered with `outdated`: the node ended itself.
 */
it('a node goes on when its former boot number arrives after the present one', () => {
  const answers: ((answer: Answer) => void)[] = [];
  const refused: RaftError[] = [];
  const life = { name: 'data.4.run', boot: 4, previous: null, admitted: () => {} };
  const configuration = votersOnly(['a', 'b', 'c'].map((id) => ({ ...addressOf(id), incarnation: '' })));
  const log = { lastIndex: 1, promised: null, termAt: () => 1 };
  const admission = new Admission({
    capabilities,
    replica: { id: 'a', admitted: true, configuration, log, term: 2, others: () => ['b'] } as unknown as Replica,
    peerRpc: {
      ask: (_: string, __: string, ___: unknown, answered: (answer: Answer) => void) => answers.push(answered),
    } as unknown as PeerRpc,
    clock: { setTimer: () => ({ cancel: () => {} }) } as unknown as Clock,
    logger: silentLogger,
    life,
    formerly: [],
    retryAfterMs: 1,
    syncWrites: true,
    onRefused: (error) => void refused.push(error),
  });
  const outdated: Answer = {
    life: life.name,
    ruling: 'outdated',
    others: {},
    configuration: { ...configuration, index: 1, committedIndex: 1 },
    incarnation: '',
    counted: 0,
    leads: false,
    term: 2,
  };
  admission.askAgain();
  life.boot = 5;
  answers[0]!(outdated);
  expect(refused).toEqual([]);
  admission.askAgain();
  answers[1]!(outdated);
  expect(refused).toMatchObject([{ code: 'RAFT_IDENTITY_CONFLICT' }]);
});

/** Found by the simulator (seed 178): a member that had been blocked relayed the question about the former number. */
it('what others have said of the former boot number is not passed on as said of the present one', async () => {
  const storage = memoryStorage();
  await storage.open();
  const configuration = votersOnly(['a', 'b', 'c'].map((id) => ({ ...addressOf(id), incarnation: '' })));
  const log = { lastIndex: 1, isWhole: true, termAt: () => 1 };
  const replica = { id: 'b', admitted: true, configuration, log, term: 2, leadership: null, others: () => ['a', 'c'] };
  let rule: (application: Application) => Promise<Answer> = () => Promise.reject(new Error('no rules'));
  const peerRpc = {
    on: (_: string, answer: (from: null, application: Application) => Promise<Answer>) =>
      (rule = (application) => answer(null, application)),
    ask: (_: string, __: string, { boot }: Application, answered: (answer: Pick<Answer, 'ruling'>) => void) =>
      answered({ ruling: boot === 4 ? 'outdated' : 'accepted' }),
  } as unknown as PeerRpc;
  const registry = new KnownBoots({ storage, replica: replica as unknown as Replica, onFailure: () => {} });
  new AdmissionServer({
    capabilities,
    replica: replica as unknown as Replica,
    registry,
    peerRpc,
    onForgotten: () => {},
  });
  const data = { id: 'a', life: 'data.4.run', previous: null, term: 2, formerly: [], memberSince: null, origin: '' };
  expect((await rule({ ...data, boot: 4, relay: true })).others).toEqual({ c: 'outdated' });
  expect((await rule({ ...data, boot: 5, relay: false })).others).toEqual({});
});
