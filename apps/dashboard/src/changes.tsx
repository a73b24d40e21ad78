import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { useSession, whyNot, whyNotWrite } from './context.js';
import type { Keys } from './data/permissions.js';
import { ActionButton, type Run, RunDialog, useRunning } from './running.js';

export interface Change {
  readonly label: string;
  /** What it applies to, for a screen reader. */
  readonly subject: string;
  /** The keys that it may write. */
  readonly writes: Keys;
  /** For a change that cannot be undone: what the user has to confirm. */
  readonly warning?: string;
  /** The label for not confirming, where Cancel would be ambiguous. */
  readonly decline?: string;
  readonly run: Run;
}

export interface Changes {
  button(change: Change, onClick?: () => void): VNode;
  /** Why the buttons are disabled, and the open confirmation. */
  readonly notes: VNode;
}

const titleOf = ({ label, subject }: Change): string => `${label} ${subject}`;

/** The changes of the map that a page offers. They belong to the page, because a change may remove its own row. */
export function useChanges(): Changes {
  const session = useSession();
  const { hasJustBegun, isReloading } = session.actions;
  const running = useRunning('notice');
  const [asked, setAsked] = useState<Change | null>(null);
  const button: Changes['button'] = (change, onClick) => (
    <ActionButton
      class={change.warning && 'danger'}
      aria-label={titleOf(change)}
      blocked={whyNotWrite(session, change.writes)}
      waits={change.warning === undefined && (running.title !== null || hasJustBegun || isReloading)}
      onClick={() => {
        onClick?.();
        if (change.warning === undefined) void running.perform(titleOf(change), change.run);
        else setAsked(change);
      }}
    >
      {running.title === titleOf(change) ? 'Working…' : change.label}
    </ActionButton>
  );
  const blocked = whyNot(session, 'write');
  const notes = (
    <>
      {blocked && <small>Changes: {blocked}.</small>}
      {asked && (
        <RunDialog
          title={titleOf(asked)}
          verb="Confirm"
          decline={asked.decline}
          blocked={whyNotWrite(session, asked.writes)}
          run={asked.run}
          onClose={() => setAsked(null)}
        >
          <p>{asked.warning}</p>
        </RunDialog>
      )}
    </>
  );
  return { button, notes };
}
