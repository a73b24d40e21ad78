import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { sections } from '../src/runbook-sections.js';

const served = readFileSync(new URL('../../../packages/admin-http/src/generated/page.ts', import.meta.url), 'utf8');

it('the page has at most 200 KiB when compressed', () => {
  expect(gzipSync(served).length).toBeLessThanOrEqual(200 * 1024);
});

it('every section of the runbook is in the manual', () => {
  const manual = readFileSync(new URL('../../../docs/guides/operations.md', import.meta.url), 'utf8');
  for (const [anchor, { title }] of sections) {
    expect(manual).toContain(`# ${title}\n`);
    expect(anchor).toBe(title.toLowerCase().replaceAll(' ', '-'));
  }
});
