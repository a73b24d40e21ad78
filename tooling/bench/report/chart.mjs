/**
 * @typedef {object} Chart lines over categories, such as numbers of clients
 * @property {string} name of the file, without `.svg`
 * @property {string} title
 * @property {string} xLabel
 * @property {string} yLabel
 * @property {string[]} x
 * @property {{ name: string, values: number[] }[]} series a value for each of `x`
 * @property {boolean} [logarithmic] the y axis
 */

const width = 760;
const height = 420;
const area = { left: 74, right: width - 190, top: 46, bottom: height - 52 };
/** Okabe and Ito's colour-blind-safe palette. */
const colours = ['#0072b2', '#d55e00', '#009e73', '#cc79a7', '#e69f00', '#56b4e9', '#000000'];
const ink = '#444444';

/** @param {Chart} chart @returns {string} an SVG file */
export function drawChart({ title, xLabel, yLabel, x, series, logarithmic = false }) {
  const scale = scaleFor(series.flatMap(({ values }) => values).filter(Number.isFinite), logarithmic);
  const xOf = (/** @type {number} */ index) =>
    area.left + ((index + 0.5) * (area.right - area.left)) / Math.max(1, x.length);
  const every = Math.ceil(x.length / 12);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" font-family="sans-serif" font-size="12" fill="${ink}">`,
    `<title>${escaped(title)}</title>`,
    `<rect width="${width}" height="${height}" fill="#ffffff"/>`,
    text(area.left, 24, title, 'font-size="15"'),
    ...scale.ticks.flatMap((tick) => {
      const y = round(scale.y(tick));
      const line = `<path d="M${area.left} ${y}H${area.right}" stroke="#dddddd"/>`;
      return [line, text(area.left - 8, y + 4, shorten(tick), 'text-anchor="end"')];
    }),
    ...x.flatMap((label, index) =>
      index % every === 0 ? [text(xOf(index), area.bottom + 18, label, 'text-anchor="middle"')] : [],
    ),
    text((area.left + area.right) / 2, height - 12, xLabel, 'text-anchor="middle"'),
    text(
      16,
      (area.top + area.bottom) / 2,
      yLabel,
      `text-anchor="middle" transform="rotate(-90 16 ${(area.top + area.bottom) / 2})"`,
    ),
    ...series.flatMap((line, index) => drawSeries(line, index, { xOf, yOf: scale.y })),
    '</svg>',
    '',
  ].join('\n');
}

/**
 * @param {Chart['series'][number]} series
 * @param {number} index
 * @param {{ xOf: (index: number) => number, yOf: (value: number) => number }} axes
 */
function drawSeries({ name, values }, index, { xOf, yOf }) {
  const colour = colours[index % colours.length];
  const points = values.flatMap((value, at) =>
    Number.isFinite(value) ? [`${round(xOf(at))} ${round(yOf(value))}`] : [],
  );
  const legend = area.top + 10 + 20 * index;
  return [
    `<path d="M${points.join('L')}" fill="none" stroke="${colour}" stroke-width="2"/>`,
    ...(points.length > 24 ? [] : points.map((point) => `<circle ${centre(point)} r="3" fill="${colour}"/>`)),
    `<path d="M${area.right + 14} ${legend - 4}h18" stroke="${colour}" stroke-width="3"/>`,
    text(area.right + 38, legend, name),
  ];
}

/** @param {string} point */
function centre(point) {
  const [x, y] = point.split(' ');
  return `cx="${x}" cy="${y}"`;
}

/**
 * @param {readonly number[]} values
 * @param {boolean} logarithmic
 */
function scaleFor(values, logarithmic) {
  const max = Math.max(...values, 0);
  const span = area.bottom - area.top;
  if (logarithmic) {
    const first = Math.floor(Math.log10(Math.min(...values)));
    const last = Math.max(first + 1, Math.ceil(Math.log10(max)));
    const ticks = Array.from({ length: last - first + 1 }, (_, step) => 10 ** (first + step));
    return {
      ticks,
      y: (/** @type {number} */ value) => area.bottom - (span * (Math.log10(value) - first)) / (last - first),
    };
  }
  const step = roundStep(max / 5);
  const top = step * Math.max(1, Math.ceil(max / step));
  const ticks = Array.from({ length: Math.round(top / step) + 1 }, (_, index) => index * step);
  return { ticks, y: (/** @type {number} */ value) => area.bottom - (span * value) / top };
}

/** The next of 1, 2, 5, 10, 20 … @param {number} least */
function roundStep(least) {
  const power = 10 ** Math.floor(Math.log10(least > 0 ? least : 1));
  return power * ([1, 2, 5].find((factor) => factor * power >= least) ?? 10);
}

/** @param {number} value */
function shorten(value) {
  if (value >= 1_000_000) return `${Number((value / 1_000_000).toPrecision(3))} M`;
  if (value >= 1_000) return `${Number((value / 1_000).toPrecision(3))} k`;
  return String(Number(value.toPrecision(3)));
}

/**
 * @param {number} x
 * @param {number} y
 * @param {string} content
 * @param {string} [attributes]
 */
function text(x, y, content, attributes = '') {
  return `<text x="${round(x)}" y="${round(y)}" ${attributes}>${escaped(content)}</text>`;
}

/** @param {string} content */
function escaped(content) {
  return content.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
}

/** @param {number} value */
function round(value) {
  return Math.round(10 * value) / 10;
}
