import { request as plain } from 'node:http';
import { request as secure } from 'node:https';

/**
 * A request to a pod, with status 0 if there is no response. Like the kubelet's probes, it accepts any certificate.
 * @param {{ host: string, port: number, path: string, isSecure?: boolean, method?: string, body?: string, token?: string, timeoutMs?: number }} options
 * @returns {Promise<{ status: number, text: string }>}
 */
export function ask({ isSecure = false, body, token, timeoutMs = 5_000, ...target }) {
  const headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
  const options = { ...target, headers, rejectUnauthorized: false, signal: AbortSignal.timeout(timeoutMs) };
  return new Promise((resolve) => {
    const fail = () => resolve({ status: 0, text: '' });
    const request = (isSecure ? secure : plain)(options, (response) => {
      response.toArray().then((chunks) => resolve({ status: response.statusCode ?? 0, text: chunks.join('') }), fail);
    });
    request.on('error', fail).end(body);
  });
}
