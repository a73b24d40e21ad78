import { readFileSync } from 'node:fs';
import { beforeAll, expect } from 'vitest';

// A member without a thread imports the engine during its start, and would warn of the time that Vitest takes to compile it.
beforeAll(async () => {
  const source = readFileSync(String(expect.getState().testPath), 'utf8');
  if (source.includes('thread: false')) await import('../../packages/node/src/thread/member.ts');
});
