import { readFileSync } from 'node:fs';
import { storageConformance } from '@raft/testing/storage';
import { expect, it } from 'vitest';
import { kitRunner } from '../../../tooling/vitest/kit-runner.ts';
import { MapStorage } from './own-store.js';

storageConformance(
  { name: 'the example store', setup: () => new Map(), storage: (place) => new MapStorage(place), teardown() {} },
  kitRunner,
);

it('the doc comment of BaseStorage shows that store', () => {
  const source = readFileSync(new URL('../../core/src/storage/base.ts', import.meta.url), 'utf8');
  expect(source.replaceAll(/^ \* ?/gm, '')).toContain(readFileSync(new URL('./own-store.ts', import.meta.url), 'utf8'));
});
