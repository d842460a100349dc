import { sql } from 'kysely';
import { type ClosingDraft, closesSoon, draftKey } from '#intake/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { MailTopic } from '#kit/context/mail-topic.ts';
import { draftDeadline } from '../candidatures/deadline.queries.ts';
import { candidatureOf, selectCandidatures } from '../candidatures/queries.ts';

/** The dossiers that are due soon and not filed. Checks no right. */
export async function closingLabelDrafts(ctx: Pick<Ctx, 'db' | 'now'>): Promise<ClosingDraft[]> {
  const rows = await selectCandidatures(ctx)
    .where('candidature.state', '=', 'draft')
    .where(sql<boolean>`candidature.gets_reminder
      and (edition.closes is not null or exists (select from label.renewal where candidature_id = candidature.id))
      and not exists (select from label.external_call where candidature_id = candidature.id and filed_on is not null)`)
    .execute();
  const drafts: ClosingDraft[] = [];
  for (const candidature of rows.map(candidatureOf)) {
    const { id, slug, call, organisationId, isExternal } = candidature;
    const deadline = await draftDeadline(ctx, candidature);
    if (!deadline || !closesSoon(deadline, ctx.now())) continue;
    drafts.push({
      call: `label/draft/${id}`,
      topic: labelDraftTopic,
      title: call.name,
      closing: deadline,
      closingText: deadline.text,
      organisationId,
      roles: ['territory_lead', 'territory_editor'],
      path: `/candidatures/${slug}/dossier`,
      // The office must not learn of an application to an external call.
      office: isExternal
        ? { role: 'territory_lead', organisationId }
        : { role: 'programme_office', organisationId: undefined },
    });
  }
  return drafts;
}

/** It is still a draft, due on the day that the reminder gives. */
export const labelDraftTopic: MailTopic = {
  name: 'label.draft',
  holds: async (ctx, { id }) => (await closingLabelDrafts(ctx)).some((one) => draftKey(one) === id),
};
