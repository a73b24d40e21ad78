/** Draws up to five series of ratios as an SVG, for light and dark pages. */

const area = { left: 70, right: 550, top: 44, bottom: 284 };
const steps = { x: 1, y: 0.25 };
/** The dashes tell the series apart without their colours. */
const pens = [
  { colour: '#2f81f7', dashes: 'none' },
  { colour: '#2da44e', dashes: '9 4' },
  { colour: '#d4760a', dashes: '9 3 2 3' },
  { colour: '#a371f7', dashes: '2 3' },
  { colour: '#e5534b', dashes: '14 3 2 3 2 3' },
];

const style = `<style>
    text { fill: #1f2328; font: 14px system-ui, sans-serif; }
    rect { fill: #ffffff; }
    @media (prefers-color-scheme: dark) {
      text { fill: #f0f6fc; }
      rect { fill: #0d1117; }
    }
  </style>`;

/** @param {number} x @param {number} y @param {string | number} content */
const text = (x, y, content, anchor = 'middle') => `<text x="${x}" y="${y}" text-anchor="${anchor}">${content}</text>`;

/** From 0 to the first that covers the values. @param {number[]} values @param {number} step */
function ticksFor(values, step) {
  // A value just above a tick fits into the margin.
  const count = Math.ceil(Math.max(1, ...values) / step - 0.1);
  return Array.from({ length: count + 1 }, (_, i) => i * step);
}

/**
 * @param {{ title: string, x: string, y: string }} labels
 * @param {{ name: string, points: { x: number, y: number }[] }[]} series
 */
export function linePlot(labels, series) {
  const { left, right, top, bottom } = area;
  const ticksOf = (/** @type {'x' | 'y'} */ axis) =>
    ticksFor(
      series.flatMap(({ points }) => points.map((point) => point[axis])),
      steps[axis],
    );
  const xOf = (/** @type {number} */ x) => Math.round(left + ((right - left) * x) / Math.max(...ticksOf('x')));
  const yOf = (/** @type {number} */ y) => Math.round(bottom - ((bottom - top) * y) / Math.max(...ticksOf('y')));
  const lines = series.flatMap(({ name, points }, i) => {
    const { colour, dashes } = pens[i] ?? {};
    const pen = `fill="none" stroke="${colour}" stroke-width="2" stroke-dasharray="${dashes}"`;
    const legendY = top + 10 + 26 * i;
    return [
      `<polyline points="${points.map(({ x, y }) => `${xOf(x)},${yOf(y)}`).join(' ')}" ${pen}/>`,
      ...points.map(({ x, y }) => `<circle cx="${xOf(x)}" cy="${yOf(y)}" r="3.5" fill="${colour}"/>`),
      `<path d="M${right + 20} ${legendY}h30" ${pen}/>`,
      text(right + 58, legendY + 5, name, 'start'),
    ];
  });
  const elements = [
    `<title>${labels.title}</title>`,
    style,
    '<rect width="760" height="340"/>',
    text((left + right) / 2, 24, labels.title),
    ...ticksOf('y').map((y) => `<path d="M${left} ${yOf(y)}H${right}" stroke="#8c959f" stroke-opacity="0.4"/>`),
    ...ticksOf('y').map((y) => text(left - 8, yOf(y) + 5, y, 'end')),
    ...ticksOf('x').map((x) => text(xOf(x), bottom + 22, x)),
    text((left + right) / 2, bottom + 44, labels.x),
    `<g transform="rotate(-90)">${text(-(top + bottom) / 2, 20, labels.y)}</g>`,
    ...lines,
  ];
  const opening = '<svg xmlns="http://www.w3.org/2000/svg" width="760" height="340" viewBox="0 0 760 340" role="img">';
  return `${[opening, ...elements].join('\n  ')}\n</svg>\n`;
}
