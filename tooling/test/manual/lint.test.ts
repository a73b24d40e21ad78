import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { runCaptured } from '../../processes/command.mjs';
import { markdownlint } from '../../scripts/lib/lint.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { newFolder } from '../../vitest/folders.ts';

const intact = `# Performance

| number of | usual | cost of | CPU time | bytes | entries | syncs |
|---|--:|---|--:|--:|--:|--:|
| workers of one queue | 30 | a job | 1.0 | 1.0 | 1 | 1 |
`;

/** From the page of release 0.10.0, where the rates of jobs were pasted into the wrong table. */
const garbled = `${intact}| names with a rate limit | 1,000 | a call | 188 | 2,370 | 6.2 | 6.4 |
 84 | 1,124 | 10 | 11 |
 151 | 830 | 237 | 302 |### Jobs
`;

it("markdownlint rejects a garbled table, and accepts an intact one, a changeset and others' pages", async () => {
  const cwd = newFolder();
  const pages = {
    'docs/reference/garbled.md': garbled,
    'docs/reference/intact.md': intact,
    '.changeset/repair.md': "---\n'@raft/cli': patch\n---\n\nA repair.\n",
    'packages/core/node_modules/library/README.md': garbled,
    '.cache/releases/old/README.md': garbled,
  };
  for (const [path, text] of Object.entries(pages)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  for (const path of ['.markdownlint-cli2.jsonc', '.changeset/.markdownlint-cli2.jsonc']) {
    cpSync(join(root, path), join(cwd, path));
  }
  const { code, output } = await runCaptured({ ...markdownlint([]), cwd });
  const findings = [...output.matchAll(/^(\S+?):\d+\S* error (MD\d+)/gm)].map(([, page, rule]) => `${page} ${rule}`);
  expect(new Set(findings)).toEqual(new Set(['docs/reference/garbled.md MD055', 'docs/reference/garbled.md MD056']));
  expect(code).toBe(1);
});
