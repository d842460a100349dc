import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { Invited, PastedAddresses } from '#jury/public.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import { readOnly } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import { hidden } from '#kit/http/route-line.ts';
import { holdersOf } from '#people/public.ts';
import { addMessages, enterPerson, openMandate } from '#people/writes.ts';
import { holdSession } from '../../candidature/candidatures/locks.queries.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { refreshConflicts } from './conflict-refresh.actions.ts';
import { withdrawnEvents } from './end-assignments.actions.ts';
import { invitationKey } from './experts.actions.ts';
import { expertInvitedTopic } from './mail-topic.queries.ts';
import { juryMessage } from './messages.ts';
import { findSession, toldSession } from './sessions.queries.ts';

/** Invites pasted addresses to a session. One that is not an expert's gets an account and a mandate with the programme office. */
export function invitePasted(
  { ctx, viewer, today, publicUrl }: ActionContext,
  slug: string,
  { values: pasted, key }: Submitted<PastedAddresses>,
): Promise<Result<Invited, Objection>> {
  const at = ctx.now();
  const office = present(viewer.acting, 'the office acts under a mandate');
  const events: { event: string; subject: string }[] = [];
  return runAction<Invited, Objection>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: key,
    events: () => events,
    work: async (tx) => {
      await holdSession(tx, slug);
      const held = { db: readOnly(tx), now: ctx.now };
      const session = present(await findSession(held, slug), 'a held session exists');
      const experts = new Set((await holdersOf(held, 'expert')).map((one) => one.id));
      const recipients: { recipient: string; id: string }[] = [];
      const duplicateIds: string[] = [];
      events.push({ event: 'session.experts_invited', subject: `label/session/${session.id}` });
      for (const { email, name } of pasted.people) {
        const personId = await enterPerson(
          tx,
          { email, name: name ?? email.replace(/@.*/, ''), standing: 'user' },
          at,
        );
        const mandate = {
          personId,
          organisationId: office.organisationId,
          startsOn: today,
          grantedBy: office.id,
        };
        if (!experts.has(personId)) await openMandate(tx, { ...mandate, role: 'expert' }, at);
        const id = newId(at);
        const { rows } =
          await sql`insert into label.jury_invitation (id, session_id, expert_id, at, person_id, mandate_id)
          values (${id}, ${session.id}, ${personId}, ${at}, ${viewer.personId}, ${office.id})
          on conflict do nothing returning id`.execute(tx);
        if (rows.length > 0) recipients.push({ recipient: email, id });
        if (rows.length === 0 || pasted.duplicates.includes(email)) duplicateIds.push(personId);
      }
      events.push(...withdrawnEvents((await refreshConflicts(tx, at)).withdrawn));
      const message = juryMessage('invite', toldSession(session), publicUrl ?? '');
      await addMessages(
        tx,
        recipients.map(({ recipient, id }) => ({
          recipient,
          ...message,
          about: mailAbout(expertInvitedTopic, id),
          announces: [invitationKey({ id })],
          at,
        })),
      );
      return ok({ count: recipients.length, duplicateIds });
    },
  });
}
