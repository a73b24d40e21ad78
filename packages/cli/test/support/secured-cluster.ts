import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { parse, stringify } from 'yaml';
import { Program } from '../../../../tooling/processes/program.mjs';
import { until } from '../../../../tooling/processes/until.mjs';
import { newFolder } from '../../../../tooling/vitest/folders.ts';
import { freePortFlags, variablesOf } from './init.js';
import { raft } from './shell.js';

const cli = fileURLToPath(new URL('../../dist/cli.js', import.meta.url));

export interface Member {
  readonly id: string;
  readonly adminPort: number;
  readonly etcdPort: number;
  program: Program;
}

/** The three members of `raft init` as processes, each with a revocation list and the token of a job. */
export class SecuredCluster {
  readonly dir = newFolder();
  readonly members: Member[] = [];
  env: Record<string, string> = {};

  path(file: string): string {
    return join(this.dir, file);
  }

  read(file: string): string {
    return readFileSync(this.path(file), 'utf8');
  }

  write(file: string, text: string): void {
    writeFileSync(this.path(file), text);
  }

  copy(from: string, to: string): void {
    copyFileSync(this.path(from), this.path(to));
  }

  /** Runs a command line as if in the cluster's directory, and resolves with its JSON result. */
  async run(line: string) {
    const [, ...words] = line.split(' ');
    if (words[0] === 'certs' && !words.includes('--dir')) words.push('--dir', 'certs');
    const args = words.map((word, i) => (words[i - 1] === '--dir' ? this.path(word) : word));
    const { code, out, notes } = await raft([...args, '--yes', '-o', 'json'], this.env);
    expect(code, `${line}: ${notes}`).toBe(0);
    return JSON.parse(out).data;
  }

  async start(transport: string): Promise<void> {
    await this.run(`raft init --dir . ${(await freePortFlags()).join(' ')}`);
    await this.run('raft certs revoke');
    this.env = variablesOf(this.path('admin.env'));
    for (const id of ['n1', 'n2', 'n3']) {
      const { consensus } = parse(this.read(`${id}/node.yaml`));
      this.copy('certs/ca.crl', `${id}/ca.crl`);
      this.write(`${id}/job-token`, 'the-first-token-of-the-job');
      consensus.transport = { type: transport };
      consensus.security.cluster_secret = 'the-first-secret-of-the-cluster';
      consensus.security.crl_file = this.path(`${id}/ca.crl`);
      consensus.admin_api.tokens.push({ name: 'job', role: 'write', token_file: this.path(`${id}/job-token`) });
      this.write(`${id}/node.yaml`, stringify({ consensus }));
      this.members.push({
        id,
        adminPort: consensus.admin_api.bind_port,
        etcdPort: consensus.etcd_api.bind_port,
        program: this.#launch(id),
      });
    }
    await this.acceptsWrites();
  }

  async acceptsWrites(): Promise<void> {
    await until('a write', async () => (await raft(['kv', 'put', 'first', '1'], this.env)).code === 0);
  }

  #launch(id: string): Program {
    return new Program(process.execPath, [cli, 'start', '-c', this.path(`${id}/node.yaml`)], { env: {} });
  }

  /** Stops all of `members`, sets these keys of `security` on those in `changed`, and starts them again. */
  async restart(members: readonly Member[], security: object, changed = members): Promise<void> {
    await Promise.all(members.map(({ program }) => program.kill('SIGTERM')));
    for (const { id } of changed) {
      const { consensus } = parse(this.read(`${id}/node.yaml`));
      Object.assign(consensus.security, security);
      this.write(`${id}/node.yaml`, stringify({ consensus }));
    }
    for (const member of members) member.program = this.#launch(member.id);
    await Promise.all(members.map(({ program }) => program.prints(/listening for peers/)));
  }

  /** Changes the files of each of `members`, and waits until it has logged `text` as often as it has ports that read them. */
  async update(
    text: string,
    change: (id: string) => void,
    { members = this.members, ports = 3, timeoutMs = 60_000 } = {},
  ): Promise<void> {
    const logged = members.map(({ id, program }) => {
      const before = program.output.length;
      change(id);
      return until(`${id} logs '${text}'`, () => program.output.slice(before).split(text).length > ports, {
        timeoutMs,
      });
    });
    await Promise.all(logged);
  }

  async stop(): Promise<void> {
    await Promise.all(this.members.map(({ program }) => program.kill()));
  }
}
