import type { VNode } from 'preact';
import { Rejection } from './api.js';
import { useConsole } from './context.js';
import { consoleUrl, counted, duration, time } from './format.js';
import { Prose } from './parts.js';
import { runbookTitle } from './runbook.js';

/** What stands below the headline: the problems with their next steps. */
export function Headline(): VNode {
  const { problems, leader, voters, availableVoters, quorumSize } = useConsole().view;
  if (problems.length === 0) {
    const spare = availableVoters - quorumSize;
    return (
      <p>
        {leader} is the leader of {counted(voters, 'voter')}. {spare === 0 ? 'None' : `Any ${spare}`} of them may fail.
      </p>
    );
  }
  return (
    <ul>
      {problems.map(({ message, nextStep, runbook }, i) => (
        <li key={i}>
          <Prose text={`${message.replace(/\.$/, '')}. `} />
          <span class="next">
            {nextStep && <Prose text={`Next: ${nextStep}. `} />}
            {runbook && <a href={`#/runbook/${runbook}`}>Runbook: {runbookTitle(runbook)}</a>}
          </span>
        </li>
      ))}
    </ul>
  );
}

export function NoAnswer({ error, since }: { readonly error: unknown; readonly since: number }): VNode {
  const { members, nodeId } = useConsole().view;
  const others = members.flatMap(({ id, adminUrl, state }) => {
    const url = consoleUrl(adminUrl);
    return id === nodeId || url === null ? [] : [{ id, url, state }];
  });
  return (
    <>
      <p>
        {error instanceof Rejection && `${error.message}. `}
        Everything below is from {time(since)}, {duration(Date.now() - since)} ago. The cluster may be working without
        this node. The page keeps trying.
      </p>
      <p class="buttons">
        {others.map(({ id, url, state }) => (
          <a key={id} class="button" href={url}>
            Open the console of {id}
            {state === 'unreachable' && ' (was unreachable)'}
          </a>
        ))}
      </p>
    </>
  );
}
