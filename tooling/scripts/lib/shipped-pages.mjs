import { posix } from 'node:path';

const relativeLinks = /\[([^\]]*)\]\((?![a-z]+:|#)([^)\s]+)\)/g;

/**
 * A page of a package as it is shipped. The manual and the sources are not shipped and have no URL, so a link to them
 * becomes their path in the repository.
 * @param {string} folder The package's folder below `packages/`.
 * @param {string} text
 */
export function shippedPage(folder, text) {
  const page = text.replace(relativeLinks, (_, label, link) => {
    const path = posix.join('packages', folder, link);
    return label === `\`${path.replace('packages', '@raft')}\`` ? label : `${label} (\`${path}\`)`;
  });
  return page === text ? text : `${page}\nThe paths in parentheses are in the project's repository.\n`;
}
