export interface Sample {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** `NaN`, `+Inf` and `-Inf` stay text, since JSON has no such numbers. */
  readonly value: number | string;
}

const unescaped = (text: string): string => text.replace(/\\(.)/g, (_, one: string) => (one === 'n' ? '\n' : one));

/** The samples in Prometheus' text format. */
export function samplesOf(page: string): Sample[] {
  return page.split('\n').flatMap((line) => {
    const [, name, pairs = '', text = ''] = /^([\w:]+)(?:\{((?:[^"}]|"(?:[^"\\]|\\.)*")*)\})? +(\S+)/s.exec(line) ?? [];
    if (name === undefined) return [];
    const labels = [...pairs.matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/gs)].map(([, key, value = '']) => [
      key,
      unescaped(value),
    ]);
    return [{ name, labels: Object.fromEntries(labels), value: Number.isFinite(Number(text)) ? Number(text) : text }];
  });
}
