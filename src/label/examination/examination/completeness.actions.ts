import { type Missing, missingRequests } from '#intake/public.ts';
import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import { assert, ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import { holdFile } from '../../candidature/candidatures/locks.queries.ts';
import { tellPeople, tellTeam } from '../../candidature/candidatures/notifications.queries.ts';
import { fileOnDesk } from '../../candidature/candidatures/progress.queries.ts';
import { resolveRequests, storeRequests } from '../../candidature/candidatures/request-storage.actions.ts';
import { takeStep } from '../../candidature/candidatures/steps.actions.ts';
import type { ActionInput } from '../../core/action-input.rules.ts';
import { instructionMail } from '../../core/mail.messages.ts';
import { instructionWords } from '../../core/office.messages.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import { nameContact } from './contact.actions.ts';
import { instructionKeep } from './permissions.ts';
import { officePeople } from './queries.ts';

export type AcceptCompletenessRefusal = 'NOT_NOW' | 'CONTACT_REQUIRED' | 'CONTACT_NOT_OF_OFFICE';

/** T5: the file is complete and the co-construction begins, with a contact named: without one it does not (LBL-08, F1.11). */
export async function acceptCompleteness(
  ctx: Ctx,
  viewer: Viewer,
  input: ActionInput & { contactId: string },
): Promise<Result<null, AcceptCompletenessRefusal | Repeated>> {
  const { id, slug } = found(await fileOnDesk(ctx, input.slug));
  const { contactId, linkTo } = input;
  const office = present(viewer.acting, 'the office acts under a mandate').organisationId;
  const at = ctx.now();
  const event = {
    event: 'completeness.accepted',
    subject: `label/candidature/${id}`,
    data: { contact: contactId },
  };
  return runAction<null, AcceptCompletenessRefusal>(ctx, {
    allowed: instructionKeep,
    once: input.once,
    events: event,
    work: async (tx) => {
      const file = await holdFile(ctx, tx, { id, slug });
      const people = await officePeople({ db: readOnly(tx), now: ctx.now }, office, id);
      const refusals: AcceptCompletenessRefusal[] = [];
      if (!eventsFor('programme_office', file.state).includes('completeness_accepted'))
        refusals.push('NOT_NOW');
      if (contactId === '') refusals.push('CONTACT_REQUIRED');
      else if (!people.some((one) => one.personId === contactId)) refusals.push('CONTACT_NOT_OF_OFFICE');
      if (refusals.length > 0) return refuse(...refusals);
      const basis = instructionWords.acceptedBasis;
      const step = await takeStep(tx, at, viewer, {
        candidatureId: id,
        event: 'completeness_accepted',
        basis,
      });
      assert(step.ok, 'a file held since it was decided is still being checked');
      await nameContact(tx, at, viewer, id, contactId);
      await resolveRequests(tx, at, viewer, id, { reason: 'missing', resolution: 'modification' });
      const team = linkTo(`/candidatures/${slug}/dossier`);
      await tellTeam(tx, at, file, instructionMail('accepted', file.title, team));
      const others = contactId === viewer.personId ? [] : [contactId];
      await tellPeople(tx, at, others, instructionMail('yours', file.title, linkTo(`/instruction/${slug}`)));
      return ok(null);
    },
  });
}

/** T6: the file is to be completed, with the list of what is missing, at least one thing (F1.12). */
export async function refuseCompleteness(
  ctx: Ctx,
  viewer: Viewer,
  input: ActionInput & Missing,
): Promise<Result<null, 'NOT_NOW' | Repeated>> {
  const { id, slug } = found(await fileOnDesk(ctx, input.slug));
  const at = ctx.now();
  const event = { event: 'completeness.refused', subject: `label/candidature/${id}` };
  return runAction<null, 'NOT_NOW'>(ctx, {
    allowed: instructionKeep,
    once: input.once,
    events: event,
    work: async (tx) => {
      const file = await holdFile(ctx, tx, { id, slug });
      if (!eventsFor('programme_office', file.state).includes('completeness_refused'))
        return refuse('NOT_NOW');
      const basis = instructionWords.refusedBasis;
      const step = await takeStep(tx, at, viewer, {
        candidatureId: id,
        event: 'completeness_refused',
        basis,
      });
      assert(step.ok, 'a file held since it was decided is still being checked');
      // What was missing before and is not listed again has arrived; what is listed again is asked anew.
      await resolveRequests(tx, at, viewer, id, { reason: 'missing', resolution: 'modification' });
      await storeRequests(tx, at, viewer, id, missingRequests(input));
      const link = input.linkTo(`/candidatures/${slug}/dossier/echanges`);
      await tellTeam(tx, at, file, instructionMail('refused', file.title, link));
      return ok(null);
    },
  });
}
