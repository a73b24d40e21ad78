import type { ApplyOptions, ReadOptions, ReadResult, StateMachine } from '@raft/base';
import type { KvPrincipal } from '../access/types.js';
import type { EtcdFailed, EtcdRead, EtcdResult, EtcdWrite } from '../etcd/types.js';
import { inProcess } from '../protocol.js';
import { applyOnce, type KvNode, query } from './node.js';

/** Applies a write request of etcd's protocol at most once, even if it is retried after a change of leader. */
export function writeEtcd<W extends EtcdWrite>(
  node: KvNode,
  request: W,
  options?: ApplyOptions,
  principal?: KvPrincipal,
): Promise<EtcdResult<W['op']> | EtcdFailed> {
  return applyOnce(node, { type: 'etcd', request }, options, principal).then(
    ({ value }) => value as EtcdResult<W['op']> | EtcdFailed,
  );
}

export function readEtcd<R extends EtcdRead>(
  node: KvNode,
  request: R,
  options?: ReadOptions,
  principal?: KvPrincipal,
): Promise<ReadResult<EtcdResult<R['op']> | EtcdFailed>> {
  return query(node, { type: 'etcd', request, [inProcess]: true }, options, principal);
}

/** Whether a state machine is the map, or wraps it and passes on its versions and watches. */
export function isMap(machine: Pick<StateMachine<never>, 'versionOf' | 'openWatch'>): boolean {
  // Recognize the map by the versions that it reports for two of its command types. Another state machine may throw for
  // types that it does not know.
  const probed: Pick<StateMachine, 'versionOf'> = machine;
  const versionOf = (type: string): number | undefined => probed.versionOf?.({ type });
  try {
    return machine.openWatch !== undefined && versionOf('set') === 1 && (versionOf('etcd') ?? 0) > 1;
  } catch {
    return false;
  }
}
