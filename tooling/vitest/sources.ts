import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { root } from '../scripts/lib/workspace.mjs';

export interface Source {
  /** From the root of the workspace, with `/` on every system. */
  readonly path: string;
  readonly text: string;
}

/** The TypeScript files of every package below `folder`. */
export function sourcesIn(folder: 'src' | 'test'): Source[] {
  return readdirSync(join(root, 'packages')).flatMap((name) => filesBelow(join('packages', name, folder)));
}

function filesBelow(folder: string): Source[] {
  const names = readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' });
  return names.filter((name) => name.endsWith('.ts')).map((name) => readSource(join(folder, name)));
}

export function readSource(path: string): Source {
  return { path: path.replaceAll('\\', '/'), text: readFileSync(join(root, path), 'utf8') };
}

/** Calls `see` with every node of the file's syntax tree. */
export function visit({ path, text }: Source, see: (node: ts.Node) => void): void {
  const each = (node: ts.Node): void => {
    see(node);
    ts.forEachChild(node, each);
  };
  each(ts.createSourceFile(path, text, ts.ScriptTarget.ES2025, true));
}

/** The rows of the tables in a Markdown file that begin with code: their cells. */
export function tableRows(path: string): string[][] {
  const lines = readSource(path).text.split('\n');
  return lines.filter((line) => line.startsWith('| `')).map(cellsOf);
}

function cellsOf(line: string): string[] {
  return line
    .split('|')
    .slice(1, -1)
    .map((cell) => cell.trim());
}
