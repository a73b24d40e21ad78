import type { X509Certificate } from 'node:crypto';

/** The default rule: the certificate names the id itself. */
export const defaultPeerNames: readonly string[] = ['{id}'];

const nodeId = /^[\w.-]{1,128}$/;
const dnsName = /^(\*\.)?[\w-]+(\.[\w-]+)*$/;
const uri = /^[a-z][a-z0-9+.-]*:[^\s{}*]+$/;

/** Whether `rule` is a DNS name, a wildcard name or a URI, in which `{id}` may stand for a node's id. */
export function isPeerName(rule: unknown): boolean {
  if (typeof rule !== 'string') return false;
  const example = rule.replaceAll('{id}', 'id');
  return dnsName.test(example) || uri.test(example);
}

/** The names that peers' rules are compared with. The common name counts only without DNS names (RFC 6125). */
export function namesIn(certificate: X509Certificate): { readonly dns: string[]; readonly uris: string[] } {
  // Node writes a name that contains a separator as a JSON string, so that one name cannot pass for several.
  const entries = [...(certificate.subjectAltName ?? '').matchAll(/(?:^|, )([^:,"]+):("(?:[^"\\]|\\.)*"|[^,]*)/g)];
  const ofType = (type: string): string[] =>
    entries.flatMap(([, found, name = '']) => (found !== type ? [] : [name.startsWith('"') ? JSON.parse(name) : name]));
  const dns = ofType('DNS');
  const commonNames = (): string[] => [certificate.toLegacyObject().subject?.CN ?? []].flat();
  return { dns: dns.length > 0 ? dns : commonNames(), uris: ofType('URI') };
}

/** Whether the certificate has a name that one of the rules gives for `id`. */
export function isNamed(certificate: X509Certificate, id: string, rules = defaultPeerNames): boolean {
  // The id is the peer's claim: `*` or `a/b` must not turn a rule into another name.
  if (!nodeId.test(id)) return false;
  return rules.some((rule) => {
    // Node's check ignores case but ids are case-sensitive, so the matched name is compared again.
    if (rule === '{id}') return certificate.checkHost(id, { subject: 'always', wildcards: false }) === id;
    const { dns, uris } = namesIn(certificate);
    if (rule.includes(':')) return uris.includes(rule.replaceAll('{id}', id));
    // Only the id is case-sensitive. A wildcard matches only the same wildcard.
    const parts = rule.split('{id}').map((part) => part.replace(/[.*]/g, '\\$&').replace(/[a-z]/gi, eitherCase));
    const pattern = new RegExp(`^${parts.join(id.replaceAll('.', '\\.'))}$`);
    return dns.some((name) => pattern.test(name));
  });
}

/** The first id that the certificate is valid for, starting with its common name. */
export function idIn(certificate: X509Certificate, rules = defaultPeerNames): string | undefined {
  const { dns, uris } = namesIn(certificate);
  const names = [certificate.toLegacyObject().subject?.CN ?? [], dns, uris].flat();
  const candidates = rules.flatMap((rule) => {
    const [before = '', after] = rule.split('{id}');
    return after === undefined ? [] : names.map((name) => name.slice(before.length, name.length - after.length));
  });
  return candidates.find((id) => isNamed(certificate, id, rules));
}

const eitherCase = (letter: string): string => `[${letter.toLowerCase()}${letter.toUpperCase()}]`;

/** A rule under which the certificate is valid for `id`, preferably for no other; undefined if it has no usable name. */
export function suggestedRule(certificate: X509Certificate, id: string): string | undefined {
  const { dns, uris } = namesIn(certificate);
  const word = new RegExp(`(?<![a-z0-9])${RegExp.escape(id)}(?![a-z0-9])`);
  const rules = [...dns, ...uris].map((name) => name.replace(word, '{id}')).filter(isPeerName);
  return rules.find((rule) => rule.includes('{id}')) ?? rules[0];
}
