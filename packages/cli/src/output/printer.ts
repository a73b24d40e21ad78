import { loadYaml } from '@raft/config/words';
import { painted } from './colours.js';
import { table } from './table.js';
import { printable, type Terminal } from './terminal.js';

export const formats = ['table', 'wide', 'json', 'yaml'] as const;
export type Format = (typeof formats)[number];

/** Incremented when the output of `json` and `yaml` changes incompatibly. */
const formatVersion = 1;

/** The columns of a table, and those that `wide` adds. */
export interface View<T> {
  readonly columns: Readonly<Record<string, (row: T) => unknown>>;
  readonly wide?: Readonly<Record<string, (row: T) => unknown>>;
}

/** The result of one check. */
export interface CheckResult {
  readonly pass: boolean;
  readonly text: string;
}

/** Prints data in the selected format. */
export class Printer {
  #documents = 0;
  readonly #io: Terminal;

  constructor(
    io: Terminal,
    readonly format: Format,
  ) {
    this.#io = io;
  }

  /** Whether the output is for programs. */
  get isStructured(): boolean {
    return this.format === 'json' || this.format === 'yaml';
  }

  rows<T>(kind: string, rows: readonly T[], view: View<T>): void {
    if (this.data(kind, rows)) return;
    const columns = Object.entries({ ...view.columns, ...(this.format === 'wide' && view.wide) });
    this.#table(
      columns.map(([name]) => name),
      rows.map((row) => columns.map(([, cell]) => cell(row))),
    );
  }

  /** Prints one object. For people, that is the lines of `text`, or else a table of its fields. */
  one(kind: string, value: object, text?: string | readonly string[]): void {
    if (this.data(kind, value)) return;
    if (text === undefined) this.#table(['field', 'value'], Object.entries(value));
    else for (const line of [text].flat()) this.#io.out(`${printable(line)}\n`);
  }

  /** Prints PASS or FAIL for each check, and returns whether all have passed. */
  checks(results: readonly CheckResult[]): boolean {
    if (!this.data('results', results)) {
      for (const { pass, text } of results) {
        this.#io.styled(`${painted(pass ? 'PASS' : 'FAIL', this.#io)}: ${printable(text)}\n`);
      }
    }
    return results.every(({ pass }) => pass);
  }

  /** Prints one item of a stream: a line of JSON, or a YAML document. */
  item(value: object): void {
    if (this.format === 'yaml') this.#yaml(value);
    else this.#io.out(`${JSON.stringify(value)}\n`);
  }

  /** Prints a versioned document if the output is for programs, and returns whether it is. */
  data(kind: string, data: unknown): boolean {
    if (this.isStructured) this.bare({ version: formatVersion, kind, data }, 'json');
    return this.isStructured;
  }

  /** Prints a value that has a format of its own, without the version. `usual` applies unless the output is for programs. */
  bare(value: unknown, usual: 'json' | 'yaml'): void {
    if ((this.isStructured ? this.format : usual) === 'yaml') this.#yaml(value);
    else this.#io.out(`${JSON.stringify(value, null, 2)}\n`);
  }

  #table(head: readonly string[], rows: readonly (readonly unknown[])[]): void {
    this.#io.styled(table(head, rows, (cell) => painted(cell, this.#io)));
  }

  #yaml(value: unknown): void {
    const { Document, Scalar, visit } = loadYaml();
    const document = new Document(value);
    visit(document, {
      // Escapes have their meaning only within double quotes.
      Scalar(_, node) {
        if (typeof node.value === 'string' && printable(node.value) !== node.value) node.type = Scalar.QUOTE_DOUBLE;
      },
    });
    this.#io.out(`${this.#documents++ > 0 ? '---\n' : ''}${document.toString()}`);
  }
}
