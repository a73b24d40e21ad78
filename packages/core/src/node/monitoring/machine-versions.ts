import type { MachineInfo, NodeInfo } from '@raft/base';
import type { MachineHooks, PartVersions } from '@raft/base/internal';
import type { MemberCodes } from '../limits/member-codes.js';

/** The name under which a state machine is shown if it runs in place of the key-value map. */
export const soleName = 'stateMachine';

type Hooks = Pick<MachineHooks, 'parts' | 'access'>;

/** Whether the node runs one state machine in place of the key-value map, which is recognized by its `access` hook. */
export const isSole = (hooks: Hooks): boolean => hooks.access === undefined && hooks.parts === undefined;

/** The versions of the application's own state machines. The built-in key-value map is left out. */
export function ownVersions(hooks: Hooks, applicationVersion: number, parts: PartVersions = {}): PartVersions {
  return isSole(hooks) ? { [soleName]: applicationVersion } : parts;
}

/** Each state machine that the cluster (`current`), this process (`own`) or a member has. */
export function machinesOf(
  nodes: readonly NodeInfo[],
  { own, current }: { readonly own: PartVersions; readonly current: PartVersions },
  memberCodes: Pick<MemberCodes, 'versionOf'>,
): readonly MachineInfo[] {
  const tables = [current, own, ...nodes.map(({ machines }) => machines ?? {})];
  return [...new Set(tables.flatMap(Object.keys))].sort().map((name) => {
    const version = current[name] ?? 0;
    const latestVersion = Math.max(...tables.map((table) => table[name] ?? 0));
    // A member that is down blocks every version increase. It does not block the start of a state machine that it last
    // reported having.
    const allowedBy = ({ id, machines }: NodeInfo): number =>
      version === 0 ? memberCodes.versionOf(id, name, { isStart: true }) : (machines?.[name] ?? 0);
    const holders = latestVersion > version ? nodes.filter((node) => allowedBy(node) < latestVersion) : [];
    return { name, version, latestVersion, heldBackBy: holders.map(({ id }) => id) };
  });
}
