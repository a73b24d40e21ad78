import type { VNode } from 'preact';
import { Card, Prose } from './parts.js';
import { sections } from './runbook-sections.js';

export const runbookTitle = (anchor: string): string => sections.get(anchor)?.title ?? anchor;

/** The section that was linked to comes first. */
export function Runbook({ section }: { readonly section: string }): VNode {
  const ordered = [...sections].sort(([a], [b]) => Number(b === section) - Number(a === section));
  return (
    <>
      {ordered.map(([anchor, { title, steps }]) => (
        <Card key={anchor} title={title} note={`In full: docs/guides/operations.md#${anchor}`}>
          <ol>
            {steps.map((step) => (
              <li key={step}>
                <Prose text={step} />
              </li>
            ))}
          </ol>
        </Card>
      ))}
    </>
  );
}
