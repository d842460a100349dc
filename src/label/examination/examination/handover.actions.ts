import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { HandoverSource, MandateHeld } from '#people/public.ts';
import { holdFile } from '../../candidature/candidatures/locks.queries.ts';
import { teamCandidatures, teamMemberIds } from '../../candidature/candidatures/membership.queries.ts';
import { tellTeam } from '../../candidature/candidatures/notifications.queries.ts';
import { instructionMail } from '../../core/mail.messages.ts';
import { nameContact } from './contact.actions.ts';

interface FollowedFile {
  readonly id: string;
  readonly slug: string;
  readonly title: Said;
  readonly path: string;
  readonly isOwn: boolean;
}

/** Those of which this person is the contact; before a contact is named, those that owe them an answer. */
async function followedFiles(
  { ctx, viewer }: ActionContext,
  { personId }: MandateHeld,
): Promise<FollowedFile[]> {
  const { rows } = await sql<Pick<FollowedFile, 'id' | 'slug' | 'title'>>`
    select c.id, slug, jsonb_build_object('fr', title_fr, 'en', title_en) as title
    from label.candidature as c left join label.contact on candidature_id = c.id and ended_at is null
    where contact_id = ${personId} or contact_id is null and exists (
      select from label.request where candidature_id = c.id and person_id = ${personId} and state <> 'resolved')
    order by c.id`.execute(ctx.db);
  const own = new Set((await teamCandidatures(ctx, viewer)).map((one) => one.id));
  return rows.map((row) => ({ ...row, path: `/instruction/${row.slug}`, isOwn: own.has(row.id) }));
}

/** Requests, visits and audits follow their candidature's contact. Drafts and decisions belong to the whole office. */
export const labelHandover: HandoverSource = {
  role: 'programme_office',
  files: followedFiles,
  handOver: async (tx, hand, from, to) => {
    const { ctx, viewer } = hand;
    const moved: FollowedFile[] = [];
    for (const one of await followedFiles(hand, from)) {
      const file = await holdFile(ctx, tx, one);
      const isStillTheirs = (file.contactId ?? from.personId) === from.personId;
      if (one.isOwn || !isStillTheirs || (await teamMemberIds(ctx, one.id)).includes(to.personId)) continue;
      await nameContact(tx, ctx.now(), viewer, one.id, to.personId);
      const link = `${hand.publicUrl ?? ''}/candidatures/${one.slug}/dossier`;
      if (file.state !== 'abandoned' && file.state !== 'closed')
        await tellTeam(tx, ctx.now(), file, instructionMail('contact', file.title, link));
      moved.push(one);
    }
    return moved;
  },
};
