import { sql } from 'kysely';
import type { ActionContext } from '#kit/context/action-context.ts';
import { isCompanyRole } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { AskedParty, Filed } from './rules.ts';

/** Call it when a draft is saved or first filed. It does nothing unless its author is one of the applying company's people. */
export async function noteCompanyApplication(
  tx: Tx,
  { viewer }: ActionContext,
  { id, organisationId }: Filed,
): Promise<void> {
  const ownIds = viewer.mandates.filter((one) => isCompanyRole(one.role)).map((one) => one.organisationId);
  if (ownIds.length === 0 || organisationId === null) return;
  await sql`insert into intake.company_application (application_id, actor_id)
    select ${id}::uuid, actor_id from register.applicant_link
    where organisation_id = ${organisationId} and state = 'confirmed'
      and register.holder(actor_id) in (select register.holder(own) from unnest(${ownIds}::uuid[]) as own)
    on conflict (application_id) do update set actor_id = excluded.actor_id`.execute(tx);
}

/** False if this manager was already waiting. */
export async function addAsker(tx: Tx, id: string, party: AskedParty, mandateId: string): Promise<boolean> {
  const askers = sql.ref(`asked_of_${party}`);
  const { numAffectedRows } =
    await sql`update intake.company_application set ${askers} = ${askers} || ${mandateId}::uuid
    where application_id = ${id} and ${mandateId}::uuid <> all(${askers})`.execute(tx);
  return Boolean(numAffectedRows);
}

export async function removeAsker(
  tx: Tx,
  id: string,
  parties: readonly AskedParty[],
  personId: string,
): Promise<void> {
  for (const askers of parties.map((party) => sql.ref(`asked_of_${party}`)))
    await sql`update intake.company_application
      set ${askers} = array(select id from people.mandate where id = any(${askers}) and person_id <> ${personId})
      where application_id = ${id}`.execute(tx);
}
