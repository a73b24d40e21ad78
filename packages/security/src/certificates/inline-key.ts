/**
 * Throws if a setting for a file holds the key itself, in PEM or in base64. The error of the file system would quote that
 * whole text as a path.
 */
export function checkIsPath(name: string, path: unknown): void {
  if (!/PRIVATE KEY-----|^(?:LS0tLS1CRUdJT|M[A-Za-z\d+/]{59})[A-Za-z\d+/=\s]*$/.test(String(path))) return;
  throw new Error(`${name} must be the path of a file, but holds a key or a certificate itself: write that to a file`);
}
