import type { InstanceWarnings } from '../../contracts/machine-hooks.js';
import { isMethod } from '../../util/optional-methods.js';
import { warnUser } from '../../util/warn-user.js';
import type { NodeOptions } from '../context/context.js';

const guide = 'see docs/guides/state-machine-class.md#the-rules';

/**
 * The text of a promise or another object. It is looked for in the text, because that is all that the node gets of the
 * state machines beside the map. The text itself is still sent and stored, as members of other releases do.
 */
const objectText = /\[object \w+\]/;

/** For each instance of a state machine in this process: the node that last took over its state. */
const owners = new WeakMap<object, symbol>();
const knownAsReused = new WeakSet<object>();

/** Warns once of each mistake in a state machine that the node can see. The node goes on: the program may still work. */
export class MachineWarnings implements InstanceWarnings {
  /** Stands for this node in `owners`, which must not keep the node in memory. */
  readonly #token = Symbol('node');
  readonly #given = new Set<string>();
  #hasChanged = false;

  /** @param part the name of a state machine beside the map. Default: the node's own state machine. */
  constructor(
    private readonly options: Pick<NodeOptions, 'logger' | 'code'>,
    private readonly instance: object,
    private readonly part?: string,
  ) {}

  /** Warns of a digest that is the same for every state. */
  checkDigests(digests: readonly string[]): void {
    if (!digests.some((digest) => objectText.test(digest))) return;
    this.#once(
      'the digest of a state machine is a promise or another object, so a member whose state differs goes unnoticed. Make it synchronous, and return a string or a number',
      'RaftDigestWarning',
    );
  }

  /** `nextWakeTime` has returned something that converts to no number. */
  invalidWakeTime(): void {
    this.#once(
      'nextWakeTime() of the state machine has returned a promise or NaN, so onWake() is not called. Make it synchronous, and return a number or undefined',
    );
  }

  lateRead(): void {
    this.#once(
      `restore() of ${this.options.code.describe(this.part)} resolved while it was still reading the snapshot, so the rest of the snapshot can undo acknowledged writes. Let restore() await the end of its stream, and start the node again: ${guide}`,
    );
  }

  restored(): void {
    owners.set(this.instance, this.#token);
  }

  changing(): void {
    if (!this.#hasChanged) this.#checkOwner();
  }

  #checkOwner(): void {
    const { instance } = this;
    const owner = owners.get(instance) ?? this.#token;
    owners.set(instance, this.#token);
    this.#hasChanged = true;
    if (owner === this.#token || knownAsReused.has(instance)) return;
    // A persistent state machine may be used again, because it tells the node which entries it has.
    if ('lastApplied' in instance && isMethod(instance.lastApplied)) return;
    knownAsReused.add(instance);
    this.#once(
      `another node has already used this instance of ${this.options.code.describe(this.part)}. Unless its state was reset, commands are applied to it twice. Give every node a new instance, also for a restart: ${guide}`,
    );
  }

  #once(message: string, type?: string): void {
    if (this.#given.has(message)) return;
    this.#given.add(message);
    warnUser(this.options.logger, message, type);
  }
}
