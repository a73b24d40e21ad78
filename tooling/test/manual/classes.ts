import * as readline from 'node:readline';
import * as stream from 'node:stream';
import * as consumers from 'node:stream/consumers';
import { crc32 } from 'node:zlib';
import * as core from '@raft/core';
import ts from 'typescript';

const { default: _, ...scope } = { ...core, ...consumers, ...readline, Readable: stream.Readable, crc32 };

/** Evaluates a class of a code block, with the block's functions. It may use `@raft/core` and some modules of Node. */
export function classIn(code, name) {
  const isNeeded = (node) =>
    (ts.isClassDeclaration(node) && node.name.text === name) ||
    (ts.isVariableStatement(node) && ts.isArrowFunction(node.declarationList.declarations[0].initializer ?? node));
  const { statements } = ts.createSourceFile('block.ts', code, ts.ScriptTarget.Latest, true);
  const text = statements.filter(isNeeded).map((node) => node.getText().replace(/^export /, ''));
  const { outputText } = ts.transpileModule(text.join('\n'), { compilerOptions: { target: ts.ScriptTarget.ES2025 } });
  return new Function(...Object.keys(scope), `${outputText}; return ${name};`)(...Object.values(scope));
}

/** The commands of the guide's test, for any `ids`. */
export const bookings = (ids) => ({
  queries: ids,
  command(random) {
    const id = ids[Math.floor(random() * ids.length)];
    return random() < 0.2 ? { type: 'close', id } : { type: 'book', id, cents: Math.floor(random() * 200) - 80 };
  },
});
