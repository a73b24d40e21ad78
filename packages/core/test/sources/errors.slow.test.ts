import ts from 'typescript';
import { describe, expect, test } from 'vitest';
import { sourcesIn, tableRows, visit } from '../../../../tooling/vitest/sources.js';
import { RaftError, type RaftErrorCode, raftErrorCodes } from '../../src/index.js';

const documented = tableRows('docs/reference/errors.md').map(([code = '', flag = '', status = '']) => {
  return { code: code.replaceAll('`', ''), flag, status: Number(status) };
});

/** Classes that stand for a code. */
const classes = new Map<string, RaftErrorCode>([
  ['NotLeaderError', 'RAFT_NOT_LEADER'],
  ['NoLeaderError', 'RAFT_NO_LEADER'],
  ['NoQuorumError', 'RAFT_NO_QUORUM'],
  ['StaleTermError', 'RAFT_STALE_TERM'],
  ['LeadershipLostError', 'RAFT_LEADERSHIP_LOST'],
  ['TimeoutError', 'RAFT_TIMEOUT'],
]);

describe('docs/reference/errors.md', () => {
  test('has every code once, and no other', () => {
    expect(documented.map(({ code }) => code).sort()).toEqual([...raftErrorCodes].sort());
  });

  test.each(documented)('is right about the flag and the status of $code', ({ code, flag, status }) => {
    const { retryable, indeterminate, fatal, httpStatus } = new RaftError(code as RaftErrorCode, '');
    const flags = { retryable, indeterminate, fatal };
    expect(httpStatus).toBe(status);
    expect(Object.entries(flags).flatMap(([name, isSet]) => (isSet ? [name] : []))).toEqual(flag === '–' ? [] : [flag]);
  });
});

test('every code is used by something to say that it failed', () => {
  const thrown = new Set<string>();
  for (const source of sourcesIn('src')) {
    if (source.path.endsWith('base/src/contracts/errors.ts') || !/RAFT_|Error/.test(source.text)) continue;
    visit(source, (node) => {
      if (ts.isStringLiteral(node) && isHandedOn(node)) thrown.add(node.text);
      if (ts.isNewExpression(node)) thrown.add(classes.get(node.expression.getText()) ?? '');
      if (ts.isPropertyAccessExpression(node) && node.getText() === 'RaftError.internal') thrown.add('RAFT_INTERNAL');
    });
  }
  expect(raftErrorCodes.filter((code) => !thrown.has(code))).toEqual([]);
});

/** Whether the error code is used as an argument or a value, rather than in a comparison or a list of codes. */
function isHandedOn({ parent }: ts.Node): boolean {
  if (ts.isConditionalExpression(parent) || ts.isParenthesizedExpression(parent)) return isHandedOn(parent);
  const isValue = ts.isPropertyAssignment(parent) || ts.isVariableDeclaration(parent) || ts.isReturnStatement(parent);
  return isValue || ts.isCallExpression(parent) || ts.isNewExpression(parent);
}

test('every code is expected by a test', () => {
  const tests = sourcesIn('test').map(({ text }) => text);
  const isTested = (code: string): boolean => tests.some((text) => text.includes(`'${code}'`));
  expect(raftErrorCodes.filter((code) => !isTested(code))).toEqual([]);
});
