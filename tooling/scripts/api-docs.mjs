/** `npm run docs`: builds the manual and the API reference as one site in docs/api, without what is marked as internal. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Application, Converter, IndexEvent, PageEvent, ReflectionKind, TSConfigReader } from 'typedoc';
import { packages } from './lib/packages.mjs';
import { stagePages } from './lib/site-pages.mjs';
import { withWrappingNames } from './lib/site-tables.mjs';
import { root } from './lib/workspace.mjs';

/** Import names by source file. @type {Map<string, string>} */
const entryPoints = new Map();
for (const { path, manifest } of packages.values()) {
  for (const [subpath, target] of Object.entries(manifest.publishConfig.exports)) {
    if (typeof target === 'string') continue;
    const source = target.default.replace('/dist/', '/src/').replace(/\.js$/, '.ts');
    if (/^ \* @internal\n \* @module$/m.test(readFileSync(join(path, source), 'utf8'))) continue;
    entryPoints.set(join(path, source).replaceAll('\\', '/'), manifest.name + subpath.slice(1));
  }
}

const { index, parents } = stagePages(join(root, '.cache', 'site-pages'));
const typedoc = await Application.bootstrap(
  {
    name: '@raft',
    entryPoints: [...entryPoints.keys()],
    tsconfig: join(root, 'tooling', 'tsconfig', 'api-docs.json'),
    readme: index,
    projectDocuments: parents,
    customCss: join(root, 'tooling', 'scripts', 'lib', 'site.css'),
    headings: { readme: false },
    searchInDocuments: true,
    sortEntryPoints: false,
    sort: ['documents-first', 'kind', 'alphabetical-ignoring-documents'],
    navigation: { includeFolders: false },
    highlightLanguages: ['bash', 'javascript', 'json', 'typescript', 'yaml', 'sql', 'proto', 'ini', 'docker', 'nginx'],
    ignoredHighlightLanguages: ['zone'],
    excludeInternal: true,
    excludeExternals: true,
    disableSources: true,
    skipErrorChecking: true,
    validation: { notExported: false },
  },
  [new TSConfigReader()],
);
typedoc.converter.on(Converter.EVENT_CREATE_DECLARATION, (context, reflection) => {
  if (reflection.parent !== context.project) return;
  const file = context.getSymbolFromReflection(reflection)?.declarations?.[0]?.getSourceFile().fileName;
  reflection.name = entryPoints.get(file ?? '') ?? reflection.name;
});

// The properties of `RaftTuning` are derived from a table. TypeDoc would show each row as the property's initial value.
typedoc.converter.on(Converter.EVENT_CREATE_DECLARATION, (_, reflection) => {
  if (reflection.parent?.kindOf(ReflectionKind.Interface)) delete reflection.defaultValue;
});

// The search shows ten results. Without these weights, properties named `backup` hide the manual's section on backups.
typedoc.renderer.on(IndexEvent.PREPARE_INDEX, ({ searchResults, searchFields, searchFieldWeights }) => {
  searchFieldWeights.headings = 100;
  for (const [i, result] of searchResults.entries()) {
    if (result.isDocument()) {
      const text = result.content.map((part) => part.text).join('');
      searchFields[i] = { headings: text.match(/^#+ .*/gm)?.join(' ') ?? '' };
      result.relevanceBoost = result.parent?.name === 'Guides' ? 2 : 1;
    } else {
      const isExport = result.parent?.parent?.isProject() ?? true;
      result.relevanceBoost = isExport ? 0.2 : 0.02;
    }
  }
});
// TypeDoc links to the index by its directory, which a browser opens only through a web server.
typedoc.renderer.on(PageEvent.END, (page) => {
  page.contents = page.contents?.replace(/href="\.\.\/?(?=[#"])/g, 'href="../index.html') ?? '';
});
typedoc.renderer.on(PageEvent.END, (page) => {
  page.contents = withWrappingNames(page.contents ?? '');
});

const project = await typedoc.convert();
if (project !== undefined) await typedoc.generateDocs(project, join(root, 'docs', 'api'));
const missing = [...entryPoints.values()].filter((name) => !project?.children?.some((child) => child.name === name));
if (missing.length > 0) typedoc.logger.error(`the reference lacks ${missing.join(', ')}`);
if (!typedoc.logger.hasErrors()) process.stdout.write(`Open ${join(root, 'docs', 'api', 'index.html')}\n`);
process.exitCode = typedoc.logger.hasErrors() ? 1 : 0;
