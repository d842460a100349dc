import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import { pendingAmendment } from '../model/amendment.rules.ts';
import type { Application } from '../model/application.rules.ts';
import {
  type LetterParties,
  type Party,
  type Side,
  unknownParties,
  unknownParty,
} from '../model/parties.rules.ts';
import { type Agreement, incompleteSides, partyKey } from './parties.rules.ts';

type Db = Pick<Ctx, 'db'>;

interface KnownRow extends Readonly<Record<Side, Party | null>> {
  readonly id: string;
  readonly declaredAidNumber: string | null;
}

/** Adds the latest details of each party, and the number under which the aid was declared. One statement; checks no right. */
export async function withKnownDetails<T extends Application>(
  { db }: Db,
  applications: readonly T[],
): Promise<T[]> {
  if (applications.length === 0) return [];
  const asked = applications.map((one) => ({
    id: one.id,
    funder: partyKey(one, 'funder'),
    beneficiary: partyKey(one, 'beneficiary'),
  }));
  const { rows } = await sql<KnownRow>`
    select asked.id,
      (select content #> '{parties,funder}' from funding.document
        where content #>> '{parties,funder,key}' = asked.funder order by seq desc limit 1) as funder,
      (select content #> '{parties,beneficiary}' from funding.document
        where content #>> '{parties,beneficiary,key}' = asked.beneficiary order by seq desc limit 1) as beneficiary,
      (select aid_number from funding.de_minimis_declaration where application_id = asked.id) as "declaredAidNumber"
    from jsonb_to_recordset(${rowsAsJson(asked)}::jsonb) as asked (id uuid, funder text, beneficiary text)`.execute(
    db,
  );
  const byId = new Map(rows.map((row) => [row.id, row]));
  return applications.map((one) => {
    const row = byId.get(one.id);
    const party = (side: Side): Party => {
      const drafted = pendingAmendment(one)?.parties?.[side];
      return drafted?.key === partyKey(one, side) ? drafted : (row?.[side] ?? unknownParty);
    };
    const parties = { funder: party('funder'), beneficiary: party('beneficiary') };
    return { ...one, known: { parties, declaredAidNumber: row?.declaredAidNumber ?? null } };
  });
}

export async function withOwnDetails<T extends Application>(ctx: Db, application: T): Promise<T> {
  return (await withKnownDetails(ctx, [application]))[0] ?? application;
}

export async function lastAgreement({ db }: Db, applicationId: string): Promise<Agreement | null> {
  const { rows } = await sql<Agreement>`
    select id, content, exists (select from funding.document as later
      where later.application_id = document.application_id and later.kind = 'amendment' and later.seq > document.seq) as "isAmended"
    from funding.document where application_id = ${applicationId} and kind = 'agreement' order by seq desc limit 1`.execute(
    db,
  );
  return rows[0] ?? null;
}

/** The parties whose address or representative the agreement lacks. None if it was amended, or is older than those details. */
export async function missingSides(ctx: Db, applicationId: string): Promise<Side[]> {
  const agreement = await lastAgreement(ctx, applicationId);
  return agreement?.content.parties && !agreement.isAmended ? incompleteSides(agreement.content) : [];
}

/** For a letter that follows the agreement: the latest details of each party, and the agreement's signatory. */
export async function letterParties(ctx: Db, application: Application): Promise<LetterParties> {
  const { known } = await withOwnDetails(ctx, application);
  const agreement = await lastAgreement(ctx, application.id);
  const signatory = agreement?.isAmended ? null : (agreement?.content.parties?.signatory ?? null);
  return { ...(known?.parties ?? unknownParties), signatory };
}

/** Of these awards, those whose last agreement lacks the funder's address or representative and was not amended. */
export async function lackingFunder({ db }: Db, ids: readonly string[]): Promise<Set<string>> {
  const { rows } = await sql<{ id: string }>`
    select asked as id from unnest(${ids}::uuid[]) as asked, lateral (
      select kind, content -> 'parties' as parties from funding.document
      where application_id = asked and kind in ('agreement', 'amendment') order by seq desc limit 1) as latest
    where kind = 'agreement' and parties is not null and (parties #>> '{funder,address}' is null
      or coalesce(parties #>> '{funder,representative}', parties ->> 'signatory') is null)`.execute(db);
  return new Set(rows.map((row) => row.id));
}
