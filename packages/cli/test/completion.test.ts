import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, it } from 'vitest';
import { needs } from '../../../tooling/vitest/platform.ts';
import { raft } from './support/shell.js';

const folder = mkdtempSync(join(tmpdir(), 'raft-cli-'));
mkdirSync(join(folder, 'nodes'));
writeFileSync(join(folder, 'node 1.yaml'), '');
beforeEach(needs('a POSIX shell'));
afterAll(() => rmSync(folder, { recursive: true }));

// The words are split as bash splits them; the last is the one being completed.
it.each([
  ['mem', ['members', 'member']],
  ['log ', ['inspect', 'verify', 'dump']],
  ['-o json --yes member pro', ['promote']],
  ['-e host : 8080 lead', ['leader']],
  ['--endpoint = http : //host : 8080/consensus log d', ['dump']],
  ['--context log mem', ['members', 'member']],
  ['member add a host : 1 --le', ['--learner']],
  ['status --ca', ['--cacert']],
  ['status -o ', ['table', 'wide', 'json', 'yaml']],
  ['status --output = y', ['yaml']],
  ['start -c no', ['node 1.yaml', 'nodes']],
  ['config validate no', ['node 1.yaml', 'nodes']],
  ['backup ', ['verify', 'node 1.yaml', 'nodes']],
  ['certs init --dir no', ['nodes']],
  ['certs issue a --role ad', ['admin']],
  ['--timeout ', []],
])('bash completes "raft %s"', async (line, expected) => {
  const { out } = await raft(['completion', 'bash'], { RAFT_OUTPUT: 'json' });
  const script = `${out}\nCOMP_WORDS=(raft "$@"); COMP_CWORD=$#; _raft; printf '%s\\n' "\${COMPREPLY[@]}"`;
  const offered = execFileSync('bash', ['-c', script, 'bash', ...line.split(' ')], { cwd: folder, encoding: 'utf8' });
  expect(offered.split('\n').filter(Boolean).sort()).toEqual(expected.toSorted());
});
