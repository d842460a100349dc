// Asks a company about the needs that end soon, and takes its answer.

import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { record } from '#journal/record.ts';
import { addressIn } from '#kit/base/i18n.ts';
import { type TranslatedMail, translatedMail } from '#kit/base/mail-text.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { everybody } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { unsubscribedAmong } from '#people/public.ts';
import { aboutLink, addMessages, newLink, storeLinks } from '#people/writes.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { needLinkKind } from '#register/actors/core/link-kinds.rules.ts';
import { needCell, needKey, untilText } from '#register/actors/needs/cells.rules.ts';
import {
  extendedEnd,
  hasLapsed,
  type Need,
  needNames,
  needText,
  noticeLimit,
} from '#register/actors/needs/need.rules.ts';
import { readNeeds } from '#register/actors/needs/queries.ts';
import { storeNeeds } from '#register/actors/needs/store.actions.ts';
import { generalAddressees } from '#register/community/companies/people.rules.ts';
import { readContacts } from '#register/community/contacts/queries.ts';
import { needLinkPath } from './answers.rules.ts';
import { type DueCompany, dueCompanies, findNeedLink } from './link.queries.ts';
import { needEndingTopic } from './mail-topic.queries.ts';
import { needLinkWords } from './messages.ts';

/** Mails each company once for an end date, whatever the number of processes. It changes only the outbox, so it is not journalled. */
export async function askAboutNeeds(ctx: Ctx, publicUrl: string): Promise<void> {
  if ((await dueCompanies(ctx)).length === 0) return;
  const at = ctx.now();
  await record<null, never>(ctx, [], async (tx) => {
    await holdValues(tx);
    const due = await dueCompanies({ db: tx, now: () => at });
    await sql`update register.need set asked_for = ends_on
      where id = any(${due.flatMap((one) => one.needIds)}::uuid[])`.execute(tx);
    await sql`delete from register.need_link where expires_at <= ${at}`.execute(tx);
    for (const companies of Map.groupBy(due, (one) => one.territory.id).values())
      await mailCompanies(tx, companies, publicUrl, at);
    return ok(null);
  });
}

/** `companies` are of one territory. */
async function mailCompanies(
  tx: Tx,
  companies: readonly DueCompany[],
  publicUrl: string,
  at: Date,
): Promise<void> {
  const { territory } = found(companies[0]);
  const [reader, ids] = [{ db: tx, territory }, companies.map((one) => one.id)];
  const [stored, contacts] = [await readNeeds(reader, ids), await readContacts(reader, ids)];
  const byCompany = Map.groupBy(contacts, (one) => one.actorId);
  const refusing = await unsubscribedAmong(
    reader,
    contacts.flatMap((one) => one.email ?? []),
  );
  const sent = companies.flatMap((company) =>
    generalAddressees(byCompany.get(company.id) ?? [])
      .filter(({ email }) => !refusing.has(email))
      .map((contact) => ({ company, contact, link: newLink(needLinkKind, at) })),
  );
  await storeLinks(
    tx,
    sent.map(({ company, contact, link }) => ({
      link,
      contact_id: contact.id,
      email: contact.email,
      kinds: company.kinds,
    })),
  );
  await addMessages(
    tx,
    sent.map(({ company, contact, link }) => {
      const needs = (stored.get(company.id)?.needs ?? []).filter(({ kind }) => company.kinds.includes(kind));
      const path = scopedPath('territory', territory, `${needLinkPath}/${link.secret}`);
      return {
        ...endingMail(company.name, needs, publicUrl, path),
        recipient: contact.email,
        companyId: company.id,
        about: [aboutLink(link), ...company.needIds.map((id) => mailAbout(needEndingTopic, id))],
        from: { role: 'territory_lead', organisationId: territory.id },
        at,
      };
    }),
  );
}

function endingMail(name: string, needs: readonly Need[], publicUrl: string, path: string): TranslatedMail {
  return translatedMail((lang) => {
    const lines = needs.map((need) => `- ${needText(need, lang, needNames)}, ${untilText(need, lang)}`);
    return {
      subject: needLinkWords.subject[lang](name),
      body: needLinkWords.body[lang](name, lines.join('\n'), publicUrl + addressIn(lang, path)),
    };
  });
}

export type LinkAnswer = 'extend' | 'end';

/** The answers that would change this need. A second click then extends nothing, and a need ended by mistake can be extended again. */
export function possibleAnswers(need: Need, day: string): LinkAnswer[] {
  return [
    ...(need.endsOn <= noticeLimit(day) ? (['extend'] as const) : []),
    ...(hasLapsed(need, day) ? [] : (['end'] as const)),
  ];
}

export function answerByLink(
  ctx: Ctx,
  { token, contactId }: { readonly token: string; readonly contactId: string },
  kind: string,
  answer: LinkAnswer,
): Promise<Result<null, 'ALREADY_DONE'>> {
  const at = ctx.now();
  const day = civilDay(at);
  const signed: Ctx = { ...ctx, author: { kind: 'link', id: contactId, mandateId: null } };
  return runAction<null, 'ALREADY_DONE'>(signed, {
    allowed: everybody(),
    once: null,
    events: { event: 'needs.changed', subject: 'register/needs' },
    work: async (tx) => {
      await holdValues(tx);
      const { actorId, needs } = found(await findNeedLink({ ...ctx, db: tx }, token));
      const need = needs.find((one) => one.kind === kind);
      if (!need || !possibleAnswers(need, day).includes(answer)) return refuse('ALREADY_DONE');
      const endsOn = answer === 'extend' ? extendedEnd(need, day) : addDays(day, -1);
      const edit = { actorId, key: needKey(need.kind), value: needCell({ ...need, endsOn }) };
      await storeNeeds(tx, [edit], { mandateId: null, at });
      return ok(null);
    },
  });
}
