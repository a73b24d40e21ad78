import { mkdtempSync, rmSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { KvStateMachine } from '@raft/kv';
import { joinCluster } from '@raft/node';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  framed,
  type LocalFrame,
  type LocalFrames,
  listenAsMember,
  onFrames,
  socketOf,
} from '../../compat/local-frames.mjs';
import { parseFrame } from '../../compat/recorded-frame.mjs';
import { readPinned, releasesWith, unpackPinned } from '../../compat/releases.mjs';

/** Collects notices and the messages of the client protocol. The function waits for the next one of a type. */
function inboxOf(socket: Socket) {
  const received = [];
  onFrames(socket, (text) => received.push(...[parseFrame(text)].flat()));
  onTestFinished(() => void socket.destroy());
  return (type: string) =>
    vi.waitUntil(() => {
      const at = received.findIndex((one) => (one.type ?? one[0]) === type);
      return at >= 0 && received.splice(at, 1)[0];
    }, 20_000);
}

describe.each(releasesWith('local-frames.json'))('a data directory of release %s', (release) => {
  const { user, operator, successor } = readPinned(release, 'local-frames.json') as LocalFrames;
  const frames: LocalFrame[] = [...user, ...successor];
  const textsOf = (type: string): string[] =>
    frames.map(({ text }) => text).filter((text) => text.includes(`"${type}"`));
  const recorded = (type: string) => parseFrame(textsOf(type)[0]);
  const write = 'commands';
  const send = (socket: Socket, value: unknown) => socket.write(framed(JSON.stringify(value)));

  async function directory(): Promise<string> {
    const dir = mkdtempSync(join(tmpdir(), 'raft-local-'));
    onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
    await unpackPinned(release, 'directory.tar.gz', dir);
    return dir;
  }

  test("opens with today's member, which serves processes of the release and passes the directory to one", async () => {
    const dir = await directory();
    await using owner = await joinCluster({ dir });
    const dial = async () => {
      const socket = connect(socketOf(dir));
      const next = inboxOf(socket);
      send(socket, recorded('hello'));
      return { socket, next, status: (await next('status'))[1] };
    };
    const first = await dial();
    const second = await dial();
    expect(first.status.clusterUuid).toBe(recorded('status')[0][1].clusterUuid);
    send(first.socket, recorded('read'));
    expect((await first.next('result'))[4]).toMatchObject(JSON.parse(textsOf('result')[1])[0][4]);
    // The new values are as long as the old ones, because a binary frame states the length of its text.
    const [[, session, , term]] = recorded(write);
    const again = `"${'a'.repeat(session.length)}",0,${first.status.term}]`;
    first.socket.write(framed(textsOf(write)[0].replace(`"${session}",0,${term}]`, again)));
    expect((await first.next('result'))[4]).toMatchObject([{ ok: true, existed: true }]);

    void owner.stop();
    expect(await second.next('prepare')).toMatchObject(recorded('prepare'));
    send(second.socket, recorded('prepared'));
    expect(await first.next('moving')).toMatchObject(recorded('moving'));
    expect((await first.next('closing'))[1].code).toBe(recorded('closing')[0][1].code);
  });

  test("answers the release's calls of the service API", async () => {
    const dir = await directory();
    await using owner = await joinCluster({ dir });
    await owner.kv.set('newer', 'than the snapshot');
    const socket = connect(socketOf(dir));
    const next = inboxOf(socket);
    const answered = new Set<string>();
    for (const { from, text } of operator) {
      if (from === 'client') socket.write(framed(text));
      const messages = from === 'member' && text.startsWith('[') ? parseFrame(text) : [];
      for (const [type, id, value] of messages) {
        if (type === 'event' && id.type === 'snapshot.completed') {
          while ((await next('event'))[1].type !== id.type);
        } else if (type === 'return') {
          const [, answeredId, answer] = await next('return');
          expect([answeredId, typeof answer]).toEqual([id, typeof value]);
          if (typeof value === 'object' && value !== null) {
            expect(Object.keys(answer)).toEqual(expect.arrayContaining(Object.keys(value)));
          }
        }
        answered.add(type);
      }
    }
    expect([...answered]).toEqual(expect.arrayContaining(['event', 'return']));
  });

  test("is shared by today's process while a member of the release runs, and is then taken over", async () => {
    const dir = await directory();
    const sockets: Socket[] = [];
    let writer: { socket: Socket; next: ReturnType<typeof inboxOf> } | undefined;
    const server = await listenAsMember(dir, (socket) => {
      const next = inboxOf(socket);
      sockets.push(socket);
      onFrames(socket, (text) => {
        if (/"(hello|ping)"/.test(text)) send(socket, recorded('status'));
        if (text.includes('"shared"')) writer = { socket, next };
      });
    });
    onTestFinished(() => void server.close());
    await using sharer = await joinCluster({ dir });
    const written = sharer.kv.set('shared', 'größe ✓');
    const { socket, next } = await vi.waitUntil(() => writer, 20_000);
    const { profile, release: _, ...hello } = recorded('hello');
    const own = { pid: process.pid, profile: { ...profile, fingerprint: expect.any(String) } };
    const code = { code: { ...hello.code, applicationVersion: new KvStateMachine().version } };
    expect(await next('hello')).toMatchObject({ ...hello, ...own, ...code });
    const [, id, , , ...command] = await next(write);
    expect(command).toEqual(recorded(write)[1].slice(4));
    send(socket, [recorded('result')[0].with(1, id)]);
    expect(await written).toMatchObject({ ok: true, existed: false });

    send(socket, recorded('prepare'));
    expect(await next('prepared')).toMatchObject(recorded('prepared'));
    server.close();
    for (const one of sockets) one.end(framed(textsOf('closing')[0]));
    expect(await sharer.kv.get('shared')).toMatchObject({ value: 'größe ✓' });
  });
});
