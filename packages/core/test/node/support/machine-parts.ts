import { silentLogger } from '../../../src/index.js';
import { MachineRunner } from '../../../src/node/apply/machine-runner.js';

/** The parts of an `Applier` that concern the state machine. */
export function machineParts(stateMachine, codec) {
  const runner = new MachineRunner({ stateMachine, hooks: {}, codec, applicationVersion: 1, logger: silentLogger });
  return { stateMachine, codec, runner };
}
