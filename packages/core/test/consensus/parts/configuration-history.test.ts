import type { Configuration } from '@raft/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  ConfigurationHistory,
  decodeConfiguration,
  emptyConfiguration,
  encodeConfiguration,
  isVoter,
  votersOnly,
} from '../../../src/log/configuration.js';
import { configurationOf, member } from '../harness/index.js';

/** A configuration that is identified by its only voter. */
const configuration = (n: number): Configuration => configurationOf({ voters: [`v${n}`] });

const operations = fc.array(
  fc.oneof(
    fc.record({ type: fc.constant('append' as const), gap: fc.integer({ min: 1, max: 4 }) }),
    fc.record({ type: fc.constant('truncate' as const), back: fc.nat(10) }),
    fc.record({ type: fc.constant('compact' as const), ahead: fc.nat(6) }),
  ),
  { maxLength: 60 },
);

describe('the configurations of a log, compared with a list as the model', () => {
  it('give the current configuration and the one at any index, also after a truncation', async () => {
    await fc.assert(
      fc.property(operations, fc.nat(5), (run, base) => {
        const history = new ConfigurationHistory({ index: base, configuration: configuration(0) });
        let model = [{ index: base, configuration: configuration(0) }];
        let last = base;
        let start = base;
        let made = 0;
        for (const step of run) {
          if (step.type === 'append') {
            last += step.gap;
            const next = { index: last, configuration: configuration(++made) };
            history.append(next.index, next.configuration);
            model.push(next);
          } else if (step.type === 'truncate') {
            const from = Math.max(start + 1, last - step.back);
            const kept = model.filter(({ index }, i) => i === 0 || index < from);
            expect(history.truncateFrom(from)).toBe(kept.length !== model.length);
            model = kept;
            last = Math.min(last, from - 1);
          } else {
            start = Math.min(last, start + step.ahead);
            history.compactTo(start);
            const at = model.findLastIndex(({ index }) => index <= start);
            model = model.slice(Math.max(0, at));
          }
          expect(history.last.index).toBe(model.at(-1)!.index);
          expect(history.last.configuration).toEqual(model.at(-1)!.configuration);
          for (let index = start; index <= last + 1; index++) {
            expect(history.at(index)).toEqual(model.findLast((placed) => placed.index <= index) ?? model[0]);
          }
        }
      }),
    );
  });

  it('a configuration is rolled back when its entry is truncated', () => {
    const history = new ConfigurationHistory();
    history.append(1, configuration(1));
    history.append(5, configuration(2));
    expect(history.truncateFrom(6)).toBe(false);
    expect(history.truncateFrom(5)).toBe(true);
    expect(history.last.configuration).toEqual(configuration(1));
  });

  it('a truncation can roll back to a configuration whose entry was compacted', () => {
    const history = new ConfigurationHistory();
    history.append(1, configuration(1));
    history.append(5, configuration(2));
    history.append(9, configuration(3));
    history.compactTo(7);
    history.truncateFrom(8);
    expect(history).toMatchObject({ last: { index: 5, configuration: configuration(2) } });
  });

  it('a truncation never removes the base configuration', () => {
    const history = new ConfigurationHistory({ index: 5, configuration: configuration(1) });
    expect(history.truncateFrom(1)).toBe(false);
    expect(history.last.configuration).toEqual(configuration(1));
  });

  it('a configuration that is appended out of order is rejected', () => {
    const history = new ConfigurationHistory({ index: 5, configuration: configuration(1) });
    expect(() => history.append(5, configuration(2))).toThrow(/configuration 5 after 5/);
  });

  it('the history starts empty', () => {
    expect(new ConfigurationHistory().last.configuration).toBe(emptyConfiguration);
    expect(isVoter(emptyConfiguration, 'a')).toBe(false);
  });
});

describe('a configuration as bytes', () => {
  const ids = fc.uniqueArray(fc.string({ minLength: 1, maxLength: 8 }), { maxLength: 5 });

  it('survives a round trip, and equal configurations give equal bytes', async () => {
    await fc.assert(
      fc.property(ids, fc.option(ids, { nil: undefined }), ids, (voters, oldVoters, learners) => {
        const shape = oldVoters === undefined ? { voters, learners } : { voters, oldVoters, learners };
        const bytes = encodeConfiguration(configurationOf(shape));
        expect(decodeConfiguration(bytes)).toEqual(configurationOf(shape));
        expect(encodeConfiguration(decodeConfiguration(bytes))).toEqual(bytes);
      }),
    );
  });

  it('is rejected if the bytes are not a valid configuration', () => {
    const odd = [null, 5, [], {}, { members: [], voters: [1], oldVoters: null, learners: [] }];
    for (const value of odd) {
      expect(() => decodeConfiguration(Buffer.from(JSON.stringify(value)))).toThrow(/this release does not know/);
    }
  });

  it('has its initial voters sorted', () => {
    expect(votersOnly([member('c'), member('a'), member('b')]).voters).toEqual(['a', 'b', 'c']);
  });
});
