import dns from 'node:dns';
import { onTestFinished, vi } from 'vitest';

/** The hosts file has this name, so no name server is asked for it. */
export const hostName = 'localhost';

/** Replaces the system's resolver for `hostName`. Set `answer` to an address, to an error code, or to `silent`. */
export function replaceResolver(answer: string): { answer: string } {
  const resolver = { answer };
  const { lookup } = dns;
  const unanswered: ((error: Error) => void)[] = [];
  const spy = vi.spyOn(dns, 'lookup').mockImplementation((host, ...rest) => {
    if (host !== hostName) return lookup(host, ...rest);
    const done = rest.at(-1);
    const code = resolver.answer;
    if (code.startsWith('E')) process.nextTick(done, Object.assign(new Error(`getaddrinfo ${code}`), { code }));
    else if (code === 'silent') unanswered.push(done);
    else process.nextTick(done, null, [{ address: code, family: code.includes(':') ? 6 : 4 }]);
  });
  onTestFinished(() => {
    spy.mockRestore();
    // A name has one look-up at a time, so a silent one would hold up the next test.
    for (const done of unanswered) done(new Error('the test has ended'));
  });
  return resolver;
}
