import { setTimeout as sleep } from 'node:timers/promises';
import type { ConfiguredNode, CreateNodeOptions } from '@raft/config';
import type { Profile } from '../directory/profile.js';
import { createMachine } from '../machines/code.js';
import { MapWithMachines } from '../machines/map-with-machines.js';
import type { LoadedMachine, Machines } from '../machines/source.js';
import { createMember, orFail } from './create.js';
import { type MemberSettings, presetsOf, sourcesOf } from './sources.js';
import { untilCurrent } from './until-current.js';

/** The objects that a member needs besides its settings. They cannot be sent to another thread. */
export interface MemberParts
  extends Machines<LoadedMachine>,
    Pick<CreateNodeOptions, 'storage' | 'transport' | 'discovery' | 'logger' | 'logTo'> {}

export interface StartedMember {
  readonly node: ConfiguredNode;
  readonly profile: Profile;
  /** Resolves once the member has the cluster's current state. */
  current(signal: AbortSignal | undefined, reword?: (advice: string) => string): Promise<void>;
  /** Waits a moment for the cluster to reach the versions of this process's state machines. */
  deployed(signal: AbortSignal): Promise<void>;
}

/**
 * How long a start waits for the leader to activate new state machines. The wait times out while other members lack
 * them.
 */
const deployWithinMs = 3_000;

/** Starts the member of `joinCluster`. On failure, it closes everything before it rejects. */
export async function startMember(
  settings: MemberSettings,
  parts: MemberParts,
  beforeStart: (node: ConfiguredNode) => void = () => {},
): Promise<StartedMember> {
  const { stateMachine: _, machines: __, ...others } = parts;
  const sources = await sourcesOf(settings);
  const machine = await createMachine(parts);
  const combined = machine.stateMachine instanceof MapWithMachines ? machine.stateMachine : undefined;
  const { bootstrapExpect } = settings;
  const founding = parts.discovery && bootstrapExpect !== undefined && { bootstrapExpect };
  const options = { presets: presetsOf(settings), ...others, ...machine, ...founding };
  const { node, guard, warn, start } = await createMember(sources, options, settings);
  await orFail(node, () => beforeStart(node));
  await start();
  const record = (): void => guard.record(Object.keys(combined?.versions ?? {}));
  async function current(signal: AbortSignal | undefined, reword = (advice: string) => advice): Promise<void> {
    await untilCurrent(node, (why) => warn(reword(why)), signal);
    await node.confirmState().catch((error: unknown) => Promise.reject(node.failure ?? error));
    record();
    if (combined !== undefined) combined.onVersions = record;
  }
  async function deployed(signal: AbortSignal): Promise<void> {
    for (let waitedMs = 0; combined?.isDeployed === false && waitedMs < deployWithinMs; waitedMs += 20) {
      await sleep(20, null, { signal });
    }
  }
  return { node, profile: guard.profile, current, deployed };
}
