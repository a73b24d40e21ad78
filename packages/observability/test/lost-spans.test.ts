import { ProxyTracerProvider, trace } from '@opentelemetry/api';
import { AlwaysOffSampler, TracerProvider } from '@opentelemetry/sdk-trace';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Sum } from '../../../tooling/vitest/sum.ts';

const key = Symbol.for('opentelemetry.js.api.1');
const registerSdk = () => trace.setGlobalTracerProvider(new TracerProvider({ sampler: new AlwaysOffSampler() }));

let warnings: string[];
let tools: typeof import('../src/index.js') & typeof import('../src/internal.js');

beforeEach(async () => {
  warnings = [];
  vi.spyOn(process, 'emitWarning').mockImplementation((text) => warnings.push(String(text)));
  // A process gives each warning once.
  vi.resetModules();
  tools = { ...(await import('../src/index.js')), ...(await import('../src/internal.js')) };
});
afterEach(() => {
  trace.disable();
  delete globalThis[key];
});

const traceCommand = (tracer) => new tools.CommandTraces(tracer, 1).follow({}, async () => {});
const traceElection = (tracer) =>
  tools.tracingObserver(tracer, 'a', 'c').spanBegan({ name: 'election', attributes: {} });

it('instrument warns once if the SDK was registered through an older API', async () => {
  // What that API leaves behind.
  globalThis[key] = { version: '1.8.0', trace: new ProxyTracerProvider() };
  const transport = memoryTransport({ network: new MemoryNetwork() });
  const node = new RaftNode({ nodeId: 'a', stateMachine: new Sum(), storage: memoryStorage(), transport });
  tools.instrument(node, { tracer: trace.getTracer('test') }).stop();
  expect(warnings).toEqual([expect.stringContaining('Add @opentelemetry/api@1.8.0')]);
  await traceCommand(trace.getTracer('test'));
  expect(warnings).toHaveLength(1);
});

it.each([traceCommand, traceElection])('%o warns of a tracer whose copy of the API ignores the SDK', async (use) => {
  registerSdk();
  await use(new ProxyTracerProvider().getTracer('test'));
  expect(warnings).toEqual([expect.stringContaining('another installed version ignores that SDK')]);
});

it('a command that is traced without an SDK causes a warning', async () => {
  await traceCommand(trace.getTracer('test'));
  expect(warnings).toEqual([expect.stringContaining('no SDK is registered')]);
});

it('a span that the application has suppressed causes none', async () => {
  registerSdk();
  const tracer = trace.getTracer('test');
  vi.spyOn(tracer, 'startSpan').mockReturnValueOnce(new ProxyTracerProvider().getTracer('none').startSpan('lost'));
  await traceCommand(tracer);
  expect(warnings).toEqual([]);
});

it('an SDK that comes after the first election, and samples nothing, causes none', async () => {
  const tracer = trace.getTracer('test');
  traceElection(tracer);
  registerSdk();
  traceElection(tracer);
  await traceCommand(tracer);
  expect(warnings).toEqual([]);
});
