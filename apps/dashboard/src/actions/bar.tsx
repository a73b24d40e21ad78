import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { ActionButton } from '../running.js';
import type { Action } from './action.js';
import { ActionDialog } from './dialog.js';

/** Buttons, and the reasons for those that are disabled. */
export function ActionBar({ actions }: { readonly actions: readonly Action[] }): VNode {
  const [open, setOpen] = useState<Action | null>(null);
  const reasons = [...new Set(actions.flatMap(({ blocked }) => blocked ?? []))];
  const labelsFor = (reason: string): string =>
    actions.flatMap(({ label, blocked }) => (blocked === reason ? label : [])).join(', ');
  return (
    <div class="actions">
      <div class="buttons">
        {actions.map((action) => (
          <ActionButton
            key={action.label}
            class={action.confirmWord && 'danger'}
            blocked={action.blocked}
            onClick={() => setOpen(action)}
          >
            {action.label}
          </ActionButton>
        ))}
      </div>
      {reasons.map((reason) => (
        <small key={reason}>
          {labelsFor(reason)}: {reason}.
        </small>
      ))}
      {open && (
        <ActionDialog
          opened={open}
          current={actions.find(({ label }) => label === open.label) ?? open}
          onClose={() => setOpen(null)}
        />
      )}
    </div>
  );
}
