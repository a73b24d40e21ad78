import { isIPv6 } from 'node:net';

const mappedIPv4 = /^::ffff:(\d+\.\d+\.\d+\.\d+)$/i;

/**
 * The unit of rate limiting: an IPv4 address, or the /64 network of an IPv6 address, within which a caller can choose
 * freely. Other text is returned unchanged.
 */
export function networkOf(address: string): string {
  const mapped = mappedIPv4.exec(address)?.[1];
  if (mapped !== undefined) return mapped;
  if (!isIPv6(address)) return address;
  const [before = '', after] = address.split('%', 1)[0]!.split('::', 2); // split gives at least one part
  const groups = (part: string | undefined): string[] => (part ? part.split(':') : []);
  const head = groups(before);
  const tail = groups(after);
  const zeros = new Array<string>(Math.max(0, 8 - head.length - tail.length)).fill('0');
  const first = [...head, ...zeros, ...tail].slice(0, 4).map((group) => Number.parseInt(group, 16).toString(16));
  return `${first.join(':')}::/64`;
}
