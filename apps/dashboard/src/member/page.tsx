import type { MemberView } from '@raft/admin-http';
import type { VNode } from 'preact';
import { ActionBar } from '../actions/bar.js';
import { memberActions } from '../actions/catalog.js';
import { useConsole } from '../context.js';
import { bytes, consoleUrl, duration, memberLink, number, unknown } from '../format.js';
import { Badge, Card, Figures, Prose, Table, toneOf } from '../parts.js';
import { Figure } from './figure.js';
import { LogTail } from './log-tail.js';
import { contactOf, lagOf, reportedBy, slowRoundTripOf, versionsOf } from './measures.js';

type Report = NonNullable<MemberView['report']>;

const tones = { healthy: 'good', degraded: 'warn', unhealthy: 'bad' } as const;

export function MemberPage({ id }: { readonly id: string }): VNode {
  const context = useConsole();
  const { view, isStale } = context;
  const member = view.members.find((one) => one.id === id);
  if (member === undefined) {
    return (
      <Card title={`${id} is not a member`}>
        <a href="#/">Back to the overview</a>
      </Card>
    );
  }
  const { state, reason, report, reportAgeMs, metadata = {} } = member;
  const url = id === view.nodeId || state === 'unreachable' ? null : consoleUrl(member.adminUrl);
  const figures = {
    State: <Badge tone={toneOf(member, view)}>{isStale ? `was ${state}` : state}</Badge>,
    Role: member.role ?? 'unknown',
    Suffrage: member.waitsForVacancy ? 'learner, waiting at the limit of voters' : member.suffrage,
    ...(member.zone !== undefined && { Zone: member.zone }),
    Lag: <Figure member={member} name="Lag" value={lagOf(member)} />,
    'Last contact': isStale ? 'unknown' : contactOf(member),
    Versions: versionsOf(member),
  };
  const reported = Object.entries(reportedBy(member)).map(([name, value]) => [
    name,
    <Figure key={name} member={member} name={name} value={value} />,
  ]);
  return (
    <>
      <Card title={id} note={`${member.address}:${member.port}`}>
        <Figures values={figures} />
        {reason && <p>No current report: {reason}.</p>}
        {report && state !== 'up' && <p class="muted">Its last report, {duration(reportAgeMs)} old:</p>}
        {report && (
          <div class={state === 'up' ? undefined : 'old'}>
            <Figures values={{ ...progressOf(report), ...Object.fromEntries(reported) }} />
          </div>
        )}
        {Object.entries(metadata).map(([name, value]) => (
          <p key={name} class="tag">
            {name}={value}
          </p>
        ))}
        {url && <a href={url}>Open the console of {id}</a>}
        <ActionBar actions={memberActions(context, member)} />
      </Card>
      {report && state === 'up' && (
        <div class="split">
          <Checks member={member} />
          <div class="page">
            <Connections member={member} report={report} />
            <Configurations report={report} />
            <LogTail id={id} stats={report.stats} />
          </div>
        </div>
      )}
    </>
  );
}

function progressOf({ stats }: Report): Readonly<Record<string, string>> {
  return {
    Term: number(stats.term),
    Committed: number(stats.commitIndex),
    Applied: number(stats.lastApplied),
    'Log size': bytes(stats.logSize),
    Uptime: duration(stats.uptimeMs),
  };
}

function Checks({ member }: { readonly member: MemberView }): VNode {
  return (
    <Card title="Health checks">
      <Table label="Table of health checks" head={['Check', 'Result', 'Finding']} empty="Not checked yet." wraps>
        {member.checks.map(({ name, level, message, nextStep, checkedAt }) => {
          const ageMs = (member.report?.at ?? checkedAt) - checkedAt;
          return (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>
                <Badge tone={tones[level]}>{level}</Badge>
              </td>
              <td class="wrap">
                <Prose text={message} /> {ageMs >= 1_000 && <span class="muted age">({duration(ageMs)} ago)</span>}
                {nextStep && level !== 'healthy' && (
                  <small>
                    <Prose text={`Next: ${nextStep}`} />
                  </small>
                )}
              </td>
            </tr>
          );
        })}
      </Table>
    </Card>
  );
}

function Connections({ member, report }: { readonly member: MemberView; readonly report: Report }): VNode {
  const { members } = useConsole().view;
  return (
    <Card title="Connections">
      <Table
        label="Table of connections"
        head={['To', 'State', 'Round trip', 'Reconnects', 'Queued']}
        empty="There are no other members."
      >
        {report.links.map(({ id, lost, roundTripMs, reconnects, queuedBytes }) => {
          const other = members.find((one) => one.id === id);
          const isSilent = other?.state === 'unreachable';
          const isSlow = other !== undefined && slowRoundTripOf(member, other) !== undefined;
          return (
            <tr key={id}>
              <th scope="row">
                <a href={memberLink(id)}>{id}</a>
              </th>
              <td class="wrap">
                <Badge tone={lost || isSilent ? 'bad' : isSlow ? 'warn' : 'good'}>
                  {lost ? 'broken' : isSilent ? 'silent' : isSlow ? 'slow' : 'connected'}
                </Badge>
                {lost && (
                  <small>
                    {lost.reason}, for {duration(lost.forMs)}
                  </small>
                )}
              </td>
              <td>{duration(roundTripMs)}</td>
              <td>{reconnects ?? unknown}</td>
              <td>{queuedBytes === null ? unknown : bytes(queuedBytes)}</td>
            </tr>
          );
        })}
      </Table>
    </Card>
  );
}

function Configurations({ report }: { readonly report: Report }): VNode {
  return (
    <Card title="Configuration history" note="as far back as its log reaches">
      <Table
        label="Table of configurations"
        head={['Index', 'Voters', 'Learners']}
        empty="It has no configuration yet."
      >
        {report.configurations.map(({ index, voters, oldVoters, learners }) => (
          <tr key={index}>
            <th scope="row">
              {number(index)}
              {index > report.stats.commitIndex && <small>not committed</small>}
            </th>
            <td class="wrap">
              {voters.join(', ')}
              {oldVoters && <small>jointly with {oldVoters.join(', ')}</small>}
            </td>
            <td class="wrap">{learners.join(', ') || 'none'}</td>
          </tr>
        ))}
      </Table>
    </Card>
  );
}
