import type { MemberView } from '@raft/admin-http';
import type { VNode } from 'preact';
import { useConsole } from '../context.js';
import { duration, memberLink, unknown } from '../format.js';
import { Figure } from '../member/figure.js';
import { contactOf, lagOf, ownFindingsOf, reportedBy, versionsOf } from '../member/measures.js';
import { Badge, Table, toneOf } from '../parts.js';

const reported = ['Snapshot', 'Disk free', 'Mean write', 'Sync p99', 'Loop p99'];

export function Members(): VNode {
  const { members } = useConsole().view;
  const hasZones = members.some(({ zone }) => zone !== undefined);
  const known = [
    'Member',
    'State',
    'Role',
    'Suffrage',
    ...(hasZones ? ['Zone'] : []),
    'Lag',
    'Last contact',
    'Versions',
  ];
  return (
    <Table label="Table of members" head={[...known, ...reported]} empty="This node knows no members.">
      {members.map((member) => (
        <Row key={member.id} member={member} hasZones={hasZones} />
      ))}
    </Table>
  );
}

function Row({ member, hasZones }: { readonly member: MemberView; readonly hasZones: boolean }): VNode {
  const { id, state, role, suffrage, address, port, reportAgeMs, metadata = {} } = member;
  const { isStale, view } = useConsole();
  const values = reportedBy(member);
  const findings = ownFindingsOf(member);
  return (
    <tr>
      <th scope="row">
        <a href={memberLink(id)}>{id}</a>
        <small>
          {address}:{port}
        </small>
        {Object.entries(metadata).map(([name, value]) => (
          <small key={name} class="tag">
            {name}={value}
          </small>
        ))}
      </th>
      <td>
        <Badge tone={toneOf(member, view)}>{isStale ? `was ${state}` : state}</Badge>
        {findings.length > 0 && (
          <small>
            {findings[0]!.level}: {findings.map(({ name }) => name).join(', ')}
          </small>
        )}
        {state !== 'up' && <small>{reportAgeMs === null ? 'no report' : `report ${duration(reportAgeMs)} old`}</small>}
      </td>
      <td>{role === 'leader' ? <strong>leader</strong> : (role ?? 'unknown')}</td>
      <td>{suffrage}</td>
      {hasZones && <td>{member.zone ?? unknown}</td>}
      <td>
        <Figure member={member} name="Lag" value={lagOf(member)} />
      </td>
      <td>{isStale ? 'unknown' : contactOf(member)}</td>
      <td>{versionsOf(member)}</td>
      {reported.map((name) => (
        <td key={name} class={state === 'up' ? undefined : 'old'}>
          <Figure member={member} name={name} value={values[name]} />
        </td>
      ))}
    </tr>
  );
}
