import { accessControl, tokenAuthenticator } from '@raft/security';

const token = 'cp1Q0nC6pXnLkvKzY2vUQ0kq6m0m1y4h';
const authenticator = tokenAuthenticator({ tokens: [{ token, role: 'write', name: 'deployer' }] });
const access = accessControl({ authenticator, onAudit: ({ who, what, result }) => console.log(who, what, result) });

// Runs the callback, or rejects with RAFT_UNAUTHENTICATED, RAFT_FORBIDDEN or RAFT_RATE_LIMITED. Both are audited.
const request = { action: 'POST /apply', role: 'write', address: '10.0.0.7', token } as const;
console.log(await access.perform(request, ({ name }) => `done for ${name}`));
