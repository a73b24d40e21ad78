import type { MemberView } from '@raft/admin-http';
import type { VNode } from 'preact';
import { useConsole } from '../context.js';
import { bytes, unknown } from '../format.js';
import { Badge, Card, Table } from '../parts.js';

/** The application's own state machines, with the version of each on every member. */
export function Machines(): VNode | null {
  const { view, isStale } = useConsole();
  const { machines, members } = view;
  if (machines === undefined) return null;
  const head = ['State machine', 'Cluster', 'Size', ...members.map(({ id }) => `On ${id}`), 'Deploy'];
  return (
    <Card title={isStale ? 'State machines, as last seen' : 'State machines'}>
      <Table label="Table of state machines" head={head}>
        {machines.map(({ name, version, latestVersion, heldBackBy, bytes: size }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{version === 0 ? 'not started' : `version ${version}`}</td>
            <td>{size === undefined ? unknown : `about ${bytes(size)}`}</td>
            {members.map((member) => (
              <td key={member.id}>
                {heldBackBy.includes(member.id) ? (
                  <Badge tone="warn">{versionOn(member, name)}</Badge>
                ) : (
                  versionOn(member, name)
                )}
              </td>
            ))}
            <td>
              {heldBackBy.length > 0
                ? `version ${latestVersion} is held back by ${heldBackBy.join(', ')}`
                : version === latestVersion
                  ? 'complete'
                  : `${version === 0 ? 'its first command starts' : 'rising to'} version ${latestVersion}`}
            </td>
          </tr>
        ))}
      </Table>
    </Card>
  );
}

function versionOn({ machines }: MemberView, name: string): string {
  if (!machines) return 'not reached';
  return machines[name] === undefined ? 'missing' : `version ${machines[name]}`;
}
