import type { ClusterHistory } from '@raft/admin-http/internal';
import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import uPlot from 'uplot';
import { duration, number, time, unknown } from '../format.js';

type Sample = ClusterHistory['samples'][number];

interface Kind {
  readonly title: string;
  readonly series: readonly { readonly field: keyof Sample; readonly label?: string }[];
  format(value: number): string;
}

const kinds: readonly Kind[] = [
  { title: 'Writes per second', series: [{ field: 'writes' }], format: number },
  { title: 'Reads per second', series: [{ field: 'reads' }], format: number },
  {
    title: 'Write latency',
    series: [
      { field: 'p50Ms', label: 'p50' },
      { field: 'p99Ms', label: 'p99' },
    ],
    format: duration,
  },
  { title: 'Highest lag, in entries', series: [{ field: 'lag' }], format: number },
];

const stepMs = 5_000;
const height = 140;
const compact = new Intl.NumberFormat('en', { notation: 'compact', maximumFractionDigits: 2 });
const latencyTick = (ms: number): string =>
  ms < 1_000 ? `${compact.format(ms)} ms` : `${compact.format(ms / 1_000)} s`;
const colour = (name: string) => (): string => getComputedStyle(document.body).getPropertyValue(`--${name}`);

export function Charts({ history }: { readonly history: ClusterHistory }): VNode {
  return (
    <div class="charts">
      {kinds.map((kind) => (
        <Chart key={kind.title} kind={kind} history={history} />
      ))}
    </div>
  );
}

/** One column for each step, so that a time without samples is a gap. A young cluster gets a shorter axis. */
function dataOf({ at, samples }: ClusterHistory, { series }: Kind): uPlot.AlignedData {
  const end = Math.ceil(at / stepMs) * stepMs;
  const start = Math.min(samples[0]?.at ?? end, end - 120_000);
  const times = Array.from({ length: (end - start) / stepMs + 1 }, (_, i) => start + i * stepMs);
  const byTime = new Map(samples.map((sample) => [sample.at, sample]));
  return [times, ...series.map(({ field }) => times.map((one) => byTime.get(one)?.[field] ?? null))];
}

function markElections(plot: uPlot, { timeline }: ClusterHistory): void {
  const { ctx, bbox } = plot;
  ctx.save();
  ctx.strokeStyle = colour('muted')();
  ctx.lineWidth = devicePixelRatio;
  ctx.setLineDash([4, 4]);
  ctx.beginPath();
  for (const { at } of timeline.filter(({ kind }) => kind === 'election')) {
    const x = plot.valToPos(at, 'x', true);
    if (x < bbox.left || x > bbox.left + bbox.width) continue;
    ctx.moveTo(x, bbox.top);
    ctx.lineTo(x, bbox.top + bbox.height);
  }
  ctx.stroke();
  ctx.restore();
}

function optionsOf(kind: Kind, width: number, hooks: uPlot.Hooks.Arrays): uPlot.Options {
  const axis = { stroke: colour('muted'), ticks: { show: false }, font: '11px system-ui, sans-serif' };
  const isLatency = kind.format === duration;
  return {
    width,
    height,
    ms: 1,
    hooks,
    legend: { show: false },
    cursor: { y: false, drag: { x: false }, points: { show: false } },
    scales: { y: { range: (_, __, max) => [0, Math.max(4, (max ?? 0) * 1.15)] } },
    axes: [
      {
        ...axis,
        size: 24,
        space: 60,
        incrs: [60_000, 120_000, 300_000, 600_000],
        grid: { show: false },
        values: (_, ticks) => ticks.map((at) => time(at).slice(-8, -3)),
      },
      {
        ...axis,
        size: isLatency ? 54 : 40,
        space: 24,
        grid: { stroke: colour('line'), width: 1 },
        values: (_, ticks) => ticks.map((value) => (isLatency ? latencyTick(value) : compact.format(value))),
      },
    ],
    series: [
      {},
      ...kind.series.map((_, i) => ({
        stroke: colour(`series-${i}`),
        width: 2,
        points: { show: true, size: 3, width: 0, fill: colour(`series-${i}`) },
      })),
    ],
  };
}

function Chart({ kind, history }: { readonly kind: Kind; readonly history: ClusterHistory }): VNode {
  const holder = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>(null);
  const latest = useRef(history);
  latest.current = history;
  const [pointedAt, setPointedAt] = useState<number>();
  useEffect(() => {
    const element = holder.current!;
    const hooks: uPlot.Hooks.Arrays = {
      draw: [(self) => markElections(self, latest.current)],
      setCursor: [({ cursor, data }) => setPointedAt(data[0][cursor.idx ?? -1])],
    };
    const made = new uPlot(optionsOf(kind, element.clientWidth, hooks), dataOf(history, kind), element);
    plot.current = made;
    const sizes = new ResizeObserver(() => made.setSize({ width: element.clientWidth, height }));
    sizes.observe(element);
    // A canvas does not follow the style sheet.
    const recolour = (): void => made.redraw();
    const themes = new MutationObserver(recolour);
    themes.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    const scheme = matchMedia('(prefers-color-scheme: dark)');
    scheme.addEventListener('change', recolour);
    return () => {
      scheme.removeEventListener('change', recolour);
      themes.disconnect();
      sizes.disconnect();
      made.destroy();
    };
  }, []);
  useEffect(() => plot.current?.setData(dataOf(history, kind)), [history]);
  const shown = history.samples.findLast(({ at }) =>
    pointedAt === undefined ? history.at - at < 3 * stepMs : at === pointedAt,
  );
  return (
    <figure>
      <figcaption>
        <span class="muted">{pointedAt === undefined ? kind.title : time(pointedAt)}</span>
        {kind.series.map(({ field, label }, i) => (
          <strong key={field} class={`series-${i}`}>
            {label} {typeof shown?.[field] === 'number' ? kind.format(shown[field]) : unknown}
          </strong>
        ))}
      </figcaption>
      <div ref={holder} class="plot" />
    </figure>
  );
}
