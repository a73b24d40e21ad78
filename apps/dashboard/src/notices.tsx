import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';

export interface Notice {
  readonly text: string;
  /** A failure stays until it is dismissed. */
  readonly isFailure?: boolean;
  /** The action that has failed. Its next attempt replaces the failure. */
  readonly title?: string;
}

/** What the actions of all pages share. */
export interface Actions {
  /** Grows when an action ends, so that the pages reload. */
  readonly revision: number;
  /** An action has only just begun, so a click is taken for the second half of a double click. */
  readonly hasJustBegun: boolean;
  /** The page still shows the map as it was before the last action, with buttons that may be outdated. */
  readonly isReloading: boolean;
  began(title: string): void;
  ended(notice: Notice | null): void;
  /** Call it with the first read of each part of a page after an action. */
  reloading(read: Promise<unknown>): void;
  /** Warns that a part of the page could not be read again, until the returned function is called. */
  outdated(cause: string): () => void;
}

/** Longer than the double click of every common desktop. */
export const doubleClickMs = 750;
const noticeMs = 8_000;

/** A state that becomes null again `ms` after it was set. */
function useBrief<T extends object>(ms: number): readonly [T | null, (value: T) => void] {
  const [value, setValue] = useState<T | null>(null);
  useEffect(() => {
    // An effect is cleaned up only after the next paint, so its timer may end when there is a newer value.
    const timer = setTimeout(() => setValue((last) => (last === value ? null : last)), ms);
    return () => clearTimeout(timer);
  }, [value]);
  return [value, setValue];
}

export function useActions(): Actions & { readonly notices: VNode } {
  const [revision, setRevision] = useState(0);
  const [reloads, setReloads] = useState(0);
  const [beginning, setBeginning] = useBrief<object>(doubleClickMs);
  const [result, setResult] = useBrief<Notice>(noticeMs);
  const [failures, setFailures] = useState<readonly Notice[]>([]);
  const [unread, setUnread] = useState<readonly { readonly cause: string }[]>([]);
  return {
    revision,
    hasJustBegun: beginning !== null,
    isReloading: reloads > 0,
    reloading(read) {
      setReloads((last) => last + 1);
      void Promise.allSettled([read]).then(() => setReloads((last) => last - 1));
    },
    outdated(cause) {
      const part = { cause };
      setUnread((last) => [...last, part]);
      return () => setUnread((last) => last.filter((one) => one !== part));
    },
    began(title) {
      setBeginning({});
      setFailures((last) => last.filter((one) => one.title !== title));
    },
    ended(notice) {
      setRevision((last) => last + 1);
      if (notice?.isFailure) setFailures((last) => [...last, notice]);
      else if (notice !== null) setResult(notice);
    },
    notices: (
      <div class="notices" role="status">
        {unread[0] && <p class="outdated">Parts of this page may be outdated: {unread[0].cause}. It keeps trying.</p>}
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
