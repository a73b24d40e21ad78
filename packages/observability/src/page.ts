import { Registry, type RegistryContentType } from 'prom-client';

/** The response to a scrape. */
export interface MetricsPage {
  readonly contentType: string;
  readonly body: string;
}

/**
 * Renders a registry in its own format, or as OpenMetrics on request. `prom-client` cannot choose the format per
 * request: `setContentType` affects every user of the registry, and rendering OpenMetrics renames its counters
 * permanently.
 */
export async function pageOf(registry: Registry<RegistryContentType>, asOpenMetrics: boolean): Promise<MetricsPage> {
  const body = await registry.metrics();
  const { contentType } = registry;
  if (!asOpenMetrics || contentType === Registry.OPENMETRICS_CONTENT_TYPE) return { contentType, body };
  return { contentType: Registry.OPENMETRICS_CONTENT_TYPE, body: openMetrics(body) };
}

const suffix = /_total$/;

/**
 * OpenMetrics names a counter's family without `_total`. If another metric has that name (`operations_failed`), the
 * counter keeps its full name and gets the type `unknown`, so that both reach the scraper.
 */
function openMetrics(text: string): string {
  const types = new Map([...text.matchAll(/^# TYPE (\S+) (\S+)$/gm)].map(([, name = '', type]) => [name, type]));
  const convert = (line: string): string => {
    const [, comment = '', name = '', raw = ''] = /^(# (?:HELP|TYPE) )?([^\s{]+)(.*)$/s.exec(line) ?? [];
    const rest = comment === '' ? raw : raw.replaceAll('"', '\\"');
    const family = name.replace(suffix, '');
    if (types.get(name) !== 'counter') return `${comment}${name}${rest}`;
    if (family !== name && types.has(family)) return `${comment}${name}${comment === '# TYPE ' ? ' unknown' : rest}`;
    return comment === '' ? `${family}_total${rest}` : `${comment}${family}${rest}`;
  };
  const lines = text.split('\n').filter((line) => line !== '');
  return `${lines.map(convert).join('\n')}\n# EOF\n`;
}
