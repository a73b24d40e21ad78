import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../scripts/lib/workspace.mjs';

const fenced = /^ *```(\w*)(.*)\n([\s\S]*?)^ *```$/gm;

/** Every Markdown page of the repository, with its code blocks and the text outside them. */
export const pages = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard', '*.md'], {
  cwd: root,
  encoding: 'utf8',
})
  .trim()
  .split('\n')
  .filter((path) => existsSync(join(root, path)))
  .map((path) => {
    const text = readFileSync(join(root, path), 'utf8');
    const blocks = [...text.matchAll(fenced)].map(({ 1: language, 3: code, index }) => {
      const before = text.slice(0, index);
      // A `context:` comment declares names for the block right after it, and for later blocks without imports.
      const comment = [...before.matchAll(/<!-- context:([\s\S]*?)-->\s*/g)].at(-1);
      const applies = comment !== undefined && (comment.index + comment[0].length === index || !/^import /m.test(code));
      const context = applies ? comment[1] : '';
      return { language, code, context, place: `${path}:${before.split('\n').length}` };
    });
    return { path, blocks, prose: text.replaceAll(fenced, '') };
  });

/** The blocks in one of `languages`, each with the path of its page. */
export const blocksIn = (...languages) =>
  pages.flatMap(({ path, blocks }) =>
    blocks.filter(({ language }) => languages.includes(language)).map((block) => ({ ...block, path })),
  );
