import axe from 'axe-core';
import { type Browser, chromium, type Page } from 'playwright-core';
import { locate } from '../../../../tooling/services/install.mjs';

const args = [
  '--disable-gpu',
  '--disable-quic',
  '--disable-component-update',
  '--disable-background-networking',
  '--disable-sync',
  '--no-first-run',
];

/** A real browser. Whatever a page writes to the console is kept, and so are its requests to other origins. */
export class TestBrowser {
  readonly complaints: string[] = [];

  private constructor(private readonly browser: Browser) {}

  static async start(): Promise<TestBrowser> {
    const { file, env } = locate('chromium');
    const environment = Object.entries({ ...process.env, ...env }).filter(([, value]) => value !== undefined);
    const launched = { executablePath: file, args, headless: true, env: Object.fromEntries(environment) };
    return new TestBrowser(await chromium.launch(launched as Parameters<typeof chromium.launch>[0]));
  }

  async open(url: string, options: Parameters<Browser['newPage']>[0] = {}): Promise<Page> {
    const page = await this.browser.newPage(options);
    page.on('pageerror', (error) => this.complaints.push(error.message));
    page.on('console', (message) => this.complaints.push(`${message.text()} ${message.location().url}`));
    page.on('request', (request) => {
      if (!request.url().includes(new URL(url).origin)) this.complaints.push(`an outside request: ${request.url()}`);
    });
    await page.goto(url);
    return page;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.browser.close();
  }
}

/** The serious and critical findings of axe. */
export async function violationsOn(page: Page): Promise<readonly string[]> {
  if (!(await page.evaluate('"axe" in window'))) await page.evaluate(axe.source);
  const violations: axe.Result[] = await page.evaluate(
    'axe.run({ preload: false, resultTypes: ["violations"] }).then(({ violations }) => violations)',
  );
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`);
}
