import { type ClockContext, newerFormat, type PartVersions } from '@raft/base/internal';

/**
 * The data of an entry of type `control`, stored as JSON. A new kind needs a new feature level, or another proof
 * that every member reads it: for `edition`, that all have reported one.
 *
 * Every release ignores a `version` that is not above the cluster's. So a leader can use such an entry to record its
 * `clock`, even before it has applied its log and knows the cluster's version.
 */
export type Control =
  | {
      readonly kind: 'version';
      readonly version: number;
      readonly clock?: ClockContext | undefined;
      readonly parts?: PartVersions;
    }
  /** Raises `editions`, and then `parts`. `version` is the cluster's. */
  | {
      readonly kind: 'edition';
      readonly version: number;
      readonly editions: PartVersions;
      readonly parts: PartVersions;
    }
  | { readonly kind: 'wake' };

export function encodeControl(control: Control): Uint8Array {
  return Buffer.from(JSON.stringify(control));
}

export function decodeControl(data: Uint8Array): Control {
  const control: Control = JSON.parse(Buffer.from(data).toString());
  const { kind } = control;
  if (!['version', 'edition', 'wake'].includes(kind)) throw newerFormat(`a control entry is of the kind '${kind}'`);
  return control;
}
