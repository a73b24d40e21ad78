import { lateLoad } from '@raft/base/internal';
import type { CST, Document, ErrorCode, LineCounter } from 'yaml';
import { loadYaml } from '../on-demand.cjs';
import { withHiddenVariables, withoutJsonComments } from './clean.js';
import { limitError, limits, TextError } from './limits.js';
import { type ParsedDocument, TreeBuilder } from './tree-builder.js';

const indentation = 'check the indentation of this line and the one before it, and quote a value that contains ": "';

/** Replaces the parser's messages, which use the terms of the YAML specification and may quote a secret. */
const advice: Readonly<Partial<Record<ErrorCode, string>>> = {
  TAB_AS_INDENT: 'indent with spaces, not tabs',
  BAD_INDENT: 'check the indentation, and that every { and [ above is closed',
  BLOCK_AS_IMPLICIT_KEY: indentation,
  MULTILINE_IMPLICIT_KEY: 'check the indentation, and that a colon and a space follow the key',
  MISSING_CHAR: 'check the indentation, and look for a missing quote, bracket, comma, or space after a colon',
  BAD_DQ_ESCAPE: 'write \\\\ for a backslash between double quotes, or use single quotes',
  TAG_RESOLVE_FAILED: 'quote a value that begins with !',
  BAD_SCALAR_START: 'quote a value that begins with punctuation',
};
const generalAdvice = 'check the indentation and the brackets, and quote a value that contains punctuation';

/**
 * Parses YAML, or JSON with comments, into its documents. Throws a `TextError` for the first syntax error: later ones
 * usually follow from it.
 */
export function parseDocuments(source: string): ParsedDocument[] {
  // YAML allows a lone CR as a line end, but the parser does not.
  const text = withoutJsonComments(source.replace(/\r\n?/g, '\n'));
  if (/^\s*```/.test(text)) {
    throw new TextError('begins with a Markdown fence', 'be YAML or JSON: remove the ``` lines', 1);
  }
  let parsed = compose(text);
  if (parsed.error !== undefined && text.includes('${')) parsed = compose(withHiddenVariables(text));
  const { documents, error, lineAt } = parsed;
  if (error !== undefined) {
    const must = `be YAML or JSON: ${advice[error.code] ?? generalAdvice}`;
    throw new TextError('has a syntax error', must, lineAt(error.pos[0]));
  }
  const builder = new TreeBuilder(lineAt);
  return documents.map((document) => builder.build(document));
}

const yamlLibrary = lateLoad(loadYaml);

function compose(text: string) {
  const { Composer, LineCounter } = yamlLibrary();
  const lines = new LineCounter();
  lines.addNewLine(0);
  const lineAt = (offset: number): number => lines.linePos(offset).line;
  // The parser's own check for duplicate keys takes quadratic time.
  const composer = new Composer({ uniqueKeys: false, merge: true, logLevel: 'silent' });
  const documents: Document.Parsed[] = [];
  const { stackTraceLimit } = Error;
  // The parser creates an `Error` for every mistake, and a file can have 500,000 of them.
  Error.stackTraceLimit = 0;
  try {
    for (const document of composer.compose(tokensOf(text, lines), true, text.length)) {
      const error = document.errors[0] ?? document.warnings[0];
      if (error !== undefined) return { documents, error, lineAt };
      if (document.contents?.range[0] !== document.contents?.range[1]) documents.push(document);
    }
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
  return { documents, error: undefined, lineAt };
}

/** More tokens than any key needs with its value, anchor, tag and punctuation. */
const tokensPerKey = 12;

const invisible = String.raw`[\x1a\u00a0\u2000-\u200b\u202f\u3000\ufeff]`;
/** YAML takes such a character for a part of the key or value, so a section that is indented with it would be ignored. */
const invisibleAtEdge = new RegExp(String.raw`(?:^|[\s:,-])(${invisible})|(${invisible})(?:$|[\s#])`);

function checkVisible(unquoted: string, line: number): void {
  const found = invisibleAtEdge.exec(unquoted);
  if (found === null) return;
  const code = (found[1] ?? found[2] ?? '').charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
  throw new TextError(
    `has a no-break space or an invisible character (U+${code})`,
    'have plain spaces there: type the line again, or quote a value that needs the character',
    line + unquoted.slice(0, found.index + found[0].length - 1).split('\n').length - 1,
  );
}

/** Stops far beyond a limit, before the parser runs out of stack or memory. `TreeBuilder` checks the exact limits. */
function* tokensOf(text: string, lines: LineCounter): Generator<CST.Token> {
  const { CST, Lexer, Parser } = yamlLibrary();
  const parser = new Parser(lines.addNewLine);
  let tokens = 0;
  let previous = '';
  for (const lexeme of new Lexer().lex(text)) {
    const type = CST.tokenType(lexeme);
    if (previous === CST.SCALAR) checkVisible(lexeme, lines.lineStarts.length);
    previous = lexeme;
    yield* parser.next(lexeme);
    if (type !== 'space' && type !== 'newline' && type !== 'comment') tokens++;
    if (tokens > tokensPerKey * limits.keys) throw limitError('keys', lines.lineStarts.length);
    if (parser.stack.length > 2 * limits.depth) throw limitError('depth', lines.lineStarts.length);
  }
  yield* parser.end();
}
