import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import { holdFile } from '../../candidature/candidatures/locks.queries.ts';
import { tellPeople, tellTeam } from '../../candidature/candidatures/notifications.queries.ts';
import { fileOnDesk } from '../../candidature/candidatures/progress.queries.ts';
import type { ActionInput } from '../../core/action-input.rules.ts';
import { instructionMail } from '../../core/mail.messages.ts';
import type { InstructionTables } from '../../model/examination.tables.ts';
import { instructionKeep } from './permissions.ts';
import { officePeople } from './queries.ts';

/** Names who follows a candidature from now on; the one before stays known. The caller holds the candidature. */
export async function nameContact(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  candidatureId: string,
  contactId: string,
): Promise<void> {
  const db = tx.withTables<InstructionTables>();
  await db
    .updateTable('label.contact')
    .set({ ended_at: at })
    .where('candidature_id', '=', candidatureId)
    .where('ended_at', 'is', null)
    .execute();
  await db
    .insertInto('label.contact')
    .values({
      id: newId(at),
      candidature_id: candidatureId,
      contact_id: contactId,
      at,
      ended_at: null,
      person_id: present(viewer.personId, 'a contact is named by somebody'),
      mandate_id: present(viewer.acting, 'a contact is named under a mandate').id,
    })
    .execute();
}

export type ChangeContactRefusal =
  /** The first contact is named when completeness is accepted. */
  'NO_CONTACT_YET' | 'CONTACT_REQUIRED' | 'CONTACT_NOT_OF_OFFICE' | 'SAME_CONTACT';

/** Entrusts a candidature to somebody else of the office; the team is told, and whoever receives it. */
export async function changeContact(
  ctx: Ctx,
  viewer: Viewer,
  input: ActionInput & { contactId: string },
): Promise<Result<null, ChangeContactRefusal | Repeated>> {
  const { id, slug } = found(await fileOnDesk(ctx, input.slug));
  const { contactId, linkTo } = input;
  const office = present(viewer.acting, 'the office acts under a mandate').organisationId;
  const at = ctx.now();
  const event = {
    event: 'contact.changed',
    subject: `label/candidature/${id}`,
    data: { contact: contactId },
  };
  return runAction<null, ChangeContactRefusal>(ctx, {
    allowed: instructionKeep,
    once: input.once,
    events: event,
    work: async (tx) => {
      const file = await holdFile(ctx, tx, { id, slug });
      const people = await officePeople({ db: readOnly(tx), now: ctx.now }, office, id);
      const refusals: ChangeContactRefusal[] = [];
      if (file.contactId === null) refusals.push('NO_CONTACT_YET');
      if (contactId === '') refusals.push('CONTACT_REQUIRED');
      else if (!people.some((one) => one.personId === contactId)) refusals.push('CONTACT_NOT_OF_OFFICE');
      else if (file.contactId === contactId) refusals.push('SAME_CONTACT');
      if (refusals.length > 0) return refuse(...refusals);
      await nameContact(tx, at, viewer, id, contactId);
      const team = linkTo(`/candidatures/${slug}/dossier`);
      await tellTeam(tx, at, file, instructionMail('contact', file.title, team));
      const others = contactId === viewer.personId ? [] : [contactId];
      await tellPeople(tx, at, others, instructionMail('yours', file.title, linkTo(`/instruction/${slug}`)));
      return ok(null);
    },
  });
}
