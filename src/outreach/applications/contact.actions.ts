import { sql } from 'kysely';
import type { ContactAnswer } from '#intake/public.ts';
import { answerContact, enterApplicant } from '#intake/writes.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly } from '#kit/db/database.ts';
import { updateRow } from '#kit/fields/sql.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { entrustMandate } from '#people/writes.ts';
import { linkApplicant } from '#register/writes.ts';
import { findApplication, lockCall } from '../calls/queries.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { applicationEvent } from './actions.ts';

interface HeldRole {
  readonly personId: string;
  readonly startsOn: string;
  readonly endsOn: string | null;
  readonly grantedBy: string;
}

/** The account may also hold grants and their bank details, which this call's team must not open: the application gets its own. */
export function answerPlaceContact(
  context: ActionContext,
  answer: ContactAnswer,
): ReturnType<typeof answerContact> {
  const { id, organisationId: formerId } = answer.application;
  return answerContact(context, those(outreachPermissions, 'call.manage'), answer, async (tx, company) => {
    const [reader, at] = [{ db: readOnly(tx) }, context.ctx.now()];
    await lockCall(tx, found(await findApplication(reader, id)).callId);
    if ((await findApplication(reader, id))?.organisationId !== formerId) return null;
    const organisationId = await enterApplicant(tx, company.name, at);
    // Ended roles too: they keep a former member off its jury.
    const { rows } = await sql<HeldRole>`
      select person_id as "personId", starts_on as "startsOn", ends_on as "endsOn", granted_by as "grantedBy"
      from people.mandate where organisation_id = ${formerId} and role = 'beneficiary' order by id`.execute(
      tx,
    );
    for (const held of rows) await entrustMandate(tx, { ...held, organisationId, role: 'beneficiary' }, at);
    await updateRow(tx, 'outreach.application', id, { organisation_id: organisationId });
    const linked = await linkApplicant(tx, { organisationId, actorId: company.id }, 'confirmed', at);
    return { organisationId, events: [linked, applicationEvent({ id }, 'linked')] };
  });
}
