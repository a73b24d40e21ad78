import type { MemberView } from '@raft/admin-http';
import type { VNode } from 'preact';
import { Badge } from '../parts.js';
import { excessOf, findingOn } from './measures.js';

interface FigureProps {
  readonly member: MemberView;
  readonly name: string;
  readonly value: string | undefined;
}

/** A member's figure, which is marked while it is high, or the health check that judges it fails. */
export function Figure({ member, name, value }: FigureProps): VNode {
  const finding = findingOn(member, name);
  const reason = finding?.message ?? excessOf(member, name);
  if (reason === undefined) return <>{value}</>;
  return (
    <span title={reason}>
      <Badge tone={finding?.level === 'unhealthy' ? 'bad' : 'warn'}>{value}</Badge>
    </span>
  );
}
