import { readFileSync } from 'node:fs';
import { configJsonSchema } from '@raft/config/internal';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { fixture } from './support/files.js';

const validate = new Ajv2020({ allErrors: true }).compile(configJsonSchema());
const problemsIn = (text: string): string[] => {
  validate(parse(text));
  return (validate.errors ?? []).map(({ instancePath, keyword }) => `${instancePath} ${keyword}`);
};

describe('the JSON Schema', () => {
  it.each(['extension.yaml', 'tuning.yaml'])('accepts %s', (name) => {
    expect(problemsIn(readFileSync(fixture(name), 'utf8'))).toEqual([]);
  });

  it('accepts variables anywhere, empty groups, and the settings of others', () => {
    const text = 'consensus: { bind_port: "${PORT}", raft: { pre_vote: "${PRE_VOTE:-true}" }, storage: }\nothers: 1';
    expect(problemsIn(text)).toEqual([]);
  });

  it('rejects unknown keys and wrong values', () => {
    expect(problemsIn('consensus: { raft: { pre_vot: true } }')).toEqual(['/consensus/raft additionalProperties']);
    expect(problemsIn('consensus: { raft: { heartbeat_interval: fast } }')).toContain(
      '/consensus/raft/heartbeat_interval anyOf',
    );
    expect(problemsIn('consensus: { transport: { type: http } }')).toContain('/consensus/transport/type enum');
  });
});
