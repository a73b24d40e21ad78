import type { RaftError } from '../../../src/index.js';
import { votersOnly } from '../../../src/log/configuration.js';
import { AdmissionClient } from '../../../src/node/identity/admission-client.js';
import type { AdmissionRequest, AdmissionResponse, AdmissionResult } from '../../../src/node/loop/peer-payloads.js';
import type { PeerRpc } from '../../../src/node/loop/peer-rpc.js';
import { capabilities } from './capabilities.js';
import { after, clock } from './clock.js';
import { addressOf } from './cluster.js';
import { contextWith } from './context.js';

const retryAfterMs = 10;

const ids = ['a', 'b', 'c', 'd', 'e'];

function votersNamed(names: readonly string[]) {
  return votersOnly(names.map((id) => ({ ...addressOf(id), incarnation: '' })));
}

/**
 * One of five voters starts, with five entries and in term 2, or with a storage that was emptied; the others answer as `responses`
 * says, or are silent. With `later`, it asks again in the end, and gets those responses.
 */
export async function startingNode(
  responses: Readonly<Record<string, AdmissionResult>>,
  said: Partial<AdmissionResponse> = {},
  saidBy: Readonly<Record<string, Partial<AdmissionResponse>>> = {},
  { term = 2, isEmpty = false, isRemoved = false, later = null, rounds = 10, onRequest = null, responseMs = null } = {},
) {
  const configuration = isRemoved ? { ...votersNamed(ids.slice(1)), removed: ['a'] } : votersNamed(isEmpty ? [] : ids);
  const end = isEmpty ? { lastIndex: 0, configurationIndex: 0 } : { lastIndex: 5, configurationIndex: 3 };
  const log = { ...end, promised: null, termAt: () => 1, snapshot: null };
  const rest = { committedConfigurationIndex: 0, term, others: () => ids.slice(1) };
  const replica = { id: 'a', admitted: false, hasCluster: true, configuration, log, ...rest };
  const refused: RaftError[] = [];
  const electorate = { ...votersNamed(ids), index: 3, committedIndex: 3 };
  const nothing = {
    life: '',
    others: {},
    configuration: electorate,
    incarnation: '',
    counted: 0,
    term: 2,
    leads: false,
  };
  let current = responses;
  const ask = (
    id: string,
    _: string,
    request: AdmissionRequest,
    answered: (answer: AdmissionResponse) => void,
  ): void => {
    onRequest?.(id, request);
    const ruling = current[id];
    if (ruling === undefined) return;
    const respond = () => answered({ ...nothing, ...said, ...saidBy[id], ruling });
    if (responseMs === null) respond();
    else clock.setTimer(respond, responseMs());
  };
  const admission = new AdmissionClient(
    contextWith({
      capabilities,
      replica,
      peerRpc: { ask } as unknown as PeerRpc,
      life: { name: 'data.4.run', boot: 4, previous: null, admitted: (then) => then() },
      formerly: [],
      options: { heartbeatIntervalMs: retryAfterMs },
      onFailure: (error) => refused.push(error),
    }),
  );
  admission.start();
  const wasAdmittedAtOnce = admission.granted;
  await after(rounds * retryAfterMs);
  if (later !== null) {
    current = later;
    admission.askAgain();
  }
  admission.stop();
  return { wasAdmittedAtOnce, isAdmitted: admission.granted, rejection: refused[0]?.code };
}
