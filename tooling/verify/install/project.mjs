import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { Program } from '../../processes/program.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { printedLines } from './manual.mjs';

/** Long enough to install and build a checkout. */
const commandTimeoutMs = 600_000;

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
   */
  constructor(site, name) {
    this.registry = site.registry;
    this.folder = join(site.folder, name);
    mkdirSync(this.folder);
    this.write('package.json', '{ "name": "app", "private": true }\n');
    this.write('.npmrc', `@raft:registry=${site.registry}\naudit=false\nfund=false\n`);
    const fromNpmRun =
      /^(npm_(package|lifecycle|command|execpath|node_execpath|config_(loglevel|(local_)?prefix))|INIT_CWD|RAFT_)/;
    const path = (process.env.PATH ?? '').split(delimiter).filter((folder) => !folder.startsWith(root));
    // A native module compiles against this Node's own headers, without a download.
    const prefix = join(dirname(process.execPath), '..');
    /** @type {Record<string, string | undefined>} */
    this.env = {
      ...Object.fromEntries(Object.entries(process.env).filter(([key]) => !fromNpmRun.test(key))),
      PATH: [site.tools, dirname(process.execPath), ...path].join(delimiter),
      NO_COLOR: '1',
      ...(existsSync(join(prefix, 'include/node/node.h')) && { npm_config_nodedir: prefix }),
    };
  }

  /** Gives the project a lockfile of this package manager, which takes new versions at once. @param {string} manager */
  async prepareFor(manager) {
    if (manager === 'pnpm') this.write('pnpm-workspace.yaml', 'minimumReleaseAge: 0\n');
    if (manager === 'yarn') {
      const settings = {
        npmRegistryServer: (await this.run('npm config get registry --loglevel=silent')).trim(),
        npmScopes: { raft: { npmRegistryServer: this.registry, npmMinimalAgeGate: 0 } },
        unsafeHttpWhitelist: ['127.0.0.1'],
        npmMinimalAgeGate: 0,
        pnpEnableEsmLoader: true,
        enableTelemetry: false,
        enableImmutableInstalls: false,
        globalFolder: join(this.folder, '.yarn/global'),
      };
      this.write('.yarnrc.yml', JSON.stringify(settings));
      this.write('yarn.lock', '');
    }
    await this.run(`${manager} install`);
  }

  /** Installs tarballs with the printed line. @param {string} names */
  async pack(names, checkout = root) {
    const line = printedLines('project').replace(/\/path\/to\/project.*/, `"${this.folder}" ${names}`);
    await this.run(line, checkout);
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
    // What `yarn node` sets, without a process in between that would get the signals.
    const needsResolver = /^(exec )?node /.test(lines) && existsSync(join(cwd, '.pnp.cjs'));
    const resolver = { NODE_OPTIONS: `--require ${cwd}/.pnp.cjs --experimental-loader ${cwd}/.pnp.loader.mjs` };
    return new Program('sh', ['-ec', lines], {
      cwd,
      env: { ...this.env, ...(needsResolver && resolver) },
      detached: true,
    });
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
