export function follow(node, options) {
  const reader = { seen: [] };
  reader.done = (async () => {
    for await (const change of node.changes(options)) reader.seen.push(change);
  })().catch((error) => error);
  return reader;
}
