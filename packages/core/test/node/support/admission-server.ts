import type { Replica } from '../../../src/consensus/replica.js';
import { memoryStorage } from '../../../src/index.js';
import { votersOnly } from '../../../src/log/configuration.js';
import { AdmissionServer, type Answer, type Application } from '../../../src/node/identity/admission-server.js';
import { KnownBoots } from '../../../src/node/identity/known-boots.js';
import type { PeerRpc } from '../../../src/node/loop/peer-rpc.js';
import { capabilities } from './capabilities.js';
import { addressOf } from './cluster.js';

/** A follower of three, of which only what rules on those that have started is there; its entries are all of term 1. */
export async function follower({ term = 2, origin }: { readonly term?: number; readonly origin?: string } = {}) {
  const storage = memoryStorage();
  await storage.open();
  const members = ['a', 'b', 'c'].map((id) => ({ ...addressOf(id), incarnation: `${id}1` }));
  const replica = {
    id: 'a',
    admitted: true,
    hasCluster: true,
    configuration: votersOnly(members, origin),
    committedConfigurationIndex: 1,
    term,
    leadership: null,
    log: { lastIndex: 9, isWhole: true, configurationIndex: 9, termAt: () => 1 },
    options: { incarnation: 'a1' },
    others: () => [],
  } as unknown as Replica;
  const registry = new KnownBoots({ storage, replica, onFailure: () => {} });
  let rule: (application: Application) => Promise<Answer> = () => Promise.reject(new Error('no rules'));
  const peerRpc = {
    on: (_: string, answer: (from: null, application: Application) => Promise<Answer>) =>
      (rule = (application) => answer(null, application)),
  };
  new AdmissionServer({
    capabilities,
    replica,
    registry,
    peerRpc: peerRpc as unknown as PeerRpc,
    onForgotten: () => {},
    onMismatch: () => {},
  });
  return { registry, rule: (application: Application) => rule(application) };
}

/** Says that the member b has started, with data that it did not have before. */
export const fromB: Application = {
  id: 'b',
  life: 'b2.2.x',
  boot: 2,
  previous: null,
  term: 2,
  formerly: ['b1'],
  memberSince: null,
  origin: '',
  relay: false,
};
