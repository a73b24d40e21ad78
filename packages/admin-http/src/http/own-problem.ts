import { STATUS_CODES } from 'node:http';
import type { Problem } from '@raft/middleware';

/** The body for an HTTP error that has no `RaftError`. Its code is the name of the status, as in `METHOD_NOT_ALLOWED`. */
export function ownProblem(status: number, detail: string): string {
  const title = (STATUS_CODES[status] ?? 'error').toLowerCase();
  const code = title.toUpperCase().replaceAll(' ', '_');
  const problem: Problem<string> = {
    type: 'about:blank',
    title,
    status,
    code,
    detail,
    retryable: false,
    indeterminate: false,
    details: {},
  };
  return `${JSON.stringify(problem)}\n`;
}
