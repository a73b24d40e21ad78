import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { messageOf, Rejection } from './api.js';
import { useSession, whyNot } from './context.js';
import { Dialog, Failure } from './parts.js';

export interface Change {
  readonly label: string;
  /** What it applies to, for a screen reader. */
  readonly subject: string;
  /** For a change that cannot be undone: what the user has to confirm. */
  readonly warning?: string;
  /** Returns the result in a sentence. */
  run(): Promise<string>;
}

export interface Changes {
  /** Grows with each change, so that the page reloads. */
  readonly revision: number;
  readonly blocked: string | null;
  button(change: Change): VNode;
  /** Resolves with whether it has succeeded. */
  perform(run: Change['run']): Promise<boolean>;
  readonly failure: string;
  /** Why the buttons are disabled, the last failure, and the open confirmation. */
  readonly notes: VNode;
}

/** The changes that a page offers. All need the role `write`. */
export function useChanges(): Changes {
  const context = useSession();
  const blocked = whyNot(context, 'write');
  const [revision, setRevision] = useState(0);
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState('');
  const [asked, setAsked] = useState<Change | null>(null);
  const perform = async (run: Change['run']): Promise<boolean> => {
    if (isBusy) return false;
    setBusy(true);
    setFailure('');
    try {
      context.announce(await run());
      return true;
    } catch (error) {
      setFailure(`Failed: ${messageOf(error)}.${error instanceof Rejection ? '' : ' It may have taken effect.'}`);
      return false;
    } finally {
      setBusy(false);
      setAsked(null);
      setRevision((last) => last + 1);
    }
  };
  const button = (change: Change): VNode => (
    <button
      type="button"
      class={change.warning && 'danger'}
      aria-label={`${change.label} ${change.subject}`}
      disabled={blocked !== null}
      aria-disabled={isBusy}
      title={blocked ?? undefined}
      onClick={() => (change.warning === undefined ? void perform(change.run) : setAsked(change))}
    >
      {change.label}
    </button>
  );
  const notes = (
    <>
      {blocked && <small>Changes: {blocked}.</small>}
      <Failure>{failure}</Failure>
      {asked && (
        <Dialog
          title={`${asked.label} ${asked.subject}`}
          onSubmit={async () => void (await perform(asked.run))}
          onClose={() => setAsked(null)}
        >
          <p>{asked.warning}</p>
          <div class="buttons end">
            <button type="button" onClick={() => setAsked(null)}>
              Cancel
            </button>
            <button type="submit" class="primary" disabled={blocked !== null}>
              {isBusy ? 'Working…' : 'Confirm'}
            </button>
          </div>
        </Dialog>
      )}
    </>
  );
  return { revision, blocked, button, perform, failure, notes };
}
