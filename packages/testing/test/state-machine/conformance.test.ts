import { EventEmitter, once } from 'node:events';
import { Readable } from 'node:stream';
import { setImmediate as turn } from 'node:timers/promises';
import type { AppliedEntry } from '@raft/core';
import { describe, expect, it } from 'vitest';
import { stateMachineConformance } from '../../src/state-machine/index.js';
import { failures } from './failures.js';
import { ForgetfulTally, LateTally, MergingTally, RandomTally, Tally, tallyWorkload, type Vote } from './tally.js';

stateMachineConformance({ create: () => new Tally(), ...tallyWorkload }, { describe, it });

describe('the kit finds', () => {
  it('a snapshot that is taken when it is read', async () => {
    expect(await failures(() => new LateTally())).toContain(
      'captures the state at the call, even if commands are applied while the snapshot is read',
    );
  });

  it('nothing wrong with such a snapshot if the class lets commands wait for it', async () => {
    expect(await failures(() => Object.assign(new LateTally(), { concurrentSnapshot: false }))).toEqual([]);
  });

  describe('a malformed command', () => {
    const malformed = 'applies or rejects null, {} and commands with a field missing';
    const reading = (read, methods) => () => {
      const tally = Object.assign(new Tally(), methods);
      const apply = tally.apply.bind(tally);
      return Object.assign(tally, { apply: (entry) => apply({ ...entry, read: read(entry.command) }) });
    };

    it.each([
      ['null', (command) => command.for],
      ['one with a field missing', (command) => command?.for && command.count.toFixed()],
    ])('that makes apply throw: %s', async (_, read) => {
      expect(await failures(reading(read))).toEqual([malformed]);
    });

    it('that never reaches apply to be harmless', async () => {
      const validate = (command) => typeof command?.for === 'string';
      expect(await failures(reading((command) => command.for.length, { validate }))).toEqual([]);
    });
  });

  it('randomness', async () => {
    expect(await failures(() => new RandomTally())).toContain('gives the same results for the same commands');
  });

  it('what is missing from a snapshot', async () => {
    class LosesEve extends Tally {
      protected override captured(): string {
        return JSON.stringify([...this.votes].filter(([name]) => name !== 'eve'));
      }
    }
    expect(await failures(() => new LosesEve())).toContain('restores a snapshot from chunks of any size');
    expect(await failures(() => new ForgetfulTally())).toEqual([]);
  });

  it('what expires by the machine’s own clock', async () => {
    class Expires extends Tally {
      private until = 0;
      override apply(entry: AppliedEntry<Vote>): number {
        const isOver = Date.now() >= this.until;
        this.until = Date.now() + 3_600_000;
        return super.apply(entry) + (isOver ? 0 : 1_000);
      }
    }
    expect(await failures(() => new Expires())).toContain('gives the same results for the same commands');
  });

  it('nothing wrong with dates that the test has made', async () => {
    const since = new Date(0);
    class Dated extends Tally {
      override apply(entry: AppliedEntry<Vote>): number {
        return super.apply(entry) + (since instanceof Date ? 0 : 1_000);
      }
    }
    expect(await failures(() => new Dated())).toEqual([]);
  });

  it('what is left over after a restore', async () => {
    class Keeps extends MergingTally {
      protected override captured(): string {
        return JSON.stringify([...this.votes].slice(1));
      }
    }
    expect(await failures(() => new Keeps())).not.toEqual([]);
  });

  it('use of the wall clock, and queries with side effects', async () => {
    class Curious extends Tally {
      private readonly asked = new Set<string>();
      override query(name: string): number {
        this.asked.add(name);
        return super.query(name);
      }
      override apply(entry: AppliedEntry<Vote>): number {
        return super.apply(entry) + (this.asked.has(entry.command.for) ? 1_000 : 0);
      }
    }
    class Dates extends Tally {
      override apply(entry: AppliedEntry<Vote>): number {
        return super.apply(entry) + Math.floor(Date.now() / 3_600_000);
      }
    }
    expect(await failures(() => new Dates())).toContain('gives the same results for the same commands');
    expect(await failures(() => new Curious())).toContain('is not changed by queries');
  });

  it('a digest that a restore forgets', async () => {
    class Summed extends Tally {
      private sum = 0;
      override apply(entry: AppliedEntry<Vote>): number {
        const total = super.apply(entry);
        this.sum += entry.command.count;
        return total;
      }
      digest(): number {
        return this.sum;
      }
    }
    expect(await failures(() => new Summed())).toEqual(['gives equal digests for equal states, if it has digest()']);
  });
});

describe('on an asynchronous database, the kit', () => {
  /** A command takes longer than the store of the snapshot's index. */
  class Remote extends Tally {
    async apply(entry) {
      await turn();
      await turn();
      return super.apply(entry);
    }
  }

  it('finds a capture after an await, although it is faster than a command', async () => {
    class Late extends Remote {
      async *snapshot() {
        await turn();
        yield* super.snapshot();
      }
    }
    expect(await failures(() => new Late())).toEqual([
      'captures the state at the call, even if the first step of the stream is slow',
    ]);
  });

  class ReturnsStream extends Remote {
    async snapshot() {
      await turn();
      return Readable.from([Buffer.from(this.captured())]);
    }
  }
  class CapturesFirst extends Remote {
    async *snapshot() {
      const text = this.captured();
      await turn();
      yield Buffer.from(text);
    }
  }
  class Queued extends Tally {
    last = Promise.resolve();
    enqueue(work) {
      const done = this.last.then(() => turn()).then(work);
      this.last = done.catch(() => {});
      return done;
    }
    apply(entry) {
      return this.enqueue(() => super.apply(entry));
    }
    async *snapshot() {
      yield Buffer.from(await this.enqueue(() => this.captured()));
    }
  }
  class AwaitsOpen extends Tally {
    async open() {}
    async apply(entry) {
      await this.open();
      return super.apply(entry);
    }
    async *snapshot() {
      await this.open();
      yield Buffer.from(this.captured());
    }
  }
  it.each(Object.entries({ ReturnsStream, CapturesFirst, Queued, AwaitsOpen }))('passes %s', async (_, Right) => {
    expect(await failures(() => new Right())).toEqual([]);
  });

  it.each([
    ['loses its bytes', '[]'],
    ['fails', 'no JSON'],
  ])('passes a stream that %s only because the delay makes it miss an event', async (_, missed) => {
    class Listens extends Remote {
      async *snapshot() {
        const source = new EventEmitter();
        const text = this.captured();
        setImmediate(() => {
          source.emit('open');
          setImmediate(() => source.emit('data', text));
        });
        await once(source, 'open');
        const [data] = await Promise.race([once(source, 'data'), turn().then(() => turn([missed]))]);
        yield Buffer.from(data);
      }
    }
    expect(await failures(() => new Listens())).toEqual([]);
  });
});
