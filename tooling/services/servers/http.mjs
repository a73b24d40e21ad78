/**
 * The body of a successful response; otherwise `undefined`.
 * @param {string} url
 * @returns {Promise<string | undefined>}
 */
export async function answerOf(url) {
  try {
    const response = await fetch(url, { signal: AbortSignal.timeout(5_000) });
    const body = await response.text();
    return response.ok ? body : undefined;
  } catch {
    return undefined;
  }
}
