import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { root } from './workspace.mjs';

const links = /\[([^\]]*)\]\((?![a-z]+:|#)([^)#\s]+)([^)\s]*)\)/g;

/**
 * Copies the manual into the form that TypeDoc reads: a parent page for each section of the index, and a title in each
 * page's front matter. The pages outside `docs/` that the manual links to form a last section.
 * @param {string} staging the folder for the copies, which is emptied first
 */
export function stagePages(staging) {
  rmSync(staging, { recursive: true, force: true });
  const index = join('docs', 'README.md');
  /** It grows during the loop, by the pages that the index does not list. */
  const pages = new Set([index, ...listedPages(index)]);
  /** @type {Map<string, string[]>} */
  const sections = new Map();
  for (const page of pages) {
    const text = withMarkdownImages(read(page)).replace(links, (_, label, file, anchor) => {
      const target = fileOf(join(dirname(page), file));
      if (target === undefined) return label;
      const isPage = target.endsWith('.md');
      if (isPage) pages.add(target);
      const path = relative(dirname(join(staging, page)), join(isPage ? staging : root, target));
      return `[${label}](${path.replaceAll(sep, '/')}${anchor})`;
    });

    write(join(staging, page), page === index ? text : `---\ntitle: ${JSON.stringify(titleOf(page))}\n---\n${text}`);
    const [top, folder = ''] = page.split(sep);
    const section = top === 'docs' ? folder.replace(/^./, (first) => first.toUpperCase()) : 'Packages and project';
    if (!section.endsWith('.md')) sections.set(section, [...(sections.get(section) ?? []), page]);
  }
  const parents = [...sections].map(([title, children], i) => {
    const paths = children.map((page) => `./${page.replaceAll(sep, '/')}`);
    const list = paths.map((path) => `- [${titleOf(path)}](${path})\n`).join('');
    return write(
      join(staging, `${i}.md`),
      `---\ntitle: ${title}\nchildren: ${JSON.stringify(paths)}\n---\n# ${title}\n\n${list}`,
    );
  });
  return { index: join(staging, index), parents };
}

/** The order of the sidebar. The introduction is left out, because it names pages in the order of other paths. @param {string} index */
function listedPages(index) {
  const text = read(index);
  const lists = text.slice(text.indexOf('\n## '));
  const files = [...lists.matchAll(links)].map(([, , file = '']) => join(dirname(index), file));
  return files.filter((file) => file.endsWith('.md'));
}

/** Makes headings plain text, because TypeDoc leaves code out of their anchors and menu entries. @param {string} page */
function read(page) {
  return readFileSync(join(root, page), 'utf8').replace(/^#+ .*/gm, (heading) => heading.replaceAll('`', ''));
}

/** A page uses HTML to give an image's width. As Markdown, its path is corrected like that of a link. @param {string} text */
function withMarkdownImages(text) {
  return text.replace(/<img src="([^"]+)"[^>]* alt="([^"]*)">/g, '![$2]($1)');
}

/** @param {string} page */
function titleOf(page) {
  return /^# (.*)/m.exec(read(page))?.[1] ?? page;
}

/** A link to a directory stands for its README. @param {string} path */
function fileOf(path) {
  const file = statSync(join(root, path)).isDirectory() ? join(path, 'README.md') : path;
  return existsSync(join(root, file)) ? file : undefined;
}

/** @param {string} file @param {string} text */
function write(file, text) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text.replace(/<!--.*?-->\n?/gs, ''));
  return file.replaceAll(sep, '/');
}
