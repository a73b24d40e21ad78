import {
  commandTypeOf,
  commandTypesOf,
  encodeExactly,
  neededVersionOf,
  validateWith,
  wakeTimeOf,
} from '@raft/base/internal';
import { type Codec, RaftError, type StateMachine } from '@raft/core';
import { display } from '../linearizability/canonical.js';
import type { Cases, Samples } from './samples.js';
import { outcome } from './steps.js';

/** How many sample commands are also sent with a field missing, and with how many of their fields at most. */
const steps = 60;
const maxFields = 32;

/** The test of commands that a caller can send by mistake. */
export function malformedCases<C, R, Q, A>(samples: Samples<C, R, Q, A>): Cases {
  return {
    'applies or rejects null, {} and commands with a field missing': async () => {
      const machine = samples.subject.create();
      let index = 0;
      for (const sample of samples.commands(19).slice(0, steps)) {
        for (const sent of [null, {}, ...withoutOneField(sample).slice(0, maxFields), sample]) {
          const logged = asLogged(machine, samples.codec, sent as C);
          if (logged === undefined) continue;
          await outcome(machine, logged.command, ++index);
          mustHaveWakeTime(machine, sent);
        }
      }
    },
  };
}

/** The copies of a value that each lack one property, at any depth. */
function withoutOneField(value: unknown): unknown[] {
  if (Array.isArray(value)) return withoutOneField(value[0]).map((first) => value.with(0, first));
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype) return [];
  const fields = Object.entries(value);
  const lacking = fields.map((_, i) => Object.fromEntries(fields.toSpliced(i, 1)));
  const nested = fields.flatMap(([name, field]) => withoutOneField(field).map((part) => ({ ...value, [name]: part })));
  return [...lacking, ...nested];
}

/** The command as `apply` would get it; undefined if a node rejects it before the log. */
function asLogged<C, R, Q, A>(machine: StateMachine<C, R, Q, A>, codec: Codec<C>, sent: C): { command: C } | undefined {
  try {
    const command = codec.decode(encodeExactly(sent, codec));
    validateWith(machine, command);
    neededVersionOf(machine, command);
    const isListed = commandTypesOf(machine)?.some((type) => type === commandTypeOf(command)) ?? true;
    return isListed ? { command } : undefined;
  } catch {
    return undefined;
  }
}

function mustHaveWakeTime(machine: Pick<StateMachine, 'nextWakeTime'>, command: unknown): void {
  try {
    wakeTimeOf(machine);
  } catch (cause) {
    const what = `nextWakeTime() failed after the command ${display(command)}: ${RaftError.from(cause).message}`;
    throw new Error(`${what}. That would stop every node`, { cause });
  }
}
