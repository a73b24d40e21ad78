import ts from 'typescript';
import { describe, expect, test } from 'vitest';
import { readSource, type Source, sourcesIn, tableRows, visit } from '../../../../tooling/vitest/sources.js';
import { RaftEventType } from '../../src/index.js';

const documented = new Map(
  tableRows('docs/reference/events.md').map(([type = '', data = '']) => [unquoted(type)[0]!, unquoted(data)]),
);

/** The fields of each event's payload, as its type has them. */
const declared = payloads(readSource('packages/base/src/api/events.ts'));

describe('docs/reference/events.md', () => {
  test('has every event, and no other', () => {
    expect([...documented.keys()].sort()).toEqual([...declared.keys()].sort());
    expect(Object.values(RaftEventType).sort()).toEqual([...declared.keys()].sort());
  });

  test.each([...documented])('is right about the data of %s', (type, fields) => {
    expect(fields).toEqual(declared.get(type));
  });
});

test('every declared event is emitted somewhere', () => {
  const emitted = new Set<string>();
  for (const source of sourcesIn('src')) {
    if (!source.text.includes('emit(')) continue;
    visit(source, (node) => {
      if (!ts.isCallExpression(node) || !/\bemit$/.test(node.expression.getText())) return;
      for (const type of typesOf(node.arguments[0]!)) emitted.add(type);
    });
  }
  expect([...declared.keys()].filter((type) => !emitted.has(type))).toEqual([]);
});

/** `'health.healthy'`, or every event that a template such as `health.${status}` can mean. */
function typesOf(argument: ts.Expression): string[] {
  if (ts.isStringLiteral(argument)) return [argument.text];
  if (!ts.isTemplateExpression(argument)) return [];
  return [...declared.keys()].filter((type) => type.startsWith(argument.head.text));
}

function payloads(source: Source): Map<string, readonly string[]> {
  const interfaces = new Map<string, ts.InterfaceDeclaration>();
  visit(source, (node) => {
    if (ts.isInterfaceDeclaration(node)) interfaces.set(node.name.text, node);
  });
  const fieldsOf = (type: ts.TypeNode): readonly string[] => {
    if (ts.isTypeLiteralNode(type)) return namesOf(type.members);
    const named = interfaces.get(type.getText());
    return named === undefined ? [] : namesOf(named.members);
  };
  const events = interfaces.get('RaftEvents')!.members.filter(ts.isPropertySignature);
  return new Map(events.map(({ name, type }) => [(name as ts.StringLiteral).text, fieldsOf(type!)]));
}

function namesOf(members: ts.NodeArray<ts.TypeElement>): readonly string[] {
  return members.map(({ name }) => name!.getText());
}

function unquoted(cell: string): readonly string[] {
  return [...cell.matchAll(/`([^`]+)`/g)].map(([, name]) => name!);
}
