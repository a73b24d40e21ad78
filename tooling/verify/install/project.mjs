import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { Program } from '../../processes/program.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

/** Long enough to compile a SQLite driver. */
const commandTimeoutMs = 600_000;

/** @typedef {{ file: string, major: number }} NodeBinary */
/**
 * What all projects of one run share.
 * @typedef {object} Site
 * @property {string} folder Outside the checkout.
 * @property {string} registry Where requests for `@raft/…` go.
 * @property {string} tools A folder of programs, such as pnpm, for the PATH.
 */

/** A user's project: an empty folder and a shell that knows nothing of the checkout. */
export class Project {
  /** `@raft`, or `raft` when it was installed from git. */
  scope = '@raft';

  /**
   * @param {Site} site
   * @param {string} name
   * @param {NodeBinary} node
   */
  constructor(site, name, node) {
    this.node = node;
    this.folder = join(site.folder, `${name}-${node.major}`);
    mkdirSync(this.folder);
    this.write('package.json', '{ "name": "app", "private": true }\n');
    this.write('.npmrc', `@raft:registry=${site.registry}\naudit=false\nfund=false\n`);
    const fromNpmRun =
      /^(npm_(package|lifecycle|command|execpath|node_execpath|config_(loglevel|(local_)?prefix))|INIT_CWD|RAFT_)/;
    const path = (process.env.PATH ?? '').split(delimiter).filter((folder) => !folder.startsWith(root));
    // A driver compiles against this Node's own headers, without a download.
    const prefix = join(dirname(node.file), '..');
    this.env = {
      ...Object.fromEntries(Object.entries(process.env).filter(([key]) => !fromNpmRun.test(key))),
      PATH: [site.tools, dirname(node.file), ...path].join(delimiter),
      NO_COLOR: '1',
      ...(existsSync(join(prefix, 'include/node/node.h')) && { npm_config_nodedir: prefix }),
    };
  }

  /**
   * @param {string} name
   * @param {string} text
   */
  write(name, text) {
    writeFileSync(join(this.folder, name), text);
  }

  /**
   * Writes a program, with the import names that docs/guides/install.md gives for this project's route.
   * @param {string} name
   * @param {string} source
   */
  writeProgram(name, source) {
    this.write(name, source.replaceAll("'@raft/", `'${this.scope}/`));
  }

  /**
   * Starts shell lines in a process group of their own, so that `kill` ends all that they have started.
   * @param {string} lines
   * @param {string} [cwd]
   */
  start(lines, cwd = this.folder) {
    return new Program('sh', ['-ec', lines], { cwd, env: this.env, detached: true });
  }

  /**
   * Runs shell lines and resolves with what they print. Rejects when one fails.
   * @param {string} lines
   * @param {string} [cwd]
   */
  async run(lines, cwd) {
    const program = this.start(lines, cwd);
    const timer = setTimeout(() => program.signal('SIGKILL'), commandTimeoutMs);
    return program.succeeds().finally(() => clearTimeout(timer));
  }
}
