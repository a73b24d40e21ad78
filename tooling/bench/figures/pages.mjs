/** `--write`: replaces the figures of suites in the manual and in the README. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { moreTables } from './more-tables.mjs';
import { performanceTables } from './performance-tables.mjs';

/**
 * @typedef {object} Figures what the manual shows of a suite. Each function takes the `data` of that suite's result.
 * @property {Record<string, string>} options of the command line, with which the suite is measured
 * @property {string} head the first two lines of its table
 * @property {(data: never) => string[][]} rows
 * @property {Record<string, (data: never) => string[]>} [readme] the next cells of the README's rows, by their first
 * @property {{ file: string, title: string, draw: (data: never) => string }} [plot] an image below the table
 *
 * @typedef {{ release: string, processor: string, system: string }} Origin
 * @typedef {(page: string) => string} Read a page with the changes so far
 * @typedef {{ page: string, from: string, to: string, text: (data: never, origin: Origin, read: Read) => string }} Place
 *   what stands between `from` and the next `to` is replaced
 */

const { growth, ...mainTables } = performanceTables;
const tablesByPage = {
  'docs/reference/performance.md': mainTables,
  'docs/reference/workloads.md': moreTables,
  'docs/internals/write-path.md': { growth },
};

/** By suite. @type {Map<string, Figures & { page: string }>} */
export const published = new Map(
  Object.entries(tablesByPage).flatMap(([page, tables]) =>
    Object.entries(tables).map(([suite, figures]) => [suite, { page, ...figures }]),
  ),
);

/** @param {string} suite */
export function figuresOf(suite) {
  const figures = published.get(suite);
  if (figures !== undefined) return figures;
  throw new Error(`The manual has no table of "${suite}". Choose from: ${[...published.keys()].join(', ')}.`);
}

/** The arguments that measure a suite as the manual does. @param {string} suite */
export function argumentsOf(suite) {
  const options = Object.entries({ suite, ...figuresOf(suite).options });
  return options.map(([name, value]) => `--${name} ${value}`).join(' ');
}

/** Throws unless the pages have a place for all figures of the suite. @param {string} root @param {string} suite */
export function checkPlaces(root, suite) {
  for (const place of placesOf(suite)) locate(readFileSync(join(root, place.page), 'utf8'), place);
}

/**
 * Changes no page unless all figures and their places exist.
 * @param {string} root
 * @param {Map<string, unknown>} results the `data` of each suite
 * @param {Origin} origin
 * @returns {string[]} the pages
 */
export function writeFigures(root, results, origin) {
  /** @type {Map<string, string>} */
  const pages = new Map();
  /** @type {Read} */
  const read = (page) => pages.get(page) ?? readFileSync(join(root, page), 'utf8');
  for (const [suite, data] of results) {
    for (const place of placesOf(suite)) {
      const text = read(place.page);
      const { start, end } = locate(text, place);
      try {
        const figures = place.text(/** @type {never} */ (data), origin, read);
        pages.set(place.page, text.slice(0, start) + figures + text.slice(end));
      } catch (cause) {
        const problem = /** @type {Error} */ (cause).message;
        throw new Error(`The run of "${suite}" is incomplete: ${problem}. Repeat it on an idle machine.`, { cause });
      }
    }
    const { plot } = figuresOf(suite);
    if (plot !== undefined) pages.set(plot.file, plot.draw(/** @type {never} */ (data)));
  }
  for (const [page, text] of pages) writeFileSync(join(root, page), text);
  return [...pages.keys()];
}

/** @param {string} suite @returns {Place[]} */
function placesOf(suite) {
  const { page, head, rows, plot, readme = {} } = figuresOf(suite);
  /** @type {Place} */
  const table = {
    page,
    from: `<!-- npm run bench -- --suite ${suite} --write -->`,
    to: `<!-- end of ${suite} -->`,
    text(data, { release, processor, system }) {
      const lines = rows(data).map((cells) => `|${cellsOf(cells)}`);
      const caption = `Measured with ${release} on ${processor}, ${system} (\`${argumentsOf(suite)}\`).`;
      const image = plot ? [`![${plot.title}](${posix.relative(posix.dirname(page), plot.file)})`, ''] : [];
      return ['', head, ...lines, '', ...image, caption, ''].join('\n');
    },
  };
  /** @type {Place[]} */
  const readmeRows = Object.entries(readme).map(([label, cells]) => ({
    page: 'README.md',
    from: `| ${label} |`,
    to: '\n',
    text: (data) => cellsOf(cells(data)),
  }));
  return readmeRows.length === 0 ? [table] : [table, ...readmeRows, readmeCaption];
}

/** The README's rows can be of different runs, so this names each origin that their tables have. @type {Place} */
const readmeCaption = {
  page: 'README.md',
  from: 'Measured with ',
  to: '\n',
  text(_data, _origin, read) {
    const origins = [...published]
      .filter(([, { readme }]) => readme !== undefined)
      .map(
        ([suite, { page }]) => new RegExp(`Measured with ([^,]+).*\n<!-- end of ${suite} -->`).exec(read(page))?.[1],
      );
    return `${[...new Set(origins)].join(', and with ')}.`;
  },
};

/** @param {string[]} cells */
const cellsOf = (cells) => cells.map((cell) => (cell === '' ? ' |' : ` ${cell} |`)).join('');

/** @param {string} text @param {Place} place */
function locate(text, { page, from, to }) {
  if (text.split(from).length !== 2) throw new Error(`${page} must contain "${from}" exactly once. Restore that.`);
  const start = text.indexOf(from) + from.length;
  const end = text.indexOf(to, start);
  if (end === -1) throw new Error(`${page} lacks ${JSON.stringify(to)} after "${from}". Restore that.`);
  return { start, end };
}
