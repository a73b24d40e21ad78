import type { ClusterView } from '@raft/admin-http';
import type { ComponentChildren, VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { writeLatencyOf } from '../../../packages/admin-http/src/cluster/latency.js';
import { messageOf, Rejection } from './api.js';
import { useConsole, useSession } from './context.js';
import { printable } from './escaping.js';
import { consoleUrl, counted, duration, number, time } from './format.js';
import { type Finding, loadFindings, namedCases } from './overview/findings.js';
import { Prose } from './parts.js';
import { runbookTitle } from './runbook.js';
import { type Polled, usePoll } from './use-poll.js';

const clusterIsHealthy = 'The cluster is healthy';

interface BannerProps {
  readonly title: string;
  readonly tone: string;
  readonly children?: ComponentChildren;
}

function Banner({ title, tone, children }: BannerProps): VNode {
  const { clusterId } = useSession().view;
  useEffect(() => {
    document.title = printable(`${title} · ${clusterId}`);
  }, [title, clusterId]);
  return (
    <div class={`headline ${tone}`}>
      <h1 aria-live="polite">{title}</h1>
      {children}
    </div>
  );
}

interface HeadlineProps {
  readonly isOverview: boolean;
  /** Undefined until it is known. */
  readonly hasMap: boolean | undefined;
  /** The requests for the view. */
  readonly polled: Polled<unknown>;
}

/** The state of the whole service on the overview, and one line about the cluster on the other pages. */
export function Headline({ isOverview, hasMap, polled }: HeadlineProps): VNode {
  const { view, cluster, isStale } = useSession();
  // Without a quorum the node's state is stale, and every schedule would seem overdue.
  const readsJobs = isOverview && hasMap === true && view.hasQuorum && !isStale;
  const jobs = usePoll(async () => (readsJobs ? loadFindings() : undefined), 5_000, String(readsJobs));
  // Slow writes without a known cause leave the level healthy, but are not shown as well.
  const isSlow = cluster?.level === 'healthy' && Boolean(writeLatencyOf(cluster)?.unexplained);
  const isHealthy = cluster?.level === 'healthy' && !isSlow;
  const tone = isSlow ? 'plain' : view.level;
  if (cluster !== null && isRemoved(cluster, polled.error)) {
    return (
      <Banner title={`${view.nodeId} is not a member of the cluster`} tone="critical">
        <p>It was removed, or is not added yet. Use the console of another member.</p>
        <OtherConsoles />
      </Banner>
    );
  }
  if (isStale) {
    return (
      <Banner title={`${view.nodeId} does not answer`} tone="critical">
        {cluster && <NoAnswer error={polled.error} since={polled.receivedAt ?? 0} />}
      </Banner>
    );
  }
  if (!isOverview) {
    return (
      <Banner title={isHealthy ? clusterIsHealthy : view.headline} tone={`brief ${tone}`}>
        {cluster && !isHealthy && <a href="#/">Details</a>}
      </Banner>
    );
  }
  const findings = jobs.value ?? [];
  const banner = isHealthy ? healthyBanner(findings) : { title: view.headline, tone };
  return (
    <Banner {...banner}>
      <Problems findings={findings} hasMap={hasMap === true} />
      {jobs.error !== undefined && <p>The queues and schedules could not be checked: {messageOf(jobs.error)}.</p>}
    </Banner>
  );
}

function isRemoved({ members, nodeId }: ClusterView, error: unknown): boolean {
  if (error instanceof Rejection && error.code === 'RAFT_NODE_REMOVED') return true;
  return members.length > 0 && !members.some(({ id }) => id === nodeId);
}

/** Never says that the jobs are well: only their owner knows how long they may take, and how often they may fail. */
function healthyBanner(findings: readonly Finding[]): BannerProps {
  if (findings.length === 0) return { title: clusterIsHealthy, tone: 'healthy' };
  if (findings.every(({ mayBeNormal }) => mayBeNormal)) {
    return { title: `${clusterIsHealthy}, and some jobs are unfinished`, tone: 'plain' };
  }
  return { title: `${clusterIsHealthy}, but jobs need attention`, tone: 'degraded' };
}

/** The cluster's problems with their next steps, and then those of the jobs. */
function Problems({ findings, hasMap }: { readonly findings: readonly Finding[]; readonly hasMap: boolean }): VNode {
  const { view } = useConsole();
  const { leader, voters, availableVoters, quorumSize } = view;
  const slow = writeLatencyOf(view)?.unexplained;
  const problems = slow ? [...view.problems, slow] : view.problems;
  if (problems.length + findings.length === 0) {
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
          {hasMap && runbook === 'the-map-is-full' && <a href="#/data">See what fills the map</a>}
          <span class="next">
            {nextStep && <Prose text={`Next: ${nextStep}. `} />}
            {runbook && <a href={`#/runbook/${runbook}`}>Runbook: {runbookTitle(runbook)}</a>}
          </span>
        </li>
      ))}
      {findings.map(findingItem)}
    </ul>
  );
}

function findingItem({ title, href, cases }: Finding): VNode {
  return (
    <li key={title}>
      {title}:{' '}
      {cases.slice(0, namedCases).map((one, i) => (
        <span key={i}>
          {i > 0 && ', '}
          <a href={one.href}>{one.name}</a> (<Prose text={one.detail} />)
        </span>
      ))}{' '}
      {cases.length > namedCases && <a href={href}>and {number(cases.length - namedCases)} more</a>}
    </li>
  );
}

function NoAnswer({ error, since }: { readonly error: unknown; readonly since: number }): VNode {
  return (
    <>
      <p>
        {error instanceof Rejection && `${error.message}. `}
        Everything below is from {time(since)}, {duration(Date.now() - since)} ago. The cluster may be working without
        this node. The page keeps trying.
      </p>
      <OtherConsoles />
    </>
  );
}

function OtherConsoles(): VNode {
  const { members, nodeId } = useConsole().view;
  const others = members.flatMap(({ id, adminUrl, state }) => {
    const url = consoleUrl(adminUrl);
    return id === nodeId || url === null ? [] : [{ id, url, state }];
  });
  return (
    <p class="buttons">
      {others.map(({ id, url, state }) => (
        <a key={id} class="button" href={url}>
          Open the console of {id}
          {state === 'unreachable' && ' (was unreachable)'}
        </a>
      ))}
    </p>
  );
}
