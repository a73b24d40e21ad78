/** The forms in which the editor shows a value. */
import type { Entry } from './map.js';

export const labels = {
  text: 'Value, as text',
  json: 'Value, as JSON',
  bytes: 'Value: bytes, as text',
  base64: 'Value: bytes, in base64',
} as const;

export interface Draft {
  readonly form: keyof typeof labels;
  readonly text: string;
  /** A text field has only line feeds, so carriage returns are put back when the value is saved. */
  readonly hasReturns?: boolean;
}

/** Undefined for a text that a text field would change or hide. */
function asText(form: 'text' | 'bytes', value: string): Draft | undefined {
  const text = value.replaceAll('\r\n', '\n');
  const draft = { form, text, hasReturns: text !== value };
  const isPlain = !/(?![\n\t])[\p{Cc}\p{Surrogate}\ufffd]/u.test(text) && withReturns(draft) === value;
  return isPlain ? draft : undefined;
}

const withReturns = ({ text, hasReturns }: Draft): string => (hasReturns ? text.replaceAll('\n', '\r\n') : text);

export function draftOf({ value, encoding }: Pick<Entry, 'value' | 'encoding'>): Draft {
  if (encoding === 'base64') {
    const bytes = Uint8Array.from(atob(value as string), (one) => one.charCodeAt(0));
    const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);
    return asText('bytes', text) ?? { form: 'base64', text: value as string };
  }
  const json = encoding === 'json' ? (value as string) : JSON.stringify(value);
  const parsed: unknown = JSON.parse(json);
  // Other text is shown as it is, because parsing it may have rounded a number.
  const text = JSON.stringify(parsed) === json ? JSON.stringify(parsed, null, 2) : json;
  return (typeof parsed === 'string' ? asText('text', parsed) : undefined) ?? { form: 'json', text };
}

/** Whether saving the draft would store the entry's value, however its JSON is laid out. */
export function isValueOf(entry: Entry, draft: Draft): boolean {
  const { json, ...encoding } = wireValueOf(draft);
  return JSON.stringify(draftOf({ value: JSON.parse(json), ...encoding })) === JSON.stringify(draftOf(entry));
}

/** The JSON of the value in a command, and its encoding. Throws if the draft is not of its form. */
export function wireValueOf(draft: Draft): { readonly json: string; readonly encoding?: 'base64' } {
  if (draft.form === 'text') return { json: JSON.stringify(withReturns(draft)) };
  if (draft.form === 'json') {
    JSON.parse(draft.text);
    return { json: draft.text };
  }
  const bytes =
    draft.form === 'base64'
      ? atob(draft.text)
      : Array.from(new TextEncoder().encode(withReturns(draft)), (byte) => String.fromCharCode(byte)).join('');
  return { json: JSON.stringify(btoa(bytes)), encoding: 'base64' };
}
