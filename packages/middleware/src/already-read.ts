import { RaftError } from '@raft/base';

/** The error for a request whose body a parser has taken. */
export function alreadyRead(): RaftError {
  const next = 'mount this handler before the body parser: in Fastify as an onRequest hook, in Nest with app.use';
  return new RaftError(
    'RAFT_INVALID_CONFIG',
    `the body was read already, so the request was not carried out: ${next}`,
    {
      fatal: false,
      details: { reason: 'already-read' },
    },
  );
}
