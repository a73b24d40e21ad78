/** What curl gets at the root. The status stays 404, so that a probe with the wrong path does not pass. */
export function signpost(base: string, hasDashboard: boolean): Response {
  const lines = [
    'This is the admin API of a Raft node. It has nothing at this path. Try:',
    `  GET ${base}/status        the state of the node and its cluster`,
    `  GET ${base}/why           why it is not ready, if it is not`,
    `  GET ${base}/openapi.json  all routes`,
    ...(hasDashboard ? [`  GET ${base}/dashboard     the console, for a browser`] : []),
  ];
  return new Response(`${lines.join('\n')}\n`, {
    status: 404,
    headers: { 'Content-Type': 'text/plain; charset=utf-8' },
  });
}
