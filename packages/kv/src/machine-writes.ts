/**
 * The writes that the command of a state machine beside the map makes in its own log entry. They decide the results of
 * logged commands, so what is accepted here, and the checksum, must never change.
 */
import { crc32 } from 'node:zlib';
import { CommandRejected, type EntryContext } from '@raft/base';
import { type MapWrites, machineRejections, withCurrentPaths } from '@raft/base/internal';
import { type Fields, isObject, maxOperations, type Problem } from './checks/fields.js';
import { toWire } from './client/bytes.js';
import { withCompleteGuards } from './client/lock-guard.js';
import { plainValue, plainValueProblemOf } from './client/plain-value.js';
import { type TxnCommand, versionOf } from './protocol.js';
import { conditionProblem, operationProblem } from './requests/command-checks.js';
import type { KvStateMachine } from './state-machine.js';
import type { KvCondition } from './txn-types.js';
import { since } from './versions.js';

const stepTypes: readonly unknown[] = ['set', 'append', 'increment', 'delete', 'deleteRange', 'push'];
/** Only the map's clients set these. An independent push could fail alone, and leave half a command. */
const wireFields = ['encoding', 'isIndependent'];
/** A handler can make values of any size, which no client could have sent. */
const maxBytes = 1024 * 1024;

const trialPassed = Symbol('the trial has passed');

export class MachineWrites implements MapWrites {
  checksum = 0;
  #bytes = 0;
  readonly #lists: { readonly if: Fields[]; readonly then: Fields[] } = { if: [], then: [] };
  readonly #map: KvStateMachine;
  readonly #entry: EntryContext;

  constructor(map: KvStateMachine, entry: EntryContext) {
    this.#map = map;
    this.#entry = entry;
    this.#checkVersion(since.machineWrites);
  }

  get load(): number {
    const items = Math.max(this.#lists.if.length, this.#lists.then.length);
    return Math.max(items / maxOperations, this.#bytes / maxBytes);
  }

  add(given: unknown): void {
    if (!isObject(given) || !stepTypes.includes(given.type)) {
      throw new CommandRejected(
        `tx.add takes a step that writes: an object whose type is one of ${stepTypes.join(', ')}`,
      );
    }
    const text = this.#append('then', 'step', given, operationProblem);
    this.checksum = crc32(text, this.checksum);
  }

  require(given: unknown): void {
    if (!isObject(given)) {
      throw new CommandRejected("tx.require takes a condition, such as { key, exists: false } or a lock's guard");
    }
    // The casts are safe: a malformed condition passes unchanged, and is then checked.
    const [condition] = withCompleteGuards({ if: [given as KvCondition] }).if!;
    this.#append('if', 'condition', condition as Fields, conditionProblem);
  }

  check(): void {
    try {
      this.#apply(() => {
        throw trialPassed;
      });
    } catch (error) {
      if (error !== trialPassed) throw error;
    }
  }

  commit(): void {
    this.#apply(() => {});
  }

  /** Checks an item and adds it to a list. Returns its text, in which the order of its fields has no effect. */
  #append(list: 'if' | 'then', name: string, given: Fields, problemOf: (item: Fields) => Problem): string {
    const invalid = (problem: string): CommandRejected => new CommandRejected(`the ${name} is not valid: ${problem}`);
    const reserved = wireFields.find((field) => given[field] !== undefined);
    if (reserved !== undefined) throw invalid(`it must not have the field '${reserved}'`);
    let item: Fields;
    try {
      item = toWire({ ...given, value: plainValue(given.value, 'value') });
    } catch (error) {
      const problem = plainValueProblemOf(error);
      throw problem === undefined ? error : invalid(problem);
    }
    const problem = problemOf(item);
    if (problem !== undefined) throw invalid(problem);
    const fields = Object.entries(item).filter(([, field]) => field !== undefined);
    item = Object.fromEntries(fields);
    this.#checkVersion(versionOf({ type: 'txn', [list]: [item] }));
    const text = JSON.stringify(fields.sort(([a], [b]) => (a < b ? -1 : 1)));
    const bytes = this.#bytes + Buffer.byteLength(text);
    if (bytes > maxBytes || this.#lists[list].length === maxOperations) {
      const limits = `${maxOperations} steps and ${maxOperations} conditions, with ${maxBytes} bytes of JSON together`;
      throw new CommandRejected(`a command may have ${limits}. Split it up, or continue with tx.after`);
    }
    this.#bytes = bytes;
    this.#lists[list].push(item);
    return text;
  }

  #checkVersion(needed: number): void {
    const { clusterVersion } = this.#map;
    if (needed <= clusterVersion) return;
    const message = `the command's steps need version ${needed} of the map, and the cluster is at ${clusterVersion}`;
    throw new CommandRejected(message, { code: machineRejections.notDeployed });
  }

  #apply(beforeCommit: () => void): void {
    let hasFailed = false;
    try {
      // The cast is safe: `#append` has checked each item.
      this.#map.applyOrUndo({ type: 'txn', ...this.#lists } as unknown as TxnCommand, this.#entry, (isMet) => {
        hasFailed = !isMet;
        if (isMet) return beforeCommit();
        const message =
          'a condition of tx.require does not hold; nothing was changed. If it is the guard of a lock, that lock is lost';
        throw new CommandRejected(message, { code: machineRejections.conditionFailed });
      });
    } catch (error) {
      if (hasFailed || !(error instanceof CommandRejected)) throw error;
      const reason = { code: machineRejections.stepRejected, ofMap: error.reason };
      throw new CommandRejected(`the map has rejected a step: ${withCurrentPaths(error.message)}`, reason);
    }
  }
}
