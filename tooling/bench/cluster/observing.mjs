import { createRequire } from 'node:module';
import { join } from 'node:path';
import { loadObservability } from './parts.mjs';

/** Much more often than Prometheus scrapes by default. */
const scrapeEveryMs = 1_000;

/**
 * @typedef {keyof typeof ways} Way how a node is observed
 * @typedef {Parameters<typeof import('@raft/observability').instrument>[0]} ObservedNode
 */

/** Each returns a function that stops it. */
const ways = {
  /** @returns {Promise<() => void>} */
  nothing: async () => () => {},
  /**
   * Scrapes all metrics repeatedly.
   * @param {string} root @param {ObservedNode} node @returns {Promise<() => void>}
   */
  async metrics(root, node) {
    const { instrument } = await loadObservability(root);
    const { metrics, stop } = instrument(node);
    const scraping = setInterval(() => void metrics(), scrapeEveryMs);
    return () => {
      clearInterval(scraping);
      stop();
    };
  },
  /**
   * Tracing is instrumented, but no SDK is registered.
   * @param {string} root
   * @param {ObservedNode} node
   * @returns {Promise<() => void>}
   */
  async 'tracing off'(root, node) {
    const { tracingObserver } = await loadObservability(root);
    // The package's own: a program has it beside the package.
    const require = createRequire(join(root, 'packages', 'observability', 'package.json'));
    const tracer = require('@opentelemetry/api').trace.getTracer('bench');
    return node.observe(tracingObserver(tracer, node.nodeId, node.clusterId));
  },
};

/** Applies one kind of instrumentation to a node at a time. */
export class Observation {
  /** @type {Way} */
  #way = 'nothing';
  #stop = () => {};

  /**
   * @param {string} root
   * @param {ObservedNode} node
   * @param {Way} way
   */
  async change(root, node, way) {
    if (way === this.#way) return;
    this.#way = way;
    this.#stop();
    this.#stop = await ways[way](root, node);
  }
}
