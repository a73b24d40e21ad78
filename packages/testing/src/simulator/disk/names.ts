/** A readable name for a key. */
export function nameOf(key: string): string {
  const names: Record<string, string> = {
    i: 'identity',
    f: 'formation',
    h: 'term and vote',
    b: 'log start',
    s: 'snapshot',
    m: 'end of the log',
    n: 'promised end of the log',
  };
  const name = names[key];
  if (name !== undefined) return name;
  if (key[0] === 'l' || key[0] === 'm') {
    return key.length < 9 ? 'log end' : `log ${Buffer.from(key, 'latin1').readUInt32BE(5)}`;
  }
  if (key[0] === 'o') return `answer to ${Buffer.from(key, 'latin1').readUInt32BE(5)}`;
  if (key.length < 10) return 'snapshot data';
  return `snapshot data ${['own', 'received', 'copy'][key.charCodeAt(1)]} ${Buffer.from(key, 'latin1').readUInt32BE(6)}`;
}
