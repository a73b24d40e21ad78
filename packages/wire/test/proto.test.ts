import { readFileSync } from 'node:fs';
import { EntryType } from '@raft/core';
import protobuf from 'protobufjs';
import { describe, expect, it } from 'vitest';
import { protoFile } from '../src/index.js';
import { codecs } from '../src/messages/codecs.js';

const proto = readFileSync(protoFile, 'utf8');

describe('raft.proto', () => {
  it('gives each message the field of the envelope that its codec uses', () => {
    const { root } = protobuf.parse(proto);
    const envelope = root.lookupType('raft.v1.Envelope').fieldsArray.map(({ name, id }) => [name, id]);
    expect(envelope).toStrictEqual(Object.entries(codecs).map(([type, { field }]) => [type, field]));
  });

  it('describes each type of log entry', () => {
    const described = /u8 +type: (.*)/.exec(proto)![1]!.split(', ');
    expect(described.map((type) => Number.parseInt(type, 10))).toStrictEqual(Object.values(EntryType));
  });
});
