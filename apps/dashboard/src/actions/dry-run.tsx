import { zoneRiskOfChange } from '@raft/base/internal';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { useConsole } from '../context.js';
import { Table } from '../parts.js';
import type { Forecast, Plan } from './action.js';
import { votersOf } from './catalog.js';

/** What an action does, and how many voters may fail before and after it. */
export function DryRun({ plan, forecast }: { readonly plan: Plan; readonly forecast: Forecast | undefined }): VNode {
  const { view } = useConsole();
  const [before] = useState(votersOf(view));
  const toleranceOf = (voters: readonly string[]) => {
    const missing = view.members.filter(({ id, isAvailable }) => voters.includes(id) && !isAvailable).length;
    const quorum = Math.floor(voters.length / 2) + 1;
    return {
      voters: voters.length,
      available: voters.length - missing,
      quorum,
      spare: voters.length - missing - quorum,
    };
  };
  const now = toleranceOf(before);
  const voters = forecast?.waitsForVacancy ? undefined : plan.voters;
  const after = toleranceOf(voters ?? before);
  const risk = voters === undefined ? null : zoneRiskOfChange(view.members, before, voters, forecast?.zone);
  const falls = after.spare < now.spare || risk?.isNew === true;
  const trend = falls ? 'falls' : after.spare > now.spare ? 'rises' : 'stays the same';
  return (
    <div class="dry-run">
      <h3>Dry run{plan.check && ': the leader accepts it'}</h3>
      <p>{plan.effect}</p>
      <Table label="Fault tolerance" head={['When', 'Voters', 'Available', 'Quorum', 'May fail']}>
        {Object.entries({ Now: now, After: after }).map(([name, { voters, available, quorum, spare }]) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{voters}</td>
            <td>{available}</td>
            <td>{quorum}</td>
            <td>{spare < 0 ? 'no quorum' : spare}</td>
          </tr>
        ))}
      </Table>
      <p class={falls ? 'failure' : undefined}>Fault tolerance {trend}.</p>
      {risk && <p class="failure">Afterwards, {risk.message}.</p>}
    </div>
  );
}
