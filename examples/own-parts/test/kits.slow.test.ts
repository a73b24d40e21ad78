import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Program } from '../../../tooling/processes/program.mjs';

const pathOf = (file) => join(import.meta.dirname, '..', file);

it.each(['storage', 'transport', 'discovery'])('the %s passes its kit', { timeout: 600_000 }, async (part) => {
  const kit = new Program(process.execPath, ['--test-reporter=spec', pathOf(`dist/kits/${part}.js`)], {
    env: { ...process.env, NO_COLOR: '1' },
  });
  onTestFinished(() => kit.kill());
  expect(await kit.succeeds()).toMatch(/pass \d{2,}\n. fail 0/);
});
