import type { ClusterView, MemberView } from '@raft/admin-http';
import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { ownFindingsOf } from './member/measures.js';
import { doubleClickMs } from './notices.js';

export type Tone = 'good' | 'warn' | 'bad' | 'plain';

interface Parent {
  readonly children?: ComponentChildren;
}

export function Card({ title, note, children }: Parent & { readonly title: string; readonly note?: string }): VNode {
  return (
    <section class="card">
      <div class="card-head">
        <h2>{title}</h2>
        {note && <span class="muted">{note}</span>}
      </div>
      {children}
    </section>
  );
}

export function Badge({ tone, children }: Parent & { readonly tone: Tone }): VNode {
  return <span class={`badge ${tone}`}>{children}</span>;
}

/** Green only for a member that can serve and has no finding: running is not enough. */
export function toneOf(member: MemberView, { hasQuorum }: ClusterView): Tone {
  const { state, isAvailable } = member;
  if (state === 'unreachable') return 'bad';
  return state === 'up' && isAvailable && hasQuorum && ownFindingsOf(member).length === 0 ? 'good' : 'warn';
}

interface TableProps {
  readonly label: string;
  readonly head: readonly string[];
  readonly empty?: string;
  /** Whether the rows wrap on a phone. Default: if there are more than three columns. */
  readonly wraps?: boolean;
  readonly children: readonly VNode[];
}

/** Scrolls sideways if it does not fit, also by keyboard. */
export function Table({ label, head, empty, wraps = head.length > 3, children }: TableProps): VNode {
  const body = useRef<HTMLTableSectionElement>(null);
  // A wrapped row has no head above it, so the style sheet shows each cell's column.
  useLayoutEffect(() => {
    for (const cell of body.current?.querySelectorAll('td') ?? []) cell.dataset.column = head[cell.cellIndex] ?? '';
  });
  if (children.length === 0) return <p class="muted">{empty}</p>;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must take the focus
    <section class="scroll" aria-label={label} tabIndex={0}>
      <table class={wraps ? 'wraps' : undefined}>
        <thead>
          <tr>
            {head.map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody ref={body}>{children}</tbody>
      </table>
    </section>
  );
}

interface PagerProps {
  /** Where each page before this one ended. */
  readonly afters: readonly string[];
  readonly next: string | null | undefined;
  /** How many rows this page has; undefined until that is known. */
  readonly rows: number | undefined;
  onChange(afters: readonly string[]): void;
}

export function Pager({ afters, next, rows, onChange }: PagerProps): VNode | null {
  // The last page has lost its rows, and would claim that there are none at all.
  const isPastEnd = rows === 0 && !next && afters.length > 0;
  useLayoutEffect(() => void (isPastEnd && onChange(afters.slice(0, -1))), [isPastEnd, afters.length]);
  if (afters.length === 0 && !next) return null;
  return (
    <div class="buttons grow end">
      <button type="button" disabled={afters.length === 0} onClick={() => onChange(afters.slice(0, -1))}>
        Previous
      </button>
      <button type="button" disabled={!next} onClick={() => onChange([...afters, next!])}>
        Next
      </button>
    </div>
  );
}

export function Figures({ values }: { readonly values: Readonly<Record<string, ComponentChildren>> }): VNode {
  return (
    <dl class="figures">
      {Object.entries(values).map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

interface DialogProps extends Parent {
  readonly title: string;
  onSubmit(): Promise<void>;
  onInput?(): void;
  onClose(): void;
}

/**
 * A modal form. The browser keeps the focus in it, and closes it on Escape. The Enter that has opened it may be held down
 * or pressed twice, which must not submit a form that the user has not seen.
 */
export function Dialog({ title, onSubmit, onInput, onClose, children }: DialogProps): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  const enter = useRef({ countsFrom: performance.now() + doubleClickMs }).current;
  const onUse = (): void => void Object.assign(enter, { countsFrom: 0 });
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || event.target instanceof HTMLTextAreaElement) onUse();
    else if (event.repeat || event.timeStamp < enter.countsFrom) event.preventDefault();
  };
  useEffect(() => {
    const opener = document.activeElement as HTMLElement | null;
    dialog.current?.showModal();
    return () => void setTimeout(() => opener?.focus());
  }, []);
  const edit = (): void => {
    onUse();
    onInput?.();
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    void onSubmit();
  };
  return (
    <dialog ref={dialog} aria-labelledby="dialog-title" onClose={onClose}>
      <form onSubmit={submit} onKeyDown={onKeyDown} onInput={edit}>
        <h2 id="dialog-title">{title}</h2>
        {children}
      </form>
    </dialog>
  );
}

export function Failure({ children }: Parent): VNode | null {
  return children ? (
    <p class="failure" role="alert">
      {children}
    </p>
  ) : null;
}

/** A message with `code` in backticks. A number stays on one line with its unit. */
export function Prose({ text }: { readonly text: string }): VNode {
  const parts = text.replace(/(\d) (ms|s|min|h|%)(?!\w)/g, '$1\u00a0$2').split('`');
  return <>{parts.map((part, i) => (i % 2 === 1 ? <code key={i}>{part}</code> : part))}</>;
}
