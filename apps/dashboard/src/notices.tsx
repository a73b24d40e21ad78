import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';

export interface Notice {
  readonly text: string;
  /** A failure stays until it is dismissed. */
  readonly isFailure?: boolean;
}

/** What the actions of all pages share. */
export interface Actions {
  /** Grows when an action ends, so that the pages reload. */
  readonly revision: number;
  /** An action has only just begun, so a click is taken for the second half of a double click. */
  readonly hasJustBegun: boolean;
  /** The page still shows the map as it was before the last action, with buttons that may be outdated. */
  readonly isReloading: boolean;
  began(): void;
  ended(notice: Notice | null): void;
  /** Call it with the first read of each part of a page after an action. */
  reloading(read: Promise<unknown>): void;
}

/** Longer than the double click of every common desktop. */
export const doubleClickMs = 750;
const noticeMs = 8_000;

export function useActions(): Actions & { readonly notices: VNode } {
  const [revision, setRevision] = useState(0);
  const [reloads, setReloads] = useState(0);
  const [beginning, setBeginning] = useState<object | null>(null);
  const [result, setResult] = useState<Notice | null>(null);
  const [failures, setFailures] = useState<readonly Notice[]>([]);
  useEffect(() => {
    const timer = setTimeout(() => setBeginning(null), doubleClickMs);
    return () => clearTimeout(timer);
  }, [beginning]);
  useEffect(() => {
    const timer = setTimeout(() => setResult(null), noticeMs);
    return () => clearTimeout(timer);
  }, [result]);
  return {
    revision,
    hasJustBegun: beginning !== null,
    isReloading: reloads > 0,
    reloading(read) {
      setReloads((last) => last + 1);
      void Promise.allSettled([read]).then(() => setReloads((last) => last - 1));
    },
    began: () => setBeginning({}),
    ended(notice) {
      setRevision((last) => last + 1);
      if (notice?.isFailure) setFailures((last) => [...last, notice]);
      else if (notice !== null) setResult(notice);
    },
    notices: (
      <div class="notices" role="status">
        {failures.map((failure, i) => (
          <p key={i} class="notice failed">
            {failure.text}{' '}
            <button type="button" onClick={() => setFailures((last) => last.filter((one) => one !== failure))}>
              Dismiss
            </button>
          </p>
        ))}
        {result && <p class="notice">{result.text}</p>}
      </div>
    ),
  };
}
