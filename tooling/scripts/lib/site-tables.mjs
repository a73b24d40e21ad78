/** A browser does not wrap a name such as `raft.election_timeout_min`, so a few of them push a table's last columns out of sight. */

const cells = /(<tr>\s*)?<td.*?<\/td>/gs;
const code = /(?<=<code>)[^<]+/g;
const endsOfParts = /(?<=[_./])(?=\w)|(?<=[a-z])(?=[A-Z])/g;

/**
 * Lets long names in tables wrap between their parts. Readers scan the first column, so its names stay whole for longer.
 * @param {string} html
 */
export function withWrappingNames(html) {
  return html.replace(cells, (cell, startOfRow) => {
    const longNames = startOfRow ? /[\w./]{30,}/g : /[\w./]{16,}/g;
    return cell.replace(code, (text) => text.replace(longNames, (name) => name.replace(endsOfParts, '<wbr>')));
  });
}
