// One instance of a web service that needs no Redis: node service.mjs ID PEERS PORT FOLDER

import { randomBytes } from 'node:crypto';
import { RaftRateLimitStore } from '@raft/adapters/express-rate-limit';
import { RaftSessionStore } from '@raft/adapters/express-session';
import { cron, queue } from '@raft/coordination';
import { compose, rejectCrossSite, rejectForeignHosts, toExpress } from '@raft/middleware';
import { joinCluster } from '@raft/node';
import express from 'express';
import { rateLimit } from 'express-rate-limit';
import session from 'express-session';

const [id = 'a', peers = 'a=127.0.0.1:7001', port = '3000', dir = 'data'] = process.argv.slice(2);
const { kv, stop } = await joinCluster({ id, peers, dir });

// The first instance chooses the secret that signs the cookies of all.
await kv.cas('cookie-secret', { version: 0 }, randomBytes(32).toString('hex'));
const secret = String((await kv.get('cookie-secret'))?.value);

const mails = queue(kv, 'mails');
mails.work(async (job) => {
  console.log(`${id} sends a mail to ${job.value}`);
  // The count and the acknowledgement commit together, so each job counts once.
  await job.transact((tx) => tx.increment('mails-sent'));
});

const mailsSent = async () => (await kv.get('mails-sent'))?.value ?? 0;
cron(kv, 'report', '*/5 * * * * *', async () => console.log(`${id} reports: ${await mailsSent()} mails sent`));

/** The three users with the most logins. @param {import('@raft/kv').KvEntry | null} entry */
const topOf = (entry) => /** @type {[user: string, logins: number][]} */ (entry?.value ?? []);

/** Counts a login, updates the ranking and pushes a mail, all in one step. @param {string} user */
const logIn = (user) =>
  kv.transact(async (tx) => {
    const logins = Number((await tx.get(`logins/${user}`))?.value ?? 0) + 1;
    const others = topOf(await tx.get('top')).filter(([name]) => name !== user);
    tx.set(`logins/${user}`, logins);
    tx.set('top', [...others, [user, logins]].sort((a, b) => Number(b[1]) - Number(a[1])).slice(0, 3));
    tx.add(mails.pushStep(user));
    return logins;
  });

const app = express();
// Keeps other sites' pages out. Behind a proxy, give rejectForeignHosts the names of your service.
app.use(toExpress(compose(rejectForeignHosts(), rejectCrossSite())));
const store = new RaftSessionStore(kv);
app.use(session({ store, secret, resave: false, saveUninitialized: false, cookie: { sameSite: 'lax' } }));

/** @param {express.Request} request */
const sessionOf = (request) => /** @type {typeof request.session & { user?: string }} */ (request.session);

app.get('/', async (request, response) => {
  const top = topOf(await kv.get('top'));
  response.json({ instance: id, top, user: sessionOf(request).user ?? null, mailsSent: await mailsSent() });
});

// A real service would check a password here.
const limiter = rateLimit({ store: new RaftRateLimitStore(kv), windowMs: 60_000, limit: 5 });
app.post('/login/:user', limiter, async (request, response) => {
  const user = String(request.params.user);
  sessionOf(request).user = user;
  response.json({ instance: id, user, logins: await logIn(user) });
});

const server = app.listen(Number(port), '127.0.0.1', (error) => {
  if (error) throw error;
  console.log(`${id} serves http://127.0.0.1:${port} as process ${process.pid}`);
});

// Windows has no SIGTERM. A console sends SIGINT or SIGBREAK there, and a parent process such as pm2 sends a message.
function shutDown() {
  server.close(async () => {
    await stop();
    console.log(`${id} has stopped`);
    process.exit();
  });
  // A response that streams would keep the server open for ever.
  setTimeout(() => server.closeAllConnections(), 5_000).unref();
}
for (const signal of ['SIGINT', 'SIGTERM', 'SIGBREAK']) process.on(signal, shutDown);
process.on('message', (message) => message === 'shutdown' && shutDown());
