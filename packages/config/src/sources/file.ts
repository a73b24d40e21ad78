import { isTree, type Path, type Tree, valueAt } from '../path.js';
import { isTopLevelName } from '../schema/catalog.js';
import { TextError } from '../syntax/limits.js';
import { parseDocuments } from '../syntax/parse.js';
import { readText } from '../syntax/read-text.js';
import type { ParsedDocument } from '../syntax/tree-builder.js';
import { printableFile } from '../values/secret.js';
import type { Layer, Report } from './layer.js';
import { misplaced } from './misplaced.js';

/** Where the keys may be, so that a file can hold other settings too. */
const roots: readonly Path[] = [['consensus'], ['extensions', 'consensus']];

/** One file or object. */
export interface Source {
  readonly kind: 'file' | 'code';
  /** The keys of the node. */
  readonly layer: Layer;
  /** The whole document, with the application's sections. */
  readonly whole: Layer;
}

/** Reads a file; null if it does not exist. `sections` are the top-level names that belong to the application. */
export async function fileSource(file: string, sections: readonly string[], report: Report): Promise<Source | null> {
  try {
    const text = await readText(file);
    return text === null ? null : sourceOf(parseDocuments(text), file, sections, report);
  } catch (error) {
    if (!(error instanceof TextError)) throw error;
    const source = printableFile(file);
    report({ path: [], found: error.found, must: error.must, source, line: error.line });
    const layer = { values: {}, originOf: () => ({ source, line: null }) };
    return { kind: 'file', layer, whole: layer };
  }
}

/** A configuration in code: the keys themselves, or under `consensus` as in a file. */
export function objectSource(given: object, sections: readonly string[], report: Report): Source {
  const document = { content: given, lineOf: () => null, isQuoted: () => false, isAliased: () => false };
  return { ...split(document, 'the given configuration', sections, report), kind: 'code' };
}

function sourceOf(
  documents: readonly ParsedDocument[],
  file: string,
  sections: readonly string[],
  report: Report,
): Source {
  const hasKeys = ({ content }: ParsedDocument): boolean =>
    isTree(content) && Object.keys(content).some(isTopLevelName);
  const main = documents.find(({ content }) => rootsIn(content).length > 0) ?? documents.find(hasKeys);
  if (main === undefined) throw withoutRoot(documents);
  for (const other of documents.filter((document) => document !== main)) {
    const [path] = [...rootsIn(other.content), ...misplaced(other, [], sections).map((stray) => stray.path)];
    if (path === undefined) continue;
    const must = 'have them in one: remove the ---, and merge the sections';
    throw new TextError('has settings in more than one YAML document', must, other.lineOf(path));
  }
  return { ...split(main, file, sections, report), kind: 'file' };
}

function withoutRoot([first]: readonly ParsedDocument[]): TextError {
  const must = 'have a section named consensus: that holds the keys';
  if (first === undefined) return new TextError('is empty', must);
  const line = isTree(first.content) ? first.lineOf(Object.keys(first.content).slice(0, 1)) : null;
  return new TextError('has no settings of a node', must, line);
}

function split(document: ParsedDocument, source: string, sections: readonly string[], report: Report) {
  const at = (root: Path) => (path: Path) => {
    const full = [...root, ...path];
    return { source, line: document.lineOf(full), isQuoted: document.isQuoted(full) };
  };
  const content = isTree(document.content) ? document.content : {};
  const whole: Layer = { values: content, originOf: at([]) };
  const [root, second] = rootsIn(content);
  if (root === undefined) {
    // Without a root every key is the node's, except those that only define anchors.
    const isOwn = (name: string): boolean =>
      !sections.includes(name) && name !== '$schema' && (isTopLevelName(name) || !document.isAliased([name]));
    const values: Tree = Object.fromEntries(Object.entries(content).filter(([name]) => isOwn(name)));
    return { layer: { values, originOf: at([]) }, whole };
  }
  const values = valueAt(content, root);
  if (second !== undefined && !document.isAliased(root) && !document.isAliased(second)) {
    const found = 'has both consensus: and extensions.consensus:';
    report({ path: [], found, must: 'have only one of them', ...whole.originOf(second) });
  }
  for (const parent of root.length === 1 ? [[]] : [[], root.slice(0, -1)]) {
    for (const { path, belongs, severity } of misplaced(document, parent, sections)) {
      const found = `is outside ${root.join('.')}: and has no effect there`;
      const must = `be moved to ${[...root, belongs].join('.')}, or renamed if it belongs to the application`;
      report({ path, found, must, severity, nearest: belongs, ...whole.originOf(path) });
    }
  }
  return { layer: { values: isTree(values) ? values : {}, originOf: at(root) }, whole };
}

function rootsIn(content: unknown): Path[] {
  return roots.filter((root) => {
    const section = valueAt(content, root);
    return section === null || isTree(section);
  });
}
