/**
 * What is wrong with the URL of a registry's server, to follow its name in a message. Client libraries use only the
 * scheme, the host and the port. No part of the URL is quoted: in a malformed one, any part may be a password.
 */
export function serverUrlProblem(text: string): string | undefined {
  if (!/^https?:\/\//i.test(text)) return 'must start with http:// or https://';
  if (text.includes('@'))
    return 'has a user or a password, which would be ignored: give credentials in their own settings';
  const url = URL.parse(text);
  if (url === null || url.port === '0' || /[\s,]/.test(text)) return 'must have one host, and a port from 1 to 65535';
  const extra = (url.pathname !== '/' && 'a path') || (url.search && 'parameters') || (url.hash && 'a fragment');
  return extra ? `has ${extra}, which would be ignored: end it after the port` : undefined;
}
