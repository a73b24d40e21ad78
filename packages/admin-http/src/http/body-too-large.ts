import { RaftError } from '@raft/base';

/** The error for a body above `maxBodyBytes`. `maxCommandBytes` is given if the body is a command. */
export function bodyTooLarge(maxBodyBytes: number, maxCommandBytes: number | undefined): RaftError {
  const setting = 'admin_api.max_body_size (maxBodyBytes of the admin API)';
  const body = `the body has more than ${maxBodyBytes} bytes`;
  // The caller must learn the lower limit, or its next attempt fails too.
  if (maxCommandBytes === undefined || maxCommandBytes > maxBodyBytes) {
    const message = `${body}; send a smaller body, or raise ${setting}`;
    return new RaftError('RAFT_COMMAND_TOO_LARGE', message, { details: { maxBodyBytes } });
  }
  const next = `split it up, or raise both raft.max_command_bytes on every member and ${setting}`;
  const message = `a command may have ${maxCommandBytes} bytes, and ${body}; ${next}`;
  return new RaftError('RAFT_COMMAND_TOO_LARGE', message, { details: { maxBodyBytes, maxCommandBytes } });
}
