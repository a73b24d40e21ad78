import type { NodeContext } from '../context/context.js';
import { ApplyCall } from './apply-call.js';
import { checkCommand, encodeCommand } from './commands.js';
import type { Proposals } from './proposals.js';

export interface MemberCommandsParts<C, R> extends NodeContext<C, R> {
  readonly proposals: Pick<Proposals<R>, 'add'>;
}

/**
 * Proposes the commands that the state machine wants to send on this member's behalf (`MachineHooks.memberCommand`),
 * one at a time.
 */
export class MemberCommands<C, R> {
  private nextAt = 0;
  private version = 1;

  constructor(private readonly parts: MemberCommandsParts<C, R>) {}

  /** Call it after each batch of entries. A new cluster then has its members' facts at once, and not only at the next tick. */
  applied(version: number): void {
    if (version === this.version) return;
    this.version = version;
    this.poll(this.parts.clock.now());
  }

  /**
   * Asks the state machine for such a command, and proposes it. Call it on every tick; it proposes at most one per
   * election timeout.
   */
  poll(now: number): void {
    const { replica, proposals, options } = this.parts;
    const { hooks, electionTimeoutMaxMs: timeoutMs } = options;
    if (hooks.memberCommand === undefined || now < this.nextAt) return;
    if (replica.leader === null || !replica.admitted) return;
    const command = hooks.memberCommand({ nodeId: replica.id, members: [replica.id, ...replica.others()] }) as
      | C
      | undefined;
    if (command === undefined) return;
    // The result is ignored. After the election timeout, the state shows whether the command is still needed.
    this.nextAt = now + timeoutMs;
    const ignore = (): void => {};
    const data = Buffer.from(encodeCommand(command, options));
    const call = new ApplyCall<R>(data, '', undefined, true, () => true, ignore, ignore);
    call.needs = checkCommand(command, data, options);
    proposals.add(call, { urgent: true }, timeoutMs);
  }
}
