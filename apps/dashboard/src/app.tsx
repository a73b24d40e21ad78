import type { ClusterView, NodeStatus } from '@raft/admin-http';
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { type Access, get, messageOf, Rejection } from './api.js';
import { ConsoleContext, type Session } from './context.js';
import { Locks } from './data/coordination.js';
import { DataPage, MapPage } from './data/page.js';
import { everyKey, loadWritable } from './data/permissions.js';
import { Headline } from './headline.js';
import { QueuePage } from './jobs/queue.js';
import { Queues } from './jobs/queues.js';
import { Schedules } from './jobs/schedules.js';
import { MemberPage } from './member/page.js';
import { useActions } from './notices.js';
import { Overview } from './overview/page.js';
import { Failure } from './parts.js';
import { Runbook } from './runbook.js';
import { SignIn } from './sign-in.js';
import { ThemeButton } from './theme.js';
import { hasToken, setToken, tokenValidity } from './token.js';
import { usePoll } from './use-poll.js';

/** The parts of the address after `#/`. */
function useRoute(): readonly string[] {
  const [hash, setHash] = useState(location.hash);
  useEffect(() => {
    const follow = ({ oldURL }: HashChangeEvent): void => {
      setHash(location.hash);
      // Opening and closing a key stays in the list.
      const listOf = (url: string): string | undefined => /#\/data(\/[^/]*)?/.exec(url)?.[0];
      if (listOf(oldURL) === undefined || listOf(oldURL) !== listOf(location.href)) scrollTo(0, 0);
    };
    // It may have changed since the first render.
    setHash(location.hash);
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  try {
    return hash.slice(2).split('/').map(decodeURIComponent);
  } catch {
    return [];
  }
}

const withdrawn = 'Your token is no longer valid. Sign in with a current one.';

export function App(): VNode {
  const [access, setAccess] = useState<Access>();
  const [failure, setFailure] = useState('');
  const turnAway = (reason: string): void => setAccess({ name: null, role: null, reason });
  const identify = (): void => {
    const validity = tokenValidity();
    validity.onabort = () => {
      const { status, message } = validity.reason as Rejection;
      // Once an address is blocked, the node no longer says whether a token is wrong.
      turnAway(status === 401 ? withdrawn : `Your token is no longer valid, or is blocked for now: ${message}.`);
    };
    get<Access>('access').then(
      (found) => validity.aborted || setAccess({ ...found, ...(!hasToken() && { reason: null }) }),
      (error: unknown) => {
        if (validity.aborted) return;
        if (error instanceof Rejection) return turnAway(error.message);
        setFailure('The node does not answer. Trying again.');
        setTimeout(identify, 2_000);
      },
    );
  };
  const use = (token: string | null): void => {
    setToken(token);
    // Ends the polling of the pages, which would be rejected without a token.
    if (token === null) setAccess(undefined);
    identify();
  };
  useEffect(identify, []);
  if (access === undefined) return <Waiting failure={failure} />;
  if (access.role === null && !access.isUser) {
    return <SignIn access={access} onToken={use} />;
  }
  return <Console access={access} onRejected={identify} onSignOut={() => use(null)} />;
}

function Waiting({ failure }: { readonly failure: string }): VNode {
  return (
    <main class="narrow">
      <h1>Raft console</h1>
      {failure === '' ? <p class="muted">Loading…</p> : <Failure>{failure}</Failure>}
    </main>
  );
}

async function viewFor({ isUser }: Access): Promise<Pick<Session, 'view' | 'cluster'>> {
  if (!isUser) return get<ClusterView>('cluster').then((cluster) => ({ view: cluster, cluster }));
  const { node, cluster } = await get<NodeStatus>('status');
  const { hasQuorum } = cluster;
  const headline = hasQuorum ? 'Your part of the map' : 'No quorum: nothing can be written';
  return { view: { ...node, hasQuorum, headline, level: hasQuorum ? 'healthy' : 'critical' }, cluster: null };
}

interface ConsoleProps {
  readonly access: Access;
  onRejected(): void;
  onSignOut(): void;
}

function Console({ access, onRejected, onSignOut }: ConsoleProps): VNode {
  const [asked = '', ...rest] = useRoute();
  const isShown = !access.isUser || ['data', 'locks', 'queues', 'schedules'].includes(asked);
  const [page, part = '', detail = '', namespace = ''] = isShown ? [asked, ...rest] : (['data'] as const);
  const actions = useActions();
  const polled = usePoll(() => viewFor(access), 750, '', actions.revision);
  const { value, error } = polled;
  const { view, cluster = null } = value ?? {};
  // The map checks each write of a user, so every button is offered until its permissions are known.
  const writable = usePoll(async () => (access.isUser ? loadWritable() : everyKey), 5_000).value ?? everyKey;
  const role = access.isUser ? 'write' : access.role;
  const isStale = error !== undefined;
  // A member that starts cannot tell yet, and may come back with another state machine.
  const hasMap = usePoll(() => get<{ available: boolean }>('map'), 2_000, '', isStale).value?.available;
  useEffect(() => {
    if (error instanceof Rejection && [401, 403].includes(error.status)) onRejected();
  }, [error]);
  if (view === undefined) return <Waiting failure={isStale ? `Cannot show the cluster: ${messageOf(error)}.` : ''} />;
  const link = (to: string, label: string): VNode => (
    <a href={`#/${to}`} aria-current={page === to ? 'page' : undefined}>
      {label}
    </a>
  );
  const ofMap = (content: VNode): VNode => <MapPage hasMap={hasMap}>{content}</MapPage>;
  const pages = new Map([
    ['members', <MemberPage key={part} id={part} />],
    ['data', ofMap(<DataPage key="data" prefix={part} opened={detail} />)],
    ['locks', ofMap(<Locks key="locks" />)],
    [
      'queues',
      ofMap(
        part === '' ? (
          <Queues key="queues" />
        ) : (
          <QueuePage key={JSON.stringify([part, namespace])} queue={{ queue: part, namespace }} state={detail} />
        ),
      ),
    ],
    ['schedules', ofMap(<Schedules key={part} name={part} />)],
    ['runbook', <Runbook key="runbook" section={part} />],
  ]);
  return (
    <ConsoleContext.Provider value={{ view, cluster, role, isStale, writable, actions }}>
      <header>
        <span class="brand">
          Raft <span class="muted">{view.clusterId}</span>
        </span>
        <nav aria-label="Pages">
          {cluster && link('', 'Overview')}
          {hasMap && link('data', 'Data')}
          {hasMap && link('locks', 'Locks')}
          {hasMap && link('queues', 'Queues')}
          {hasMap && link('schedules', 'Schedules')}
          {cluster && link('runbook', 'Runbook')}
        </nav>
        <span class="muted">
          served by {view.nodeId}
          {access.name !== null && ` · ${access.name} (${access.role ?? 'user'})`}
        </span>
        <ThemeButton />
        {hasToken() && (
          <button type="button" onClick={onSignOut}>
            Sign out
          </button>
        )}
      </header>
      <main>
        <Headline isOverview={!pages.has(page)} hasMap={hasMap} polled={polled} />
        <div class={isStale && page !== 'runbook' ? 'page stale' : 'page'}>{pages.get(page) ?? <Overview />}</div>
        {actions.notices}
      </main>
    </ConsoleContext.Provider>
  );
}
