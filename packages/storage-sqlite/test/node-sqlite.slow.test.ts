import { expect, it, onTestFinished } from 'vitest';
import { Program } from '../../../tooling/processes/program.mjs';
import { childScript } from '../../../tooling/vitest/store-kit.ts';

/** A Node that has `node:sqlite`: this one, or what `RAFT_NEWER_NODE` names. */
const newerNode =
  process.getBuiltinModule('node:sqlite') === undefined ? process.env.RAFT_NEWER_NODE : process.execPath;

const kit = childScript(new URL('./node-sqlite.ts', import.meta.url));
const child = childScript(new URL('./child.ts', import.meta.url));

// Each case of the kit has its own time limit, as with the other drivers. A limit on their sum would test speed.
it.skipIf(newerNode === undefined)(
  'sqliteStorage on node:sqlite passes the kit (skipped without Node 22.13 or newer: name one in RAFT_NEWER_NODE)',
  { timeout: 0 },
  async () => {
    const program = new Program(newerNode!, ['--test-reporter=tap', kit(), child()]);
    const stuck = setTimeout(() => program.kill(), 150_000);
    program.child.stdout.on('data', () => stuck.refresh());
    onTestFinished(() => clearTimeout(stuck));
    await program.exited;
    expect(program.stdout.match(/not ok .*?^ *\.\.\.$/gms) ?? []).toEqual([]);
    expect(await program.succeeds()).toMatch(/^# pass [1-9]/m);
  },
);
