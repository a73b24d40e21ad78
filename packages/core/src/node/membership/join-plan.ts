import { type Configuration, type PeerAddress, RaftError } from '@raft/base';
import type { Replica } from '../../consensus/replica.js';
import { memberOf } from '../../log/configuration.js';
import { placeText } from '../../log/places.js';
import { isLocal, isRemote } from '../../util/loopback.js';
import { statusOf } from '../loop/failure-detector.js';
import { type Plan, planAdd } from './changes.js';

/** Adds a node that asks for it with the option `join`. No operator has checked that request, so the leader does. */
export function planJoin(node: PeerAddress, replica: Replica): Plan {
  const add = planAdd(node);
  return (configuration) => {
    const member = memberOf(configuration, node.id);
    if (member !== undefined && placeText(member) === placeText(node)) return null;
    const obstacle = addressObstacle(node, configuration) ?? voterObstacle(replica);
    if (obstacle !== null) throw new RaftError('RAFT_INVALID_PEER', obstacle);
    return add(configuration);
  };
}

function addressObstacle(node: PeerAddress, { members }: Configuration): string | null {
  const { id } = node;
  const namesake = members.find((member) => member.id === id);
  if (namesake !== undefined) {
    return `'${id}' is a member at ${placeText(namesake)}: correct the id, or run replaceNode('${id}') with the new address`;
  }
  if (isLocal(node) && !members.every(isLocal)) {
    return `'${id}' gives the loopback address ${placeText(node)}, at which other machines cannot reach it: set advertiseAddress`;
  }
  const local = isRemote(node) ? members.find(isLocal) : undefined;
  if (local !== undefined) {
    return `member '${local.id}' has the loopback address ${placeText(local)}, at which '${id}' cannot reach it: restart it with an address that others can reach, or run updateNode('${local.id}')`;
  }
  const holder = members.find((member) => placeText(member) === placeText(node))?.id;
  if (holder === undefined) return null;
  return `member '${holder}' has the address ${placeText(node)}: correct the id or the address, or run removeNode('${holder}')`;
}

/** Nothing removes a node that has joined and died, so one that keeps returning under new ids would use up the majority. */
function voterObstacle(replica: Replica): string | null {
  // A new leader calls every member active at first, so the voter must also have answered it.
  const responds = (id: string): boolean =>
    statusOf(replica, id, replica.time.now) === 'active' && replica.leadership?.progress.get(id)?.match !== 0;
  const down = replica.configuration.voters.find((id) => id !== replica.id && !responds(id));
  return down === undefined ? null : `voter '${down}' does not respond: start it, or run removeNode('${down}')`;
}
