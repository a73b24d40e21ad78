/** Hop-by-hop headers, which a proxy must not pass on (RFC 9110, 7.6.1). */
const hopHeaders = ['connection', 'keep-alive', 'proxy-connection', 'te', 'trailer', 'transfer-encoding', 'upgrade'];

/** The names of the headers that end at this node, given the value of `Connection`. */
export function hopHeadersOf(connection: string | null | undefined): string[] {
  const named = (connection ?? '').toLowerCase().split(',');
  return [...hopHeaders, ...named.map((one) => one.trim())];
}
