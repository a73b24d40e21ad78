import type { ClusterView } from '@raft/admin-http';
import type { ClusterHistory } from '@raft/admin-http/internal';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { slowWriteMs, writeLatencyOf } from '../../../../packages/admin-http/src/cluster/latency.js';
import { ActionBar } from '../actions/bar.js';
import { clusterActions } from '../actions/catalog.js';
import { get } from '../api.js';
import { useConsole, useWarning } from '../context.js';
import { duration, number, time, unknown } from '../format.js';
import { Badge, Card, Figures, Prose } from '../parts.js';
import { ifEmpty, usePoll } from '../use-poll.js';
import { Charts } from './charts.js';
import { Machines } from './machines.js';
import { Members } from './members.js';
import { Topology } from './topology.js';

const firstEvents = 8;

export function Overview(): VNode {
  const context = useConsole();
  const { view, isStale } = context;
  const { leader, term, voters, availableVoters, quorumSize, hasQuorum, members } = view;
  const revision = `${leader} ${term} ${view.configurationIndex}`;
  const polled = usePoll(() => get<ClusterHistory>('cluster/history'), 2_500, '', revision);
  useWarning(polled);
  const history = polled.value;
  const commits = members.map(({ report }) => report?.stats.commitIndex ?? 0);
  const figures = {
    Leader: leader ?? 'unknown',
    'Voters available': `${availableVoters} of ${voters}`,
    'May still fail': hasQuorum ? Math.max(0, availableVoters - quorumSize) : unknown,
    Term: term,
    'Commit index': number(Math.max(0, ...commits)),
    'Mean write': <MeanWrite view={view} />,
  };
  return (
    <>
      <div class="split">
        <Card
          title={isStale ? 'Cluster, as last seen' : 'Cluster'}
          note={view.inJointConfiguration ? 'a membership change is under way' : ''}
        >
          <Figures values={figures} />
          <Topology />
        </Card>
        <Card title="Events">
          <Events timeline={history?.timeline ?? []} empty={ifEmpty('No member remembers an event.', polled)} />
        </Card>
      </div>
      <Card title={isStale ? 'Members, as last seen' : 'Members'}>
        <Members />
        <ActionBar actions={clusterActions(context)} />
      </Card>
      <Machines />
      <Card title="Last 15 minutes" note="dashed lines mark elections">
        {history && <Charts history={history} />}
      </Card>
    </>
  );
}

function MeanWrite({ view }: { readonly view: ClusterView }): VNode {
  const latency = writeLatencyOf(view);
  if (latency === null) return <span title="no recent writes">{unknown}</span>;
  const value = duration(latency.meanMs);
  return (
    <span title={latency.message}>{latency.meanMs < slowWriteMs ? value : <Badge tone="warn">{value}</Badge>}</span>
  );
}

function Events({ timeline, empty }: Pick<ClusterHistory, 'timeline'> & { readonly empty: string }): VNode {
  const [showsAll, setShowsAll] = useState(false);
  if (timeline.length === 0) return <p class="muted">{empty}</p>;
  return (
    <>
      <ol class="events">
        {timeline.slice(0, showsAll ? undefined : firstEvents).map(({ at, kind, text }) => (
          <li key={`${at} ${text}`} class={kind}>
            <time>{time(at)}</time>
            <span>
              <Prose text={text} />
            </span>
          </li>
        ))}
      </ol>
      {timeline.length > firstEvents && (
        <button type="button" onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? 'Show fewer' : `Show all ${timeline.length}`}
        </button>
      )}
    </>
  );
}
