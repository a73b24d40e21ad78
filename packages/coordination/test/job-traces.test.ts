import { createRequire } from 'node:module';
import { afterAll, expect, it } from 'vitest';
import { after } from '../../../tooling/vitest/virtual-clock.ts';
import { LoneMap } from '../../kv/test/lone-map.ts';
import { queue } from '../src/index.ts';
import { alone, quiet } from './queues.ts';

const sdk = createRequire(new URL('../../observability/package.json', import.meta.url))(
  '@opentelemetry/sdk-trace-node',
);
const exporter = new sdk.InMemorySpanExporter();
const provider = new sdk.NodeTracerProvider({ spanProcessors: [new sdk.SimpleSpanProcessor(exporter)] });
provider.register();
// The SDK is global, and mutation testing runs many files in one process.
afterAll(() => Reflect.deleteProperty(globalThis, Symbol.for('opentelemetry.js.api.1')));
const tracer = provider.getTracer('test');

it('a handler runs in a child of the span that has pushed its job', async () => {
  await using one = await alone();
  const request = await tracer.startActiveSpan('request', async (span) => {
    await one.jobs.push(1);
    await one.kv.txn({ then: [one.jobs.pushStep(2)] });
    return span.spanContext();
  });
  await using _ = one.jobs.work(() => tracer.startSpan('inner').end());
  await after(100);
  const spans = exporter.getFinishedSpans();
  expect(spans.map(({ name }) => name)).toEqual(['inner', 'process q', 'inner', 'process q']);
  expect(spans[0].parentSpanContext.spanId).toBe(spans[1].spanContext().spanId);
  expect(spans[1].parentSpanContext.spanId).toBe(request.spanId);
  expect(spans[3].spanContext().traceId).toBe(request.traceId);
});

it("a retry in the caller's session is recognized in another trace", async () => {
  await using one = await alone();
  await one.jobs.push(0);
  const session = { id: 'request-7', sequence: 1 };
  const push = () => tracer.startActiveSpan('request', () => one.kv.txn({ then: [one.jobs.pushStep(1)] }, { session }));
  expect(await push()).toEqual(await push());
});

it("a client's first push has its trace, and the span of a handler that throws has the error", async () => {
  await using one = await alone();
  exporter.reset();
  const id = await tracer.startActiveSpan('request', () => queue(one.cluster.kv(), 'q').push(1));
  await using _ = one.jobs.work(() => Promise.reject(new Error('broken')), quiet);
  await after(100);
  const [{ status, attributes }] = exporter.getFinishedSpans();
  expect(status).toEqual({ code: 2, message: 'Error: broken' });
  expect(attributes).toEqual({
    'messaging.system': 'raft',
    'messaging.destination.name': 'q',
    'messaging.message.id': id,
    'raft.job.attempt': 1,
  });
});

it('a push in a span succeeds without its trace at application version 3', async () => {
  const jobs = queue(new LoneMap({ version: 3 }).kv, 'q');
  await tracer.startActiveSpan('request', () => jobs.push(1));
  expect((await jobs.take()).trace).toBeUndefined();
});
