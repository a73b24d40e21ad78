import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { checkMethod } from '../../bench/figures/method.mjs';
import { argumentsOf, checkPlaces, published, writeFigures } from '../../bench/figures/pages.mjs';
import { runCaptured } from '../../processes/command.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { newFolder } from '../../vitest/folders.ts';

const performance = 'docs/reference/performance.md';
const workloads = 'docs/reference/workloads.md';
const pages = [performance, 'README.md', workloads];
const origin = { release: '7.0.0', processor: '4 cores of Z80', system: '8 GiB, Linux, Node 26.1.0' };

const read = (folder, page) => readFileSync(join(folder, page), 'utf8');
const readAll = (folder) => pages.map((page) => read(folder, page));

function copyOfPages() {
  const folder = newFolder();
  for (const page of pages) cpSync(join(root, page), join(folder, page));
  return folder;
}

function changedLines(folder, page) {
  const before = read(root, page).split('\n');
  const after = read(folder, page).split('\n');
  expect(after).toHaveLength(before.length);
  return after.filter((line, i) => line !== before[i]);
}

const failover = {
  transfers: { 'grpc, on a follower': { median: 1.4, max: 2 } },
  kills: {
    grpc: { median: 3, max: 4 },
    'grpc, 64 writers': { median: 5, max: 6 },
    etcd: { median: 70_400, max: 80_000 },
    'etcd, 64 writers': { median: 9, max: 10 },
  },
};

const ourRows = ['put', 'get'].flatMap((operation) =>
  [1, 64, 256].map((clients) => ({
    subject: 'joinCluster through @raft/client',
    operation,
    clients,
    median: {
      operationsPerSecond: 1_111 * clients,
      p50Micros: 1_240,
      p99Micros: 9_960,
      failures: 0,
      firstResidentBytes: 2 ** 27,
    },
    against: { 'etcd through the Go client': { operationsPerSecond: clients / 4 } },
  })),
);
const remoteRows = ourRows.flatMap((row) => [
  row,
  { ...row, subject: 'etcd through the Go client', median: { ...row.median, firstResidentBytes: 2 ** 25 } },
]);

describe('writing the figures', () => {
  it("replaces a suite's table and its rows of the README, names their origin, and changes nothing else", () => {
    const folder = copyOfPages();
    expect(writeFigures(folder, new Map([['failover', failover]]), origin)).toEqual([performance, 'README.md']);
    expect(changedLines(folder, performance)).toEqual([
      '| The leader transfers leadership, as it does at `stop()` | 1 | 2 |',
      "| The leader's process is killed | 3 | 4 |",
      '| The same, with 64 writers on a follower | 5 | 6 |',
      "| The process of etcd's leader is killed | 70,400 | 80,000 |",
      "| The same, with 64 writers on a follower's HTTP gateway | 9 | 10 |",
      'Measured with 7.0.0 on 4 cores of Z80, 8 GiB, Linux, Node 26.1.0 (`--suite failover --rounds 2`).',
    ]);
    expect(changedLines(folder, 'README.md')).toEqual([
      "| Writes resume after the leader's process is killed | 0.003 s | etcd: 70 s. If the machine or network fails, we need 1 to 2 s too. |",
      expect.stringMatching(/^Measured with 7.0.0 on 4 cores of Z80, and with .+ cores /),
    ]);
  });

  it("draws a suite's plot, and shows it below the table", () => {
    const folder = copyOfPages();
    mkdirSync(join(folder, 'docs/images'));
    const spike = {
      load: 5,
      sent: 4,
      served: 0.5,
      rejected: 0.8,
      unknown: 0.01,
      peakBytes: 2 ** 27,
      recoveryMs: 4_900,
    };
    const subjects = [{ name: 'etcd', capacity: 1_234, spikes: [{ ...spike, hasRecovered: false }] }];
    writeFigures(folder, new Map([['overload', { subjects }]]), origin);
    expect(read(folder, performance)).toContain('| etcd, 1,200/s | 5.0 | 4.0 | 0.50 | 80.0 | 1.0 | 128 | over 4.9 |');
    expect(read(folder, performance)).toContain('](../images/overload.svg)');
    expect(read(folder, 'docs/images/overload.svg')).toContain('<circle cx="550" cy="164"');
  });

  it('keeps the figures of each suite that shares a page', () => {
    const folder = copyOfPages();
    writeFigures(folder, new Map(Object.entries({ failover, remote: { rows: remoteRows } })), origin);
    expect(changedLines(folder, performance)).toHaveLength(6 + 7);
    expect(changedLines(folder, performance)).toContain('| | 64 | 71,104 | 1.2 | 10 | 16.0 | 128 | 32 |');
    expect(changedLines(folder, 'README.md').slice(1)).toEqual([
      '| Puts by 64 clients | 71,000/s | 16.0 times the rate of etcd |',
      '| Puts by 1 client | 1,100/s | 0.3 times the rate of etcd |',
      expect.stringMatching(/^Measured with 7.0.0 on 4 cores of Z80(?!.*Z80)/),
    ]);
  });

  it.each([
    ['lacks a load', remoteRows.slice(0, -1), 'no result for'],
    ['lacks the other subject', remoteRows.map((row) => ({ ...row, against: {} })), 'a figure is undefined'],
    ['had failures', remoteRows.map((row) => ({ ...row, median: { ...row.median, failures: 3 } })), '3 operations'],
  ])('changes no page if one of the runs %s', (_, rows, problem) => {
    const folder = copyOfPages();
    const results = new Map(Object.entries({ failover, remote: { rows } }));
    expect(() => writeFigures(folder, results, origin)).toThrow(new RegExp(`"remote" is incomplete: .*${problem}`));
    expect(readAll(folder)).toEqual(readAll(root));
  });

  it.each([
    [performance, '<!-- npm run bench -- --suite failover --write -->', ''],
    [performance, '<!-- end of failover -->', ''],
    [performance, '<!-- npm run bench -- --suite failover --write -->', '$&\n$&'],
    ['README.md', "| Writes resume after the leader's process is killed |", '| Failover |'],
  ])('refuses, also before a run, if in %s the marker %s has become %j', (page, marker, replacement) => {
    const folder = copyOfPages();
    writeFileSync(join(folder, page), read(folder, page).replace(marker, replacement));
    const before = readAll(folder);
    expect(() => checkPlaces(folder, 'failover')).toThrow(marker);
    expect(() => writeFigures(folder, new Map([['failover', failover]]), origin)).toThrow(marker);
    expect(readAll(folder)).toEqual(before);
  });
});

describe('the method', () => {
  const runtime = { versions: { node: '26.1.0' }, env: {} };

  it('admits its own options, and no others', () => {
    checkMethod('jobs', { suite: 'jobs', write: true, json: true, seconds: '2' }, runtime);
    for (const [name, value] of Object.entries({ seconds: '1', quick: true, clients: '64', against: ['..'] })) {
      expect(() => checkMethod('jobs', { [name]: value }, runtime)).toThrow(`Leave out --${name}.`);
    }
  });

  it('needs Node 26 with its default flags', () => {
    expect(() => checkMethod('jobs', {}, { ...runtime, versions: { node: '27.0.0' } })).toThrow('with Node 26');
    expect(() => checkMethod('jobs', {}, { ...runtime, env: { NODE_OPTIONS: '--jitless' } })).toThrow('Unset');
  });

  it.each([
    ['--write', '--write needs --suite'],
    ['--write --suite cluster', 'no table of "cluster"'],
    ['--write --suite growth --quick', 'Leave out --quick'],
  ])('is checked before anything runs: %s', async (args, problem) => {
    const script = join(root, 'tooling/bench/run.mjs');
    const { code, output } = await runCaptured({ file: process.execPath, args: [script, ...args.split(' ')] });
    expect(code).toBe(1);
    expect(output.trim().split('\n')).toEqual([expect.stringContaining(problem)]);
  });
});

describe('the committed pages', () => {
  it.each([...published])('have the places, the columns and the options of %s', (suite, { page, head }) => {
    checkPlaces(root, suite);
    expect(read(root, page)).toContain(`--suite ${suite} --write -->\n${head}\n`);
    expect(read(root, page)).toContain(`(\`${argumentsOf(suite)}\`).\n<!-- end of ${suite} -->`);
  });

  it('have no table of figures, and no row on speed, that must be pasted', () => {
    const withoutWritten = (page) => read(root, page).replaceAll(/<!-- npm run bench .*?<!-- end of /gs, '');
    expect(withoutWritten(performance)).not.toContain('--:|');
    expect(withoutWritten(workloads)).not.toContain('--:|');
    const speed = /^## Speed$.*?^## /ms.exec(read(root, 'README.md'))![0];
    const labels = [...speed.matchAll(/^\| (\w.*?) \|/gm)].map(([, label]) => label);
    const written = [...published.values()].flatMap(({ readme = {} }) => Object.keys(readme));
    expect(labels.toSorted()).toEqual(written.toSorted());
  });
});
