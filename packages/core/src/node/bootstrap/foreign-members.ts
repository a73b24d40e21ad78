import type { Replica } from '../../consensus/replica.js';
import { memberOf } from '../../log/configuration.js';
import type { Place } from '../loop/peer-payloads.js';
import { isSamePlace } from './discovered-peers.js';

/** The members whose nodes were rejected for having another cluster's data. Such a node stops before a probe finds that out. */
export class ForeignMembers {
  readonly #replica: Pick<Replica, 'configuration'>;
  readonly #places = new Map<string, Place>();

  constructor(replica: Pick<Replica, 'configuration'>) {
    this.#replica = replica;
  }

  add(id: string): void {
    const member = memberOf(this.#replica.configuration, id);
    if (member !== undefined) this.#places.set(id, member);
  }

  /** Call it when the configuration has changed. A member that is added again may have other data. */
  forgetRemoved(): void {
    for (const id of this.#places.keys()) if (!this.has(id)) this.delete(id);
  }

  delete(id: string): void {
    this.#places.delete(id);
  }

  /** False once the member has another address. */
  has(id: string): boolean {
    const place = this.#places.get(id);
    const member = memberOf(this.#replica.configuration, id);
    return place !== undefined && member !== undefined && isSamePlace(place, member);
  }
}
