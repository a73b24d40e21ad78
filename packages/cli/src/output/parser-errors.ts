/** Removes the value of an unknown option from an error of the parser, because it may be a secret: `--token=abc`. */
export function withoutOptionValue(message: string): string {
  const [, name, rest = ''] =
    /^error: unknown option '(--[^=']*|-[^-])(?:.*?)'(\n\(Did you mean [^\n]*)?\n$/s.exec(message) ?? [];
  // `raft RAFT_TOKEN=abc status` has the variable in the place of the command.
  if (name === undefined) return message.replace(/^(error: unknown command '\w+=).*'/s, "$1…'");
  const advice = name === '--token' ? ': set RAFT_TOKEN instead, which other users of this machine cannot see' : rest;
  return `error: unknown option '${name}'${advice}\n`;
}
