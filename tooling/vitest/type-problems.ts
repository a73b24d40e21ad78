import { fileURLToPath } from 'node:url';
import ts from 'typescript';

/** The compiler's errors in a file, with the settings of a strict project. The packages that it imports must be built. */
export function typeProblems(url: URL, more: ts.CompilerOptions = {}): string[] {
  const options = {
    strict: true,
    skipLibCheck: true,
    noEmit: true,
    types: ['node'],
    target: ts.ScriptTarget.ES2025,
    module: ts.ModuleKind.NodeNext,
    ...more,
  };
  const path = fileURLToPath(url);
  const program = ts.createProgram([path], options);
  const file = program.getSourceFile(path);
  return program.getSemanticDiagnostics(file).map(({ messageText, start }) => {
    return `${file.getLineAndCharacterOfPosition(start).line + 1}: ${ts.flattenDiagnosticMessageText(messageText, '\n')}`;
  });
}
