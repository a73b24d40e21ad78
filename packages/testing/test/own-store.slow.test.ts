import { readFileSync } from 'node:fs';
import { storageConformance } from '@raft/testing/storage';
import { expect, it } from 'vitest';
import { kitRunner } from '../../../tooling/vitest/kit-runner.ts';
import { MapStorage } from './own-store.js';

storageConformance(
  { name: 'the store of the guide', setup: () => new Map(), storage: (place) => new MapStorage(place), teardown() {} },
  kitRunner,
);

it('the guide to storage shows that store', () => {
  const guide = readFileSync(new URL('../../../docs/guides/storage.md', import.meta.url), 'utf8');
  expect(guide).toContain(readFileSync(new URL('./own-store.ts', import.meta.url), 'utf8'));
});
