import { type GroupConfig, group, key } from '../schema/key.js';
import { tuningKeys } from '../schema/tuning-keys.js';
import { choice, flag, ratio, text, word } from '../schema/value-type.js';

const live = { live: true };

const metrics = group('Prometheus metrics, at `GET /metrics` of the admin API.', {
  enabled: key('Collect metrics.', flag(), true, live),
  ...tuningKeys('observability.metrics', {
    collection_interval: 'The window for rates and percentiles. Set it to the scrape interval of Prometheus.',
  }),
  names: key(
    '`go`: the metric names of the consensus extension of Forge, a Go framework, for its dashboards.',
    choice(['raft', 'go']),
    'raft',
    live,
  ),
  prefix: key(
    'The prefix of metric names. With `names: go`, the default is `forge_consensus_`.',
    word('letters, digits and underscores', /^[a-zA-Z_][a-zA-Z0-9_]*$/),
    'raft_',
    live,
  ),
  enable_detailed_metrics: key('Also collect per-peer metrics and histograms.', flag(), true, live),
});

const tracing = group('OpenTelemetry spans, through the SDK that the application has set up.', {
  enabled: key('Create spans.', flag(), false, live),
  service_name: key('The name of the tracer.', text(), 'raft', live),
  sample_rate: key(
    'The fraction of untraced writes that start a trace. Writes within an existing trace are always traced.',
    ratio(),
    0.1,
    live,
  ),
});

const logging = group('The log output of the node. `createNode` logs only if it is given `logTo` or a `logger`.', {
  level: key(
    'The minimum log level.',
    choice(['trace', 'debug', 'info', 'warn', 'error', 'silent'], { warning: 'warn', off: 'silent', none: 'silent' }),
    'info',
    live,
  ),
  enable_structured: key(
    'One JSON object per line. `false`: human-readable text. Does not affect a custom `logger`.',
    flag(),
    true,
    live,
  ),
  audit: key(
    'Which records of the audit log are written, whatever the `level`. `denied`: only requests that lack credentials or permission.',
    choice(['all', 'denied', 'none'], { off: 'none' }),
    'all',
    live,
  ),
  ...tuningKeys('observability.logging', {
    log_raft_details: 'Also log every message between nodes, and everything else at level `debug`.',
  }),
});

export const observability = group('Metrics, traces and logs.', { metrics, tracing, logging });

export type MetricsConfig = GroupConfig<typeof metrics>;
export type TracingConfig = GroupConfig<typeof tracing>;
export type LoggingConfig = GroupConfig<typeof logging>;
export type ObservabilityConfig = GroupConfig<typeof observability>;
