// Reminders are not journalled: the journal is public, and a draft is private.

import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { addressIn } from '#kit/base/i18n.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { worded } from '#kit/http/objection.ts';
import { addressesOfHolders } from '#people/public.ts';
import { addMessages } from '#people/writes.ts';
import { closingText } from '../closing/rules.ts';
import { callMailSubject } from '../core/subjects.rules.ts';
import { draftReminder } from './messages.ts';
import { type ClosingDraft, draftKey } from './rules.ts';

type Reminded = Parameters<typeof draftKey>[0];

const remindedColumns = sql`call, organisation_id as "organisationId", jsonb_build_object('closesOn', closes_on) as closing`;

/** Mails each organisation once for each last day of a call, whatever the number of processes and restarts. */
export async function remindOfDrafts(
  ctx: Ctx,
  publicUrl: string,
  drafts: readonly ClosingDraft[],
): Promise<void> {
  if (drafts.length === 0) return;
  const calls = [...new Set(drafts.map((one) => one.call))];
  const { rows } = await sql<Reminded>`select ${remindedColumns}
    from intake.draft_reminder where call = any(${calls}::text[])`.execute(ctx.db);
  const reminded = new Set(rows.map(draftKey));
  const unsent = new Map(
    drafts.filter((one) => !reminded.has(draftKey(one))).map((one) => [draftKey(one), one]),
  );
  if (unsent.size === 0) return;
  await record<null, never>(ctx, [], async (tx) => {
    await mailReminders(tx, ctx.now(), publicUrl, await claim(tx, [...unsent.values()]));
    return ok(null);
  });
}

/** Answers the drafts that no other process has reminded meanwhile. */
async function claim(tx: Tx, drafts: readonly ClosingDraft[]): Promise<ClosingDraft[]> {
  const [calls, ids] = [drafts.map((one) => one.call), drafts.map((one) => one.organisationId)];
  const days = drafts.map((one) => one.closing.closesOn);
  const { rows } = await sql<Reminded>`
    insert into intake.draft_reminder (call, organisation_id, closes_on)
    select * from unnest(${calls}::text[], ${ids}::uuid[], ${days}::date[]) order by 1, 2, 3
    on conflict do nothing returning ${remindedColumns}`.execute(tx);
  const claimed = new Set(rows.map(draftKey));
  return drafts.filter((one) => claimed.has(draftKey(one)));
}

async function mailReminders(
  tx: Tx,
  at: Date,
  publicUrl: string,
  drafts: readonly ClosingDraft[],
): Promise<void> {
  if (drafts.length === 0) return;
  const holders = await addressesOfHolders(
    { db: readOnly(tx), now: () => at },
    drafts.map((one) => one.organisationId),
    [...new Set(drafts.flatMap((one) => one.roles))],
  );
  const byOrganisation = Map.groupBy(holders, (one) => one.organisationId);
  const messages = drafts.flatMap((draft) => {
    const { title, closing, organisationId, roles, path, office, replyTo } = draft;
    const mail = translatedMail((lang) => ({
      subject: callMailSubject('draftReminder', title)[lang],
      body: `${worded(draftReminder, { text: draft.closingText?.[lang] ?? closingText(closing, lang) }, lang)}\n${publicUrl}${addressIn(lang, path)}`,
    }));
    const team = (byOrganisation.get(organisationId) ?? []).filter((one) => roles.includes(one.role));
    const recipients = [...new Set(team.map((one) => one.email))];
    return recipients.map((recipient) => ({
      recipient,
      ...mail,
      from: office,
      about: mailAbout(draft.topic, draftKey(draft)),
      ...(replyTo && { replyTo }),
      at,
    }));
  });
  await addMessages(tx, messages);
}
