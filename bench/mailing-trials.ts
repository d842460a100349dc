// Two parts of the mailing benchmark, on the embedded database with the options for 512 MB: a declared limit, and an erasure.
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { sql } from 'kysely';
import { editWords } from '#events/editing/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { openDatabase } from '#kit/db/database.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { privacyWords } from '#people/privacy/messages.ts';
import { mailFrom, mailSubscribers, signInLead, subscribersSql } from '../test/crash/crash-while-mailing.ts';
import { publishEvent } from '../test/harness/community-steps.ts';
import { visitorAt } from '../test/harness/http-visitor.ts';
import type { Postfix } from '../test/harness/postfix.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import { median } from './load.ts';
import { launch, type Program, processorMs, untilIdle } from './peer-side.ts';
import { launchOf } from './small-host.ts';

type Say = (line: string) => void;

const root = fileURLToPath(new URL('../', import.meta.url));

export async function runSql(data: string, ...statements: readonly string[]): Promise<void> {
  const source = await openPglite({ folder: join(data, 'database'), template: null });
  for (const statement of statements) await sql.raw(statement).execute(openDatabase(source));
  await source.close();
}

async function whileRunning<T>(
  data: string,
  env: object,
  work: (program: Program) => Promise<T>,
): Promise<T> {
  const order = launchOf(root, data);
  const program = await launch({ ...order, env: { ...order.env, ...env } });
  try {
    return await work(program);
  } finally {
    await program.stop();
  }
}

async function enter(program: Program, mandate: string): Promise<Visitor> {
  const visitor = visitorAt(program.url);
  await visitor.post('/entrer-comme', { mandate: exampleId(`mandate/${mandate}`) });
  return visitor;
}

const perHour = 200;

/** An event of 500 is cancelled, a mailing goes to 500, and somebody asks for a sign-in link. */
export async function measureLimit(say: Say, postfix: Postfix, example: string): Promise<void> {
  const data = `${example}-limit`;
  cpSync(example, data, { recursive: true });
  const day = `10/12/${new Date().getFullYear() + 1}`;
  const id = await whileRunning(data, {}, async (one) =>
    publishEvent(await enter(one, 'territory-lead'), { day }),
  );
  await runSql(
    data,
    subscribersSql(500),
    `insert into events.registration (id, event_id, rank, state, seat, attended, name, email, lang, created_at)
     select gen_random_uuid(), '${id}', n, 'registered', n, false, 'Inscrit fictif ' || n, 'r' || n || '@courrier.invalid', 'fr', now()
     from generate_series(1, 500) as n`,
  );
  const env = { SMTP_URL: postfix.url, MAIL_FROM: mailFrom, MAIL_LIMIT_PER_HOUR: String(perHour) };
  await whileRunning(data, env, async (program) => {
    let delivered = 0;
    const counted: Postfix = {
      ...postfix,
      collect: () => {
        const mails = postfix.collect();
        delivered += mails.length;
        return mails;
      },
    };
    const lead = visitorAt(program.url);
    const signIn = async (visitor: Visitor): Promise<string> => {
      const began = performance.now();
      await signInLead(visitor, counted);
      return ((performance.now() - began) / 1000).toFixed(1);
    };
    await signIn(lead);
    const cancelling = await lead.get(`/territoire/evenements/${id}/annulation`);
    await Promise.all([lead.submit(cancelling, editWords.steps.fr.cancel), mailSubscribers(lead)]);
    const first = await signIn(visitorAt(program.url));
    const before = delivered;
    do await sleep(10_000);
    while (counted.collect().length > 0);
    const second = await signIn(visitorAt(program.url));
    say(`a cancelled event of 500 and a mailing to 500, under ${perHour} an hour:`);
    say(
      `signed in after ${first} s, when ${before} messages had left; after ${second} s once the rest waits (target: 60)`,
    );
    say(`${delivered} messages were delivered (at most ${perHour})`);
    assert.ok(delivered > perHour / 2 && delivered <= perHour);
  });
}

/** Letters of 4,000 characters that 2,000 subscribers were sent, as the outbox keeps them. */
function sentLettersSql(count: number): string {
  return `with mailing as (
      insert into people.mailing (id, mandate_id, state, path, query, lang, subject, shared_texts, send_at, saved_at)
      select gen_random_uuid(), '${exampleId('mandate/territory-lead')}', 'queued', '/territoire/personnes/selection/courriel', '', 'fr',
        'Lettre ' || n, array[repeat('Voici les nouvelles du mois, pour essai. ', 100)], now(), now()
      from generate_series(1, ${count}) as n returning *),
    message as (
      insert into people.outbox_message (id, recipient, subject, body, kept_text, state, created_at, next_attempt_at, sent_at,
        attempts, bulk, priority, mandate_id, mailing_id, text_rank)
      select gen_random_uuid(), email, subject, '', 'Bonjour ' || name || E',\\n\\n\\x1e1\\x1e', 'sent', now(), now(), now(),
        1, true, 4, mandate_id, mailing.id, 0
      from mailing, register.subscriber where email like '%@courrier.invalid' returning id, recipient, created_at)
    insert into people.unsubscribe_link (token_hash, mailbox_hash, message_id)
    select encode(sha256(id::text::bytea), 'hex'), encode(sha256(recipient::bytea), 'hex'), id from message`;
}

async function timeErasures(program: Program): Promise<{ clock: number; processor: number; peak: number }> {
  const administrator = await enter(program, 'administrator');
  const [clocks, processors]: [number[], number[]] = [[], []];
  await untilIdle(program);
  for (const rank of [1001, 1002, 1003, 1004, 1005]) {
    const found = await administrator.get(`/donnees-personnelles?q=n${rank}@courrier.invalid`);
    const path = `${found.root.querySelector('tbody a')?.getAttribute('href')}/effacement`;
    const [began, before] = [performance.now(), processorMs(program)];
    const form = (await administrator.get(path)).form(privacyWords.erase);
    (await administrator.send(form, { confirm: true })).shows(privacyWords.done);
    clocks.push(performance.now() - began);
    processors.push(processorMs(program) - before);
  }
  return { clock: median(clocks), processor: median(processors), peak: program.peakMegabytes() };
}

export async function measureErasure(say: Say, example: string): Promise<void> {
  const spent: number[] = [];
  for (const letters of [3, 30]) {
    const data = `${example}-erasure-${letters}`;
    cpSync(example, data, { recursive: true });
    await runSql(data, subscribersSql(2000), sentLettersSql(letters), 'vacuum analyze');
    const { clock, processor, peak } = await whileRunning(data, {}, timeErasures);
    spent.push(processor);
    say(
      `an erasure and its page beside ${letters * 2000} messages, median of 5: ${Math.round(clock)} ms by the clock, ${processor} ms of processor, peak ${Math.round(peak)} MB`,
    );
  }
  say(
    `ten times the messages: ${((spent[1] ?? 0) / (spent[0] ?? 1)).toFixed(2)} times the processor time (target: 2)`,
  );
}
