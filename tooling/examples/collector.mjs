import { once } from 'node:events';
import { createServer } from 'node:http';

/**
 * A span, as OTLP has it in JSON.
 * @typedef {object} Span
 * @property {string} traceId
 * @property {string} spanId
 * @property {string} [parentSpanId]
 * @property {string} name
 * @property {string} startTimeUnixNano
 * @property {string} endTimeUnixNano
 * @property {{ key: string, value: { stringValue?: string, intValue?: number | string, boolValue?: boolean } }[]} attributes
 * @property {{ traceId: string, spanId: string }[]} [links]
 *
 * @typedef {{ resourceSpans: { scopeSpans: { spans: Span[] }[] }[] }} Export
 */

/** A minimal OTLP/HTTP collector that keeps spans in memory. */
export async function startCollector() {
  /** @type {Span[]} */
  const spans = [];
  const server = createServer(async (request, response) => {
    /** @type {Uint8Array[]} */
    const pieces = [];
    for await (const piece of request) pieces.push(piece);
    /** @type {Export} */
    const { resourceSpans } = JSON.parse(Buffer.concat(pieces).toString());
    spans.push(...resourceSpans.flatMap(({ scopeSpans }) => scopeSpans.flatMap((scope) => scope.spans)));
    response.writeHead(200, { 'content-type': 'application/json' }).end('{}');
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return {
    /** For `OTEL_EXPORTER_OTLP_ENDPOINT`. */
    url: `http://127.0.0.1:${port}`,
    /** The received spans, in order of arrival. */
    spans,
    stop() {
      server.close();
      server.closeAllConnections();
    },
  };
}

/**
 * @param {Span} span
 * @param {string} key
 * @returns {string} empty when it has none
 */
export function attributeOf({ attributes }, key) {
  const value = attributes.find((one) => one.key === key)?.value;
  return String(value?.stringValue ?? value?.intValue ?? value?.boolValue ?? '');
}

/**
 * One trace as a tree, a line for each span.
 * @param {readonly Span[]} spans
 * @param {string} traceId
 */
export function drawTrace(spans, traceId) {
  const own = spans.filter((span) => span.traceId === traceId);
  const ids = new Set(own.map(({ spanId }) => spanId));
  const startOf = (/** @type {Span} */ span) => Number(BigInt(span.startTimeUnixNano) / 1_000n);
  const begun = Math.min(...own.map(startOf));
  /**
   * @param {(span: Span) => boolean} isNext
   * @param {string} indent
   * @returns {string[]}
   */
  const draw = (isNext, indent) =>
    own
      .filter(isNext)
      .sort((a, b) => startOf(a) - startOf(b))
      .flatMap((span) => {
        const millis = (Number(BigInt(span.endTimeUnixNano) / 1_000n) - startOf(span)) / 1_000;
        const at = ((startOf(span) - begun) / 1_000).toFixed(1).padStart(7);
        const peer = attributeOf(span, 'raft.peer');
        const where = `${attributeOf(span, 'raft.node')}${peer === '' ? '' : ` → ${peer}`}`;
        const line = `${at} ms  ${`${indent}${span.name}`.padEnd(22)} ${where.padEnd(16)} ${millis.toFixed(1)} ms`;
        return [line, ...draw((next) => next.parentSpanId === span.spanId, `${indent}  `)];
      });
  return draw(({ parentSpanId }) => parentSpanId === undefined || !ids.has(parentSpanId), '').join('\n');
}
