import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Access } from './api.js';
import { Failure } from './parts.js';

interface SignInProps {
  /** The outcome of the last attempt. */
  readonly access: Access;
  onToken(token: string): void;
}

export function SignIn({ access, onToken }: SignInProps): VNode {
  const [token, setToken] = useState('');
  const [corrected, setCorrected] = useState<Access>();
  const submit = (event: Event): void => {
    event.preventDefault();
    onToken(token.trim());
  };
  return (
    <main class="narrow">
      <form class="card" onSubmit={submit} onInput={() => setCorrected(access)}>
        <h1>Raft console</h1>
        <p class="muted">This node needs a token. It is kept until you close the tab.</p>
        <label>
          Token
          <input
            type="password"
            required
            autocomplete="off"
            pattern="[ -~]+"
            title="A token has only ASCII characters."
            onInput={({ currentTarget }) => setToken(currentTarget.value)}
          />
        </label>
        <Failure>{corrected !== access && access.reason}</Failure>
        <button type="submit" class="primary">
          Sign in
        </button>
      </form>
    </main>
  );
}
