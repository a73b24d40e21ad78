import { readFileSync } from 'node:fs';
import { until } from '@raft/cli/launcher';
import { startService } from '../../../../tooling/services/index.mjs';
import { getJson } from '../../dist/launcher/http-client.js';

/** One value of an answer, or its values over time. */
export interface Sample {
  readonly labels: Readonly<Record<string, string>>;
  readonly values: readonly number[];
}

interface Answer {
  readonly data: {
    readonly result: readonly {
      readonly metric: Readonly<Record<string, string>>;
      readonly value?: readonly [number, string];
      readonly values?: readonly (readonly [number, string])[];
    }[];
  };
}

const example = (name: string): string =>
  readFileSync(new URL(`../../../../examples/prometheus/${name}`, import.meta.url), 'utf8');

/** A real Prometheus with the configuration and the alerts that users get; only the ports are others, and it looks more often. */
export class Prometheus {
  private constructor(private readonly service: Awaited<ReturnType<typeof startService>>) {}

  static async start(adminPorts: readonly number[]): Promise<Prometheus> {
    const targets = JSON.stringify(adminPorts.map((port) => `127.0.0.1:${port}`));
    const config = example('prometheus.yml')
      .replaceAll(/_interval: 5s/g, '_interval: 1s')
      .replace(/targets: .*/, `targets: ${targets}`);
    const files = { 'prometheus.yml': config, 'alerts.yml': example('alerts.yml') };
    return new Prometheus(await startService('prometheus', { files }));
  }

  /** What is true now. */
  ask(query: string): Promise<Sample[]> {
    return this.get('query', { query });
  }

  /** What has been true since `start`, in milliseconds, second by second. */
  since(start: number, query: string): Promise<Sample[]> {
    return this.get('query_range', { query, start: `${start / 1_000}`, end: `${Date.now() / 1_000}`, step: '1' });
  }

  /** Resolves when it has looked at these nodes after now. */
  async hasLooked(nodes: readonly string[]): Promise<void> {
    const now = Date.now() / 1_000;
    await until(
      'a look of Prometheus at every node',
      async () => {
        const looks = await this.ask('timestamp(raft_build_info)');
        const late = looks.filter(({ values: [at = 0] }) => at > now).map(({ labels }) => labels.node);
        return nodes.every((node) => late.includes(node)) ? true : undefined;
      },
      { timeoutMs: 60_000 },
    );
  }

  stop(): Promise<void> {
    return this.service.stop();
  }

  private async get(path: string, parameters: Record<string, string>): Promise<Sample[]> {
    const url = `${this.service.url}/api/v1/${path}?${new URLSearchParams(parameters)}`;
    const { data } = (await getJson(url)) as Answer;
    return data.result.map(({ metric: labels, value, values = value === undefined ? [] : [value] }) => {
      return { labels, values: values.map(([, text]) => Number(text.replace('Inf', 'Infinity'))) };
    });
  }
}
