import { createRequire } from 'node:module';
import { Writable } from 'node:stream';
import { expect, it } from 'vitest';
import winston from 'winston';
import { newFolder, program } from '../../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../../src/index.ts';

const requireIn = (name: string) => createRequire(new URL(`../../../${name}/package.json`, import.meta.url));
const unsynced = { storage: { sync_writes: false } };
const warning = 'a power cut can lose acknowledged writes';

it("creates spans in the application's SDK, below the caller's span", async () => {
  const load = (name: string) =>
    `(await import(${JSON.stringify(requireIn('observability').resolve(`@opentelemetry/${name}`))})).default`;
  await using app = program(
    { dir: newFolder(), config: { observability: { tracing: { enabled: true, sample_rate: 0 } } } },
    `const [api, hooks, sdk] = [${['api', 'context-async-hooks', 'sdk-trace'].map(load)}];
    const exporter = new sdk.InMemorySpanExporter();
    const provider = new sdk.TracerProvider({ spanProcessors: [new sdk.SimpleSpanProcessor({ exporter })] });
    api.context.setGlobalContextManager(new hooks.AsyncLocalStorageContextManager());
    api.trace.setGlobalTracerProvider(provider);
    const [owner, sharer] = [await raft.joinCluster(options), await raft.joinCluster(options)];
    for (const [name, { kv }] of Object.entries({ owner, sharer }))
      await provider.getTracer('app').startActiveSpan(name, (span) => kv.set('k', 1).then(() => span.end()));
    await owner.snapshot();
    await sharer.stop();
    await owner.stop();
    const spans = new Map(exporter.getFinishedSpans().map((span) => [span.spanContext().spanId, span]));
    const pathOf = (span) => (span ? pathOf(spans.get(span.parentSpanContext?.spanId)) + '/' + span.name : '');
    console.log([...spans.values()].map(pathOf).join());`,
  );
  await app.prints(/\/owner\/raft command\/raft apply/);
  await app.prints(/\/sharer\/raft command\/raft apply/);
  await app.prints(/\/raft snapshot/);
});

const sink = (take) => new Writable({ write: (line, _, done) => done(void take(JSON.parse(line))) });

it.each(
  Object.entries({
    pino: (take) => requireIn('config')('pino')(sink(({ msg }) => take(msg))),
    winston: (take) =>
      winston.createLogger({
        transports: new winston.transports.Stream({ stream: sink(({ message }) => take(message)) }),
      }),
    'winston with syslog levels': (take) =>
      winston.createLogger({
        levels: winston.config.syslog.levels,
        level: 'warning',
        transports: new winston.transports.Stream({ stream: sink(({ message }) => take(message)) }),
      }),
    Nest(take) {
      const { Logger } = requireIn('nestjs')('@nestjs/common');
      Logger.overrideLogger({ log: take, warn: take, error: take });
      return new Logger('Raft');
    },
    'a logger that has only warn, and throws': (take) => ({
      warn(_, message) {
        take(message);
        throw new Error('closed');
      },
    }),
  }),
)('logs through %s', async (_, create) => {
  const messages = [];
  await using _cluster = await joinCluster({
    dir: newFolder(),
    config: unsynced,
    logger: create((text) => messages.push(text)),
  });
  await expect.poll(() => messages.join()).toContain(warning);
});

it('writes to the process.stderr that pm2 has replaced', async () => {
  await using app = program(
    { dir: newFolder(), config: unsynced },
    `process.env.pm_id = '0';
    process.stderr.write = (line) => console.log('collected', line);
    await (await raft.joinCluster(options)).stop();`,
  );
  await app.prints(new RegExp(`collected.*${warning}`));
});
