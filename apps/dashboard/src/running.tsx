/** How every button and dialog runs its action: once, visibly, and with an outcome that reaches the user. */
import type { ButtonHTMLAttributes, ComponentChildren, VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { messageOf, Rejection } from './api.js';
import { useSession } from './context.js';
import { Once } from './data/once.js';
import { Dialog, Failure } from './parts.js';
import { Refusal } from './refusal.js';

/** Returns the result in a sentence; null for a step that leaves its dialog open, such as a dry run. */
export type Run = (once: Once) => Promise<string | null>;

function failureOf(error: unknown): string {
  if (error instanceof Refusal) return error.message;
  return `Failed: ${messageOf(error)}.${error instanceof Rejection ? '' : ' It may have taken effect.'}`;
}

export interface Running {
  /** The title of the action that is running; null if none is. */
  readonly title: string | null;
  readonly hasRun: boolean;
  readonly failure: string;
  perform(title: string, run: Run, onDone?: () => void): Promise<void>;
  clearFailure(): void;
}

/**
 * The one action of a component. Only a dialog shows a failure itself, because any other place may be outside the
 * window. Once the component is gone, a failure becomes a notice too, and `onDone` is not called.
 */
export function useRunning(failsIn: 'dialog' | 'notice'): Running {
  const { actions } = useSession();
  const [shown, setShown] = useState({ title: null as string | null, hasRun: false, failure: '' });
  // A second event may come before the next render.
  const now = useRef({ isBusy: false, isGone: false, attempts: new Map<string, Once>() }).current;
  useLayoutEffect(() => () => void Object.assign(now, { isGone: true }), []);
  const perform: Running['perform'] = async (title, run, onDone) => {
    if (now.isBusy) return;
    now.isBusy = true;
    actions.began(title);
    const once = now.attempts.get(title) ?? new Once();
    now.attempts.set(title, once);
    setShown({ title, hasRun: true, failure: '' });
    let failure = '';
    try {
      const text = await run(once);
      actions.ended(text === null ? null : { text });
      if (text !== null && !now.isGone) onDone?.();
    } catch (error) {
      failure = failureOf(error);
      const isShown = failsIn === 'dialog' && !now.isGone;
      actions.ended(isShown ? null : { text: `${title}. ${failure}`, isFailure: true, title });
    }
    now.isBusy = false;
    setShown({ title: null, hasRun: true, failure });
  };
  return { ...shown, perform, clearFailure: () => setShown((last) => ({ ...last, failure: '' })) };
}

export interface ActionButtonProps
  extends Pick<ButtonHTMLAttributes<HTMLButtonElement>, 'type' | 'class' | 'aria-label'> {
  /** Why it is disabled. */
  readonly blocked: string | null;
  /** It ignores clicks for now, because an action runs or has only just begun. */
  readonly waits?: boolean;
  readonly children: ComponentChildren;
  onClick?(): void;
}

/**
 * A button that starts an action, or opens its dialog. It ignores the second click of a double click, which may hit
 * another button than the first: a row has moved up, or a dialog has opened or closed.
 */
export function ActionButton({ blocked, waits = false, onClick, type = 'button', ...rest }: ActionButtonProps): VNode {
  return (
    <button
      type={type}
      {...rest}
      disabled={blocked !== null}
      title={blocked ?? undefined}
      // Unlike `disabled`, this keeps the focus.
      aria-disabled={waits}
      // Enter clicks for as long as it is held down.
      onKeyDown={(event) => event.key === 'Enter' && event.repeat && event.preventDefault()}
      onClick={(event) => (waits || event.detail > 1 ? event.preventDefault() : onClick?.())}
    />
  );
}

interface RunDialogProps {
  readonly title: string;
  readonly verb: string;
  /** The label of the button that closes it. Default: Cancel. */
  readonly decline?: string | undefined;
  readonly blocked: string | null;
  /** Whether the user has yet to confirm by typing. */
  readonly isUnconfirmed?: boolean;
  /** While this is true, it runs without a click. So `run` has to end that. */
  readonly runsAtOnce?: boolean;
  readonly children?: ComponentChildren;
  readonly run: Run;
  onClose(): void;
}

/** A dialog whose form runs an action, and that closes when the action has its result. */
export function RunDialog(props: RunDialogProps): VNode {
  const { title, verb, decline = 'Cancel', blocked, isUnconfirmed, runsAtOnce, children, run, onClose } = props;
  const { title: running, hasRun, failure, perform, clearFailure } = useRunning('dialog');
  const { hasJustBegun } = useSession().actions;
  const isBusy = running !== null;
  const submit = (): Promise<void> => perform(title, run, onClose);
  useLayoutEffect(() => void (runsAtOnce && !isBusy && submit()), [runsAtOnce, isBusy]);
  return (
    <Dialog title={title} onSubmit={submit} onInput={clearFailure} onClose={onClose}>
      {children}
      <footer>
        <Failure>{failure || (blocked !== null && !isBusy && `Not possible: ${blocked}.`)}</Failure>
        <div class="buttons end">
          <button type="button" onClick={onClose}>
            {/* What was sent cannot be cancelled. */}
            {isBusy ? 'Close' : decline}
          </button>
          <ActionButton
            type="submit"
            class="primary"
            waits={isBusy || (hasRun && hasJustBegun)}
            blocked={blocked ?? (isUnconfirmed ? 'type the word first' : null)}
          >
            {isBusy ? 'Working…' : verb}
          </ActionButton>
        </div>
      </footer>
    </Dialog>
  );
}
