import { sql } from 'kysely';
import { sha256 } from '#kit/base/ids.ts';
import { plainWords } from '#kit/base/text.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import {
  type Champion,
  type Content,
  type Issuer,
  type Member,
  nameKey,
  yearOf,
} from '../model/member.rules.ts';
import type { Directory } from '../model/summary.rules.ts';
import { territoryTotalsOf } from '../model/territory-totals.rules.ts';
import { jobsAtLeastOf, totalsOf } from '../model/totals.rules.ts';

export const memberConstraints = {
  member_url: 'ALREADY_MEMBER',
  member_remote: 'ALREADY_MEMBER',
  member_name: 'NAME_TAKEN',
  member_applicant: 'ALREADY_MEMBER',
  member_label: 'LABEL_TAKEN',
} as const;

export const memberSubject = (id: string): string => `network/member/${id}`;
/** Written whenever a member's directory may have changed. */
export const directorySubject = (id: string): string => `network/directory/${id}`;

type NewMember = Pick<
  Member,
  'id' | 'kind' | 'state' | 'name' | 'url' | 'territoryId' | 'labelSlug' | 'needsLabel'
> & { readonly sharesName?: boolean | undefined };

export async function insertMember(tx: Tx, one: NewMember, at: Date): Promise<void> {
  await sql`insert into network.member (id, kind, state, name, name_key, url, territory_id, label_slug, added_at, needs_label)
    values (${one.id}, ${one.kind}, ${one.state}, ${one.name}, ${one.sharesName ? one.id : nameKey(one.name)}, ${one.url}, ${one.territoryId},
      ${one.labelSlug}, ${at}, ${one.needsLabel ?? null})`.execute(tx);
}

/** Lets a territory's site have the name of these spreadsheets. */
export async function freeNames(tx: Tx, sheets: readonly Pick<Member, 'id'>[]): Promise<void> {
  if (sheets.length === 0) return;
  await sql`update network.member set name_key = id::text where id = any(${sheets.map((one) => one.id)}::uuid[])`.execute(
    tx,
  );
}

export interface StoredReading extends Directory, Pick<Content, 'parts'> {
  readonly publicKey: string | null;
  readonly issuer: Issuer | null;
  readonly version: string | null;
  readonly champions: {
    readonly bySlug: ReadonlyMap<string, Champion>;
    readonly logos: ReadonlyMap<string, Buffer>;
  };
}

const rowsPerStatement = 2000;

async function storeCompanies(tx: Tx, id: string, { entries, champions }: StoredReading): Promise<void> {
  const stored = await sql<{ slug: string; hash: string }>`
    select slug, hash from network.company where member_id = ${id}`.execute(tx);
  const outdated = new Map(stored.rows.map((row) => [row.slug, row.hash]));
  const added = entries.flatMap((entry) => {
    const row = { ...entry, champion: champions.bySlug.get(entry.slug) ?? null };
    const hash = sha256(JSON.stringify(row)).slice(0, 24);
    if (outdated.get(row.slug) !== hash)
      return { ...row, hash, searched: plainWords([row.name, row.commune, row.siren].join(' ')) };
    outdated.delete(row.slug);
    return [];
  });
  await sql`delete from network.company where member_id = ${id} and slug = any(${[...outdated.keys()]}::text[])`.execute(
    tx,
  );
  for (let from = 0; from < added.length; from += rowsPerStatement)
    await sql`insert into network.company
        (member_id, slug, name, is_company, siren, commune, sectors, closed_in, jobs, raised, champion, searched, hash, job_brackets, summary, details)
      select ${id}::uuid, one.* from jsonb_to_recordset(${JSON.stringify(added.slice(from, from + rowsPerStatement))}::jsonb)
        as one (slug text, name text, "isCompany" boolean, siren text, commune text, sectors jsonb, "closedIn" integer,
          jobs jsonb, raised jsonb, champion jsonb, searched text, hash text, "jobBrackets" jsonb, summary jsonb, details jsonb)`.execute(
      tx,
    );
}

async function storeLogos(tx: Tx, id: string, { bySlug, logos }: StoredReading['champions']): Promise<void> {
  const shown = [...bySlug.values()].flatMap((one) => one.logo?.hash ?? []);
  await sql`delete from network.logo where member_id = ${id} and hash <> all(${shown}::text[])`.execute(tx);
  for (const [hash, png] of logos)
    await sql`insert into network.logo (hash, member_id, png) values (${hash}, ${id}, decode(${png.toString('base64')}, 'base64'))
      on conflict do nothing`.execute(tx);
}

/** Replaces all that the last reading gave: an organisation that is no longer published is gone. */
export async function storeReading(tx: Tx, id: string, reading: StoredReading, at: Date): Promise<void> {
  const { territory, cohorts, calls } = reading.outline;
  const content: Content = {
    departments: territory.departments,
    abroad: territory.abroad,
    totals: totalsOf(reading, yearOf(civilDay(at))),
    jobsAtLeast: jobsAtLeastOf(reading, yearOf(civilDay(at))),
    territoryTotals: territoryTotalsOf(reading, reading.parts?.perimeter, civilDay(at)),
    withoutSiren: reading.entries.filter((one) => one.isCompany && one.siren === null).length,
    cohort: cohorts[0] ?? null,
    calls,
    issuer: reading.issuer,
    parts: reading.parts ?? {},
  };
  await sql`update network.member set remote_id = ${territory.id}, public_key = ${reading.publicKey},
      content = ${JSON.stringify(content)}::jsonb, read_at = ${at}, tried_at = ${at}, version = ${reading.version},
      failure = null, offered_key = null
    where id = ${id}`.execute(tx);
  await sql`update network.member set name = ${territory.name}, name_key = ${nameKey(territory.name)}
    where id = ${id} and name <> ${territory.name}`.execute(tx);
  await storeCompanies(tx, id, reading);
  await storeLogos(tx, id, reading.champions);
}
