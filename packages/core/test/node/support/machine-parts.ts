import { silentLogger } from '../../../src/index.js';
import { MachineRunner } from '../../../src/node/apply/machine-runner.js';
import { NodeCode } from '../../../src/node/config/node-code.js';
import { MachineCalls } from '../../../src/node/telemetry/machine-calls.js';
import { clock } from './clock.js';

/** The parts of an `Applier` that concern the state machine. */
export function machineParts(stateMachine, codec) {
  const runner = new MachineRunner({
    stateMachine,
    hooks: {},
    codec,
    applicationVersion: 1,
    code: new NodeCode(stateMachine, {}),
    logger: silentLogger,
    clock,
  });
  return { stateMachine, codec, runner, machineCalls: new MachineCalls({ clock, logger: silentLogger }) };
}
