import type { LookupOptions } from 'node:dns';
import type { LookupFunction } from 'node:net';
import { type Asker, Name, type NameParts } from './name.js';
import { resolveName } from './resolve.js';

/** Pods may get new names for years, so the names that were dialled longest ago are forgotten beyond this number. */
const maxNames = 256;

/** The name resolution of one dial. */
export interface NamedDial {
  /** For the option `lookup` of `net.connect`, which does not call it for an IP address. */
  readonly lookup: LookupFunction;
  /** Adds to the reason for a failed dial that the name's look-up has failed or is slow, if that is so. */
  explain(reason: string): string;
  /** Whether the dial went to addresses of an earlier look-up, which may since have passed to another host. */
  isInDoubt(): boolean;
  /** Call when the dial has succeeded or failed. No event follows. */
  end(): void;
}

/**
 * Resolves the host names that one transport or client dials. Every dial looks its name up, and uses the last known
 * addresses if that fails or takes more than 250 ms.
 */
export class Names {
  /** The name that was dialled last comes last. */
  readonly #names = new Map<string, Name>();
  readonly #parts: NameParts;

  constructor({ clock, retryMs, resolve = resolveName }: Omit<NameParts, 'resolve'> & Partial<NameParts>) {
    this.#parts = { clock, retryMs, resolve };
  }

  dial(events: Partial<Pick<Asker, 'onFailed' | 'onMoved'>>): NamedDial {
    let asked: { readonly name: Name; readonly asker: Asker } | undefined;
    let hasAddresses = false;
    let isInDoubt = false;
    let isOver = false;
    return {
      lookup: (host, options, done) => {
        if (isOver) return;
        const asker: Asker = {
          onResult: (result) => {
            if (!Array.isArray(result)) return done(result as Error, '');
            hasAddresses = true;
            isInDoubt = asked?.name.isConfirmed === false;
            if (options.all === true) done(null, [...result]);
            else done(null, result[0].address, result[0].family);
          },
          onFailed: () => !isOver && events.onFailed?.(),
          onMoved: () => !isOver && events.onMoved?.(),
        };
        asked = { name: this.#nameOf(host, options), asker };
        asked.name.ask(asker);
      },
      explain: (reason) => {
        const problem = asked?.name.problem;
        if (problem === undefined) return reason;
        return hasAddresses ? `${problem}; at its last known address: ${reason}` : problem;
      },
      isInDoubt: () => isInDoubt,
      end: () => {
        isOver = true;
        asked?.name.forget(asked.asker);
      },
    };
  }

  /** Says that the latest look-up of `host` has failed, or that the current one is slow. */
  problemOf(host: string): string | undefined {
    return this.#names.get(host)?.problem;
  }

  /** The last known addresses of `host`. */
  addressesOf(host: string): readonly string[] | undefined {
    return this.#names.get(host)?.addresses;
  }

  /** Stops the timers, and ignores the look-ups under way. */
  close(): void {
    for (const name of this.#names.values()) name.close();
    this.#names.clear();
  }

  #nameOf(host: string, options: LookupOptions): Name {
    const name = this.#names.get(host) ?? new Name(host, options, this.#parts);
    this.#names.delete(host);
    for (const [oldHost, old] of this.#names) {
      if (this.#names.size < maxNames) break;
      if (!old.isInUse) this.#names.delete(oldHost);
    }
    this.#names.set(host, name);
    return name;
  }
}
