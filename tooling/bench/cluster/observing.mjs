import { createRequire } from 'node:module';
import { join } from 'node:path';
import { loadObservability } from './parts.mjs';

/** A good deal more often than a Prometheus asks. */
const scrapeEveryMs = 1_000;

/**
 * @typedef {keyof typeof ways} Way how a node is observed
 * @typedef {import('./driving.mjs').CounterNode} CounterNode
 */

/** Each gives a function that ends it. */
const ways = {
  /** @returns {Promise<() => void>} */
  nothing: async () => () => {},
  /** All metrics, read again and again. @param {string} root @param {CounterNode} node @returns {Promise<() => void>} */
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
   * Everything is ready for traces, and no SDK is there to take them.
   * @param {string} root
   * @param {CounterNode} node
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

/** Has a node observed in one way at a time. */
export class Observation {
  /** @type {Way} */
  #way = 'nothing';
  #stop = () => {};

  /**
   * @param {string} root
   * @param {CounterNode} node
   * @param {Way} way
   */
  async change(root, node, way) {
    if (way === this.#way) return;
    this.#way = way;
    this.#stop();
    this.#stop = await ways[way](root, node);
  }
}
