import { fromLogForm, isLogForm } from '@raft/base/internal';
import { expect, it } from 'vitest';
import { encodeWithAttachments } from '../../src/commands/attachments.js';
import type { Attachment } from '../../src/index.js';

const text = 'b:QUJD';
const command = { one: { value: text, other: text }, two: { value: text } };
const chosen: Attachment = { path: ['one', 'value'], form: 'base64', prefix: 'b:' };
const isAccepted = (attachment: Attachment, wanted = chosen): boolean =>
  isLogForm(fromLogForm(Buffer.from(encodeWithAttachments(command, [attachment]))), { attachmentsOf: () => [wanted] });

it('a command that a client has encoded is logged without re-encoding if its attachments match those that the state machine selects', () => {
  expect(isAccepted(chosen)).toBe(true);
});

it.each<[string, Attachment, Attachment?]>([
  ['property', { ...chosen, path: ['one', 'other'] }],
  ['object', { ...chosen, path: ['two', 'value'] }],
  ['prefix', { ...chosen, prefix: 'b:QUJD' }],
  ['form', { path: chosen.path, form: 'json' }, { path: chosen.path, form: 'base64' }],
  ['depth', { path: chosen.path, form: 'json' }, { path: ['one'], form: 'json' }],
])(
  "a command that a client has encoded is not logged as it is if an attachment differs from the state machine's selection in its %s",
  (_, attachment, wanted) => {
    expect(isAccepted(attachment, wanted)).toBe(false);
  },
);
