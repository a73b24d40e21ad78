import { Resolver } from 'node:dns/promises';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '../../processes/ports.mjs';
import { Program } from '../../processes/program.mjs';
import { until } from '../../processes/until.mjs';
import { locate } from '../../services/install.mjs';
import { Setting } from './setting.mjs';

/** It is built on Go's client 3.5.0, and answers from keys as they change. @type {import('./setting.mjs').Part} */
export const coredns = (log) =>
  Setting.run(['coredns', 'etcdctl'], async (setting) => {
    await setting.confine('/skydns/');
    const [port] = await freePorts(1);
    const plugin = `etcd {\n endpoint ${setting.urls.join(' ')}\n credentials app app\n }`;
    writeFileSync(join(setting.folder, 'Corefile'), `raft.test:${port} {\n bind 127.0.0.1\n errors\n ${plugin}\n}\n`);
    const server = new Program(locate('coredns').file, [], { cwd: setting.folder });
    const resolver = new Resolver({ timeout: 2_000, tries: 1 });
    resolver.setServers([`127.0.0.1:${port}`]);
    const serves = async (/** @type {string} */ host) => {
      await setting.etcdctl(`--user=app:app put /skydns/test/raft/web {"host":"${host}"}`);
      const answer = () => resolver.resolve4('web.raft.test').catch(() => []);
      return until(`CoreDNS answers ${host}`, async () => String(await answer()) === host);
    };
    try {
      const [, version] = await server.prints(/CoreDNS-(\S+)/);
      const resolves = await serves('127.0.0.2');
      let followsChanges = false;
      await setting.killLeader(async () => {
        followsChanges = await serves('127.0.0.3');
      });
      const absent = await resolver.resolve4('absent.raft.test').catch(({ code }) => code);
      return { version, resolves, followsChanges, deniesAbsentNames: absent === 'ENOTFOUND' };
    } catch (error) {
      log(server.output);
      throw error;
    } finally {
      await server.kill();
    }
  });
