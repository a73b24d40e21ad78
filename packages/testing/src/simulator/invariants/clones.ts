import { inspect } from '../engine/inspect.js';
import type { CloneChecks, Endpoint, Host, World } from '../model.js';

/**
 * Checks that no member records the boot of a clone, or commits its command. That no member stops is checked for every fault.
 *
 * A node that does not know a member's id answers any process (docs/internals/identity.md). So when such a node is about to send
 * to a clone, the clone is stopped first, and counted in `clonesExcused`.
 */
export class CloneChecker implements CloneChecks {
  /** Each clone's boot id, once it has reached a member. Clones that have ended stay, because their last messages may be on the way. */
  private readonly watched = new Map<Host, string | null>();
  private readonly commands = new Set<number>();

  constructor(private readonly world: World) {}

  add(clone: Host): void {
    this.watched.set(clone, null);
  }

  delete(clone: Host): void {
    this.watched.delete(clone);
  }

  newCommandId(): number {
    // The clients' ids are positive.
    const id = -1 - this.commands.size;
    this.commands.add(id);
    return id;
  }

  dialling(member: Endpoint, clone: Host): void {
    const members = inspect(member.run.node)?.replica.log.configuration.members ?? [];
    if (members.some(({ id }) => id === clone.id)) return;
    this.world.coverage.clonesExcused++;
    clone.crash(`before ${member.host.id} takes it for ${clone.id}, as it may`);
  }

  heard(from: Host, bootId: string): void {
    if (this.watched.has(from)) this.watched.set(from, bootId);
  }

  check(member: Host): void {
    for (const [clone, bootId] of this.watched) {
      if (bootId === null || member.disk.live.get(`p${clone.id}`)?.includes(bootId) !== true) continue;
      this.world.violate('copies are kept out', `${member.id} records the boot of ${clone.name}`);
    }
  }

  applied(member: Host, command: number): void {
    if (!this.commands.has(command)) return;
    this.world.violate('copies are kept out', `${member.id} applies the command ${command} of a clone`);
  }
}
