import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import { root } from '../../../../tooling/scripts/lib/workspace.mjs';

const options = {
  strict: true,
  target: ts.ScriptTarget.ESNext,
  module: ts.ModuleKind.NodeNext,
  customConditions: ['@raft/source'],
  types: ['node'],
  typeRoots: [join(root, 'node_modules/@types')],
};

/** The type errors of one source file after `edit`, each with the text of its line. */
function errorsOf(path: string, edit: (text: string) => string): { line: string; message: string }[] {
  const file = join(root, 'packages', path).replaceAll('\\', '/');
  const text = edit(readFileSync(file, 'utf8'));
  const host = ts.createCompilerHost(options);
  host.readFile = (name) => (name === file ? text : ts.sys.readFile(name));
  const program = ts.createProgram([file], options, host);
  const source = program.getSourceFile(file);
  return program.getSemanticDiagnostics(source).map(({ start, messageText }) => ({
    line: text.split('\n')[source.getLineAndCharacterOfPosition(start).line],
    message: ts.flattenDiagnosticMessageText(messageText, ' '),
  }));
}

describe('the type check', () => {
  it('refuses a request between members with a misspelled method, a wrong argument or a wrong result', () => {
    const right = [
      "peers.ask('b', 'checkpoint', 1, (hash) => hash?.log);",
      "peers.on('trial', () => null);",
      "leader.call('removeNode', { id: 'b' }, how).then(({ index }) => index);",
    ];
    const wrong = [
      "peers.ask('b', 'divergd', 1, () => {});",
      "peers.ask('b', 'diverged', 42, () => {});",
      "peers.on('join', () => 'added');",
      "leader.call('updateNod', { id: 'b', address: 'host' }, how);",
      "leader.call('removeNode', { ident: 'b' }, how);",
      "leader.call('barrier', {}, how).then(({ index }) => index);",
    ];
    const declarations = [
      "declare const peers: import('../loop/peer-rpc.js').PeerRpc;",
      'declare const leader: LeaderRpc;',
      'const how = { timeoutMs: 1, repeatable: true };',
    ];
    const errors = errorsOf('core/src/node/leadership/leader-rpc.ts', (text) =>
      [text, ...declarations, ...right, ...wrong].join('\n'),
    );
    expect(errors.map(({ line }) => line)).toEqual(wrong);
  });

  it('refuses a command of the map that states no version', () => {
    const errors = errorsOf('kv/src/protocol.ts', (text) =>
      text.replace('export type MapCommand =', "$& { readonly type: 'swap' } |"),
    );
    expect(errors).toContainEqual({
      line: expect.stringMatching(/satisfies Record<.*, number>/),
      message: expect.stringContaining("'swap' is missing"),
    });
  });
});
