// A backup may list somebody under an address that they replaced afterwards. What they refused at the new one holds there too.
import { type RawBuilder, sql } from 'kysely';
import { erasedDigest, listedPeople } from '#kit/context/declared-addresses.ts';
import type { Obligation } from '#kit/context/obligations.ts';
import { hashedAddress } from './rules.ts';
import { storeMailRefusals, unsubscribeAddress } from './writes.ts';

interface FormerRefusal {
  readonly email: string;
  /** The territory of an objection. Null for an unsubscription. */
  readonly organisationId: string | null;
  readonly since: string | null;
}

const formerDigest = (email: string): RawBuilder<string> => erasedDigest(sql`'moved ' || ${sql.ref(email)}`);

/** A change that the backup already holds is left out: its former address may be somebody else's by then. */
export const refusalsAfterMoves: Obligation = {
  name: 'people.address_change',
  kind: 'refusals',
  // Release 0.9 kept no hash with a settled change. For most addresses, the mailbox is the address itself.
  rows: () => sql`with recursive settled as (
      select id, organisation_id, former_email, email, at,
        coalesce(mailbox_hash, encode(sha256(convert_to(email, 'UTF8')), 'hex')) as mailbox_hash
      from people.address_change where state in ('assumed', 'confirmed') and former_email is not null),
    refused as (
      select settled.id, settled.organisation_id, former_email, settled.at, refusal.objected_to, refusal.since
      from settled join (
        select mailbox_hash, null::uuid as objected_to, null::date as since from people.unsubscription
        union all select mailbox_hash, organisation_id, since from people.mail_refusal where status = 'objected') as refusal
        using (mailbox_hash)
      where objected_to is null or objected_to = organisation_id
      union select settled.id, settled.organisation_id, settled.former_email, settled.at, objected_to, since
      from refused join settled on settled.email = refused.former_email
        and settled.organisation_id = refused.organisation_id and settled.at <= refused.at)
    select id, ${formerDigest('former_email')} as digest, objected_to, since from refused`,
  async apply(tx, rows, ctx) {
    const { rows: refusals } = await sql<FormerRefusal>`
      select distinct email, objected_to as "organisationId", since::text
      from jsonb_to_recordset(${rows}) as recorded (id uuid, digest text, objected_to uuid, since date)
      join ${listedPeople(ctx)} on digest = ${formerDigest('email')} and "territoryId" = coalesce(objected_to, "territoryId")
      where recorded.id not in (select id from people.address_change)`.execute(tx);
    const at = ctx.now();
    for (const { email, organisationId, since } of refusals) {
      const objection = { ...hashedAddress(email), status: 'objected', since } as const;
      if (organisationId) await storeMailRefusals(tx, [objection], { organisationId, source: 'team', at });
      else await unsubscribeAddress(tx, email, at);
    }
    return refusals.length;
  },
};
