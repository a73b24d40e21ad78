import type { QueueActivity } from '@raft/kv/internal';
import type { VNode } from 'preact';
import { number, time } from '../format.js';
import { Card } from '../parts.js';
import { type QueueRef, useQueues } from './requests.js';

const height = 48;

/** Absent until a job has ended, and on a member whose release cannot count them. */
export function Activity({ queue }: { readonly queue: QueueRef }): VNode | null {
  const { value } = useQueues<QueueActivity>({ read: 'activity', ...queue });
  if (value === undefined || ![...value.completed, ...value.dead].some(Boolean)) return null;
  return (
    <Card title="Last hour" note="per minute, of the jobs that are still kept">
      <div class="charts">
        <Bars title="Completed" tone="series-0" counts={value.completed} axis={value} />
        <Bars title="Dead letters" tone="failure" counts={value.dead} axis={value} />
      </div>
    </Card>
  );
}

interface BarsProps {
  readonly title: string;
  readonly tone: string;
  readonly counts: readonly (number | null)[];
  readonly axis: Pick<QueueActivity, 'startsAt' | 'stepMs'>;
}

/** A minute without jobs has a line, and one of which nothing is known has none. */
function Bars({ title, tone, counts, axis }: BarsProps): VNode {
  const known = counts.filter((count) => count !== null);
  const total = known.reduce((sum, count) => sum + count, 0);
  const peak = Math.max(0, ...known);
  const clock = (i: number): string => time(axis.startsAt + i * axis.stepMs).slice(-8, -3);
  const since = total > 0 ? ` since ${clock(counts.length - known.length)}, at most ${number(peak)} a minute` : '';
  return (
    <figure>
      <figcaption>
        <span class="muted">{title}</span>
        <strong>{total > 0 ? number(total) + since : 'none kept'}</strong>
      </figcaption>
      <svg
        role="img"
        aria-label={`${title} per minute`}
        class={tone}
        width="100%"
        height={height}
        viewBox={`0 0 ${counts.length} ${height}`}
        preserveAspectRatio="none"
        fill="currentColor"
      >
        <rect width={counts.length} height={height} opacity={0.06} />
        {counts.map((count, i) => {
          const size = count ? 2 + ((height - 2) * count) / peak : 1;
          return (
            count !== null && (
              <rect key={i} x={i + 0.1} y={height - size} width={0.8} height={size}>
                <title>{`${clock(i)}: ${number(count)}`}</title>
              </rect>
            )
          );
        })}
      </svg>
      <div class="card-head">
        <small>{clock(0)}</small>
        <small>now</small>
      </div>
    </figure>
  );
}
