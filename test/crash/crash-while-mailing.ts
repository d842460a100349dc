// A mailing through Postfix, from two processes on one PostgreSQL server, with a pause, while they are killed in turn.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { mailingsPath } from '#kit/lists/list.ts';
import { mailingWords } from '#people/outbox/mailing.messages.ts';
import { historyWords } from '#people/outbox/mailings/messages.ts';
import { type Instance, type RunningApp, startApp } from '../browser/start-app.ts';
import { sendTo } from '../harness/http-visitor.ts';
import type { Postfix } from '../harness/postfix.ts';
import { Visitor } from '../harness/visitor.ts';

export const mailFrom = 'totem@exemple.invalid';
export const letter = `Bonjour,\n\n${'Voici les **nouvelles** du mois, pour un essai. '.repeat(30)}`;

export function subscribersSql(count: number): string {
  return `insert into register.subscriber (id, territory_id, state, email, name, created_at, active_at, consent_source, consent_text)
    select gen_random_uuid(), register.main_territory(), 'listed', 'n' || n || '@courrier.invalid', 'Abonné fictif ' || n,
      now(), now(), 'team', 'Forum'
    from generate_series(1, ${count}) as n`;
}

/** Fails when `count` has not grown for five minutes. */
export async function untilCount(
  what: string,
  goal: number,
  count: () => number | Promise<number>,
): Promise<void> {
  let [highest, grewAt] = [0, performance.now()];
  for (let now = await count(); now < goal; now = await count()) {
    if (now > highest) [highest, grewAt] = [now, performance.now()];
    assert.ok(performance.now() - grewAt < 300_000, `${what}: ${now} of ${goal}`);
    await sleep(250);
  }
}

export async function signInLead(lead: Visitor, postfix: Postfix): Promise<void> {
  await lead.post('/connexion', { email: 'territory-lead@exemple.invalid' });
  let link = '';
  await untilCount('the sign-in link', 1, () => {
    const texts = postfix.collect().map(({ text }) => text.replaceAll('=\n', ''));
    link = /\/connexion\/[\w-]{43}/.exec(texts.join())?.[0] ?? '';
    return link.length;
  });
  await lead.submit(await lead.get(link), 'Me connecter');
}

export async function mailSubscribers(lead: Visitor): Promise<void> {
  const page = await lead.get('/territoire/personnes/selection/courriel?selection=tout&relation=subscriber');
  (await lead.send(page.form(mailingWords.send), { subject: 'Lettre', text: letter })).withStatus(200);
}

/** The `Message-ID` of each copy that each subscriber got. */
export class Copies extends Map<string, string[]> {
  /** Answers how many subscribers have the mailing. */
  collect(postfix: Postfix): number {
    for (const { to, messageId } of postfix.collect())
      if (to.endsWith('@courrier.invalid')) this.set(to, [...(this.get(to) ?? []), messageId]);
    return this.size;
  }
}

export interface MailingReport {
  /** Messages that a killed process had claimed. Only these may be repeated. */
  readonly interrupted: number;
  readonly repeats: number;
}

interface Trial {
  readonly postfix: Postfix;
  /** On a PostgreSQL server. */
  readonly instance: Pick<Instance, 'dataFolder' | 'env'>;
  readonly recipients: number;
  /** An even number: one process goes on alone for a moment, then is killed too. */
  readonly kills: number;
}

/** An interrupted message waits ten minutes. */
const laterClock = {
  NODE_OPTIONS: `--import=${new URL('../journey/later-clock.mjs', import.meta.url)}`,
  DAYS_LATER: String(1 / 24),
};

async function recipientsIn(database: pg.Client, state: string): Promise<string[]> {
  const query = 'select recipient from people.outbox_message where mailing_id is not null and state = $1';
  return (await database.query<{ recipient: string }>(query, [state])).rows.map((one) => one.recipient);
}

async function pauseAndResume(lead: Visitor, database: pg.Client): Promise<void> {
  const { rows } = await database.query<{ id: string }>('select id from people.mailing');
  const path = `${mailingsPath}/${rows[0]?.id}`;
  await lead.send((await lead.get(path)).form(historyWords.pause));
  const waiting = (await recipientsIn(database, 'waiting')).length;
  assert.ok(waiting > 0, 'the pause came before the end');
  // Each process looks at the outbox every two seconds.
  await sleep(5000);
  assert.equal((await recipientsIn(database, 'waiting')).length, waiting, 'nothing leaves during the pause');
  await lead.send((await lead.get(path)).form(historyWords.resume));
}

function countRepeats(copies: Copies, interrupted: readonly string[], { recipients, kills }: Trial): number {
  const everybody = Array.from({ length: recipients }, (_, rank) => `n${rank + 1}@courrier.invalid`);
  assert.deepEqual(
    everybody.filter((address) => !copies.has(address)),
    [],
    'nobody is missed',
  );
  assert.ok(interrupted.length <= kills, 'a kill interrupts one message at most');
  const repeated = [...copies].filter(([, ids]) => ids.length > 1);
  for (const [address, ids] of repeated) {
    assert.ok(interrupted.includes(address), `${address} got a second copy without a crash`);
    assert.deepEqual(ids, [ids[0], ids[0]]);
  }
  return repeated.length;
}

export async function crashWhileMailing(trial: Trial): Promise<MailingReport> {
  const { postfix, instance, recipients, kills } = trial;
  const env = { ...instance.env, SMTP_URL: postfix.url, MAIL_FROM: mailFrom };
  const start = (more = {}): Promise<RunningApp> =>
    startApp({ dataFolder: instance.dataFolder, env: { ...env, ...more } });
  let [first, second] = [await start(), await start()];
  const database = new pg.Client(instance.env['DATABASE_URL']);
  await database.connect();
  try {
    await database.query(subscribersSql(recipients));
    const lead = new Visitor((request) => sendTo(second.url)(request));
    await signInLead(lead, postfix);
    await mailSubscribers(lead);
    const copies = new Copies();
    await untilCount('the first message', 1, () => copies.collect(postfix));
    await pauseAndResume(lead, database);
    for (let done = 0; done < kills; done += 2) {
      await untilCount('before a kill', ((done + 1) * recipients) / (kills + 1), () =>
        copies.collect(postfix),
      );
      await first.kill9();
      await untilCount('the other process', copies.collect(postfix) + 10, () => copies.collect(postfix));
      await second.kill9();
      assert.ok((await recipientsIn(database, 'waiting')).length > 0, 'the kills came before the end');
      [first, second] = await Promise.all([start(), start()]);
    }
    await untilCount('the mailing', recipients - kills, () => copies.collect(postfix));
    await untilCount('the last messages', 1, async () =>
      Number((await recipientsIn(database, 'waiting')).length === 0),
    );
    await Promise.all([first.stop(), second.stop()]);
    const interrupted = await recipientsIn(database, 'sending');
    second = await start(laterClock);
    await untilCount(
      'the interrupted messages',
      recipients,
      async () => (await recipientsIn(database, 'sent')).length,
    );
    await untilCount('Postfix’s queue', 1, () => Number(postfix.isIdle()));
    copies.collect(postfix);
    return { interrupted: interrupted.length, repeats: countRepeats(copies, interrupted, trial) };
  } finally {
    await Promise.all([first.kill9(), second.kill9(), database.end()]);
  }
}
