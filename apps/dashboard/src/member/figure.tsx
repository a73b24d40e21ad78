import type { MemberView } from '@raft/admin-http';
import type { VNode } from 'preact';
import { Badge } from '../parts.js';
import { findingOn } from './measures.js';

interface FigureProps {
  readonly member: MemberView;
  readonly name: string;
  readonly value: string | undefined;
}

/** A member's figure, which is marked while the health check that judges it fails. */
export function Figure({ member, name, value }: FigureProps): VNode {
  const finding = findingOn(member, name);
  if (finding === undefined) return <>{value}</>;
  return (
    <span title={finding.message}>
      <Badge tone={finding.level === 'unhealthy' ? 'bad' : 'warn'}>{value}</Badge>
    </span>
  );
}
