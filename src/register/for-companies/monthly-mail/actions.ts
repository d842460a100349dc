import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import type { TaskRun } from '#kit/jobs/recurring-task.ts';
import { findScope, isDemoAddress } from '#people/public.ts';
import { addBulkMessages, type Message } from '#people/writes.ts';
import { territoryOf } from '#register/actors/core/territory.queries.ts';
import { contactLanguages } from '#register/community/contacts/language.queries.ts';
import { editors } from '#register/team-table/table/change.actions.ts';
import { monthlyMail } from './messages.ts';
import { type DuePerson, duePeople, mailingTerritories, readingsOf, readLines } from './queries.ts';
import { lineKey, linesToSend, type MonthlySources } from './rules.ts';

const batchSize = 50;
/** A mail that could not leave by then is dropped: what it names may be over. */
const usefulMs = 3 * 86_400_000;

interface Mailing extends Pick<TaskRun, 'publicUrl' | 'signal'> {
  readonly sources: MonthlySources;
}

interface Prepared {
  readonly id: string;
  readonly told: readonly string[];
  /** Null when there is nothing to say. */
  readonly message: Message | null;
}

async function prepare(
  ctx: Ctx,
  person: DuePerson,
  lang: Lang,
  { publicUrl, sources }: Mailing,
): Promise<Prepared> {
  const readings = await readingsOf(ctx, person, lang, publicUrl);
  const all = (await Promise.all(readings.map((one) => readLines(one, sources)))).flat();
  const lines = linesToSend(all, person.told);
  const state = { id: person.id, told: all.map(lineKey) };
  if (!lines[0]) return { ...state, message: null };
  const { id: companyId, territory } = lines[0].company;
  const companyNames = readings.map((one) => one.company.name);
  const message: Message = {
    ...monthlyMail(lines, { lang, publicUrl, territory, companyNames }),
    lang,
    companyId,
    recipient: person.email,
    from: { role: 'territory_lead', organisationId: territory.id },
    usefulUntil: new Date(ctx.now().getTime() + usefulMs),
    confidential: !isDemoAddress(person.email),
  };
  return { ...state, message };
}

/** Only the process that moves a person's `checked_on` sends their mail. The outbox leaves out those who refuse it. */
async function send(ctx: Ctx, prepared: readonly Prepared[], publicUrl: string): Promise<void> {
  const at = ctx.now();
  const states = rowsAsJson(prepared.map(({ id, told }) => ({ id, told })));
  await runAction<number>(ctx, {
    allowed: editors,
    once: null,
    events: (count) =>
      count === 0 ? [] : { event: 'monthly_mail.queued', subject: 'register/monthly-mail' },
    work: async (tx) => {
      const { rows } = await sql<{ id: string }>`
        insert into register.monthly_mail as sent (territory_id, person_id, checked_on, told)
        select ${territoryOf(ctx)}, id, ${civilDay(at)}::date, told from jsonb_to_recordset(${states}::jsonb) as one (id uuid, told text[])
        on conflict (person_id, territory_id) do update set checked_on = excluded.checked_on, told = excluded.told
          where sent.checked_on + interval '1 month' <= excluded.checked_on
        returning person_id as id`.execute(tx);
      const claimed = new Set(rows.map((row) => row.id));
      const messages = prepared.flatMap(({ id, message }) => (message && claimed.has(id) ? message : []));
      return ok((await addBulkMessages(tx, messages, { publicUrl, lang: 'fr', at })).size);
    },
  });
}

export async function sendMonthlyMail(job: Ctx, mailing: Mailing): Promise<void> {
  for (const id of await mailingTerritories(job)) {
    const ctx: Ctx = {
      ...job,
      territory: present(await findScope(job, 'territory', id), 'settings have a territory'),
    };
    let people = await duePeople(ctx, undefined, batchSize);
    while (people.length > 0 && !mailing.signal.aborted) {
      const languages = await contactLanguages(
        ctx.db,
        people.map((one) => one.email),
      );
      const prepared: Prepared[] = [];
      for (const person of people)
        prepared.push(await prepare(ctx, person, languages.get(person.email) ?? 'fr', mailing));
      await send(ctx, prepared, mailing.publicUrl);
      people = await duePeople(ctx, people.at(-1)?.id, batchSize);
    }
  }
}
