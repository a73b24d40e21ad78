import type { MemberView } from '@raft/admin-http';
import type { VNode } from 'preact';
import { useConsole } from '../context.js';
import { duration } from '../format.js';
import { slowRoundTripOf } from '../member/measures.js';
import { toneOf } from '../parts.js';

const box = { width: 104, height: 42 };

function linkBetween(a: MemberView, b: MemberView): 'connected' | 'slow' | 'broken' | 'unknown' {
  const from = ({ state, report }: MemberView, to: MemberView) =>
    state === 'up' ? (report?.links.filter(({ id }) => id === to.id) ?? []) : [];
  const reported = [...from(a, b), ...from(b, a)];
  if (reported.length === 0) return 'unknown';
  const isBroken = reported.some(({ lost }) => lost !== null) || [a, b].some(({ state }) => state === 'unreachable');
  if (isBroken) return 'broken';
  return slowRoundTripOf(a, b) === undefined ? 'connected' : 'slow';
}

/** The members on a ring, with a line for each pair. */
export function Topology(): VNode {
  const { view } = useConsole();
  const { members, leader } = view;
  const count = members.length;
  const radius = count <= 4 ? { x: 140, y: count === 3 ? 84 : 64 } : { x: 32 * count, y: 19 * count };
  const placed = members.map((member, i) => {
    const angle = (2 * Math.PI * i) / count - (count === 2 ? Math.PI : Math.PI / 2);
    return { member, x: radius.x * Math.cos(angle), y: radius.y * Math.sin(angle) };
  });
  const links = placed.flatMap((a, i) =>
    placed.slice(i + 1).map((b) => ({ a, b, state: linkBetween(a.member, b.member), ids: [a.member.id, b.member.id] })),
  );
  const ys = count === 0 ? [0] : placed.map(({ y }) => y);
  const top = Math.min(...ys) - 26;
  const viewBox = `${-radius.x - 60} ${top} ${2 * radius.x + 120} ${Math.max(...ys) + 26 - top}`;
  const faults = links
    .filter(({ state }) => state !== 'connected')
    .map(({ ids, state }) => `${ids.join(' to ')} ${state}`);
  return (
    <figure class="topology">
      <svg
        viewBox={viewBox}
        role="img"
        aria-label={`Links between the members: ${faults.join(', ') || 'all connected'}`}
      >
        {links.map(({ a, b, state, ids }) => (
          <line
            key={ids.join()}
            class={`${state} ${ids.includes(leader ?? '') ? 'leads' : ''}`}
            x1={a.x}
            y1={a.y}
            x2={b.x}
            y2={b.y}
          />
        ))}
        {links
          .filter(({ state }) => state === 'slow')
          .map(({ a, b, ids }) => (
            <text key={ids.join()} class="trip" x={(a.x + b.x) / 2} y={(a.y + b.y) / 2 + 4}>
              {duration(slowRoundTripOf(a.member, b.member))}
            </text>
          ))}
        {placed.map(({ member, x, y }) => (
          <g
            key={member.id}
            class={`${toneOf(member, view)} ${member.id === leader ? 'leads' : ''}`}
            transform={`translate(${x} ${y})`}
          >
            <title>{member.id}</title>
            <rect x={-box.width / 2} y={-box.height / 2} {...box} rx="8" />
            <text y="-3">{member.id.length > 13 ? `${member.id.slice(0, 5)}…${member.id.slice(-6)}` : member.id}</text>
            <text y="13" class="role">
              {member.role ?? member.state}
            </text>
          </g>
        ))}
      </svg>
      <figcaption>
        <span class="connected">connected</span> <span class="slow">slow</span> <span class="broken">broken</span>{' '}
        <span class="unknown">unknown</span>
      </figcaption>
    </figure>
  );
}
