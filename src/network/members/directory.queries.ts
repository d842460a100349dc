import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { findScope } from '#people/public.ts';
import { countedPerimeter } from '#register/public.ts';
import {
  type ListedEntry,
  type Organisation,
  organisationOf,
  type ReadDirectory,
} from '../model/directory.rules.ts';
import type { Member } from '../model/member.rules.ts';
import { declaredIn } from '../model/series.rules.ts';
import { countsOf } from '../model/totals.rules.ts';
import { archivedOrganisations } from '../summary/archived.queries.ts';
import { type OwnSite, ownSummary } from '../summary/queries.ts';

type Reader = Pick<Ctx, 'db'>;

const rowsPerStatement = 5000;

export const entryColumns = sql`slug, name, is_company as "isCompany", siren, commune, closed_in as "closedIn", jobs,
  job_brackets as "jobBrackets", details`;

export function declaredDirectory(member: Member | undefined): ReadDirectory | null {
  if (!member?.series) return null;
  const { id, readOn, totals, ...growth } = member.series;
  return {
    id,
    name: member.name,
    url: null,
    readOn,
    organisations: [],
    perimeter: [],
    archived: [],
    champions: null,
    declared: totals,
    growth,
  };
}

/** From the source that counts in that year. */
export async function memberDirectory(
  ctx: Reader,
  member: Member | undefined,
  year: number,
): Promise<ReadDirectory | null> {
  return member && declaredIn(member, year) ? declaredDirectory(member) : siteDirectory(ctx, member);
}

/** As it was last read. */
export async function siteDirectory(
  { db }: Reader,
  member: Member | undefined,
): Promise<ReadDirectory | null> {
  if (!member?.content || !member.readAt || member.kind === 'spreadsheet') return null;
  const organisations: Organisation[] = [];
  for (let isFull = true; isFull;) {
    const { rows } = await sql<ListedEntry>`select ${entryColumns} from network.company
      where member_id = ${member.id} and slug > ${organisations.at(-1)?.slug ?? ''}
      order by slug limit ${rowsPerStatement}`.execute(db);
    organisations.push(...rows.map(organisationOf));
    isFull = rows.length === rowsPerStatement;
  }
  return {
    id: member.remoteId ?? member.id,
    name: member.name,
    url: member.url,
    readOn: civilDay(member.readAt),
    organisations,
    perimeter: member.content.parts?.perimeter ?? [],
    archived: member.content.parts?.archived ?? [],
    champions: member.content.totals.find((one) => one.definition === 'latest_cohort') ?? null,
    declared: null,
    formerly: declaredDirectory(member) ?? undefined,
  };
}

/** The public directory of a territory of this site, as it is now. */
export async function liveDirectory(
  ctx: Ctx,
  site: OwnSite,
  id: string,
  { evenIfEmpty = false }: { readonly evenIfEmpty?: boolean } = {},
): Promise<ReadDirectory | null> {
  const territory = await findScope(ctx, 'territory', id);
  if (!territory) return null;
  const { entries, outline } = await ownSummary({ ...ctx, territory }, site);
  if (entries.length === 0 && !evenIfEmpty) return null;
  return {
    id,
    name: outline.territory.name,
    url: scopedPath('territory', territory, '/').replace(/\/$/, ''),
    readOn: civilDay(ctx.now()),
    organisations: entries.map(organisationOf),
    perimeter: (await countedPerimeter({ ...ctx, territory })).codes,
    archived: await archivedOrganisations({ ...ctx, territory }),
    declared: null,
    champions: countsOf({ outline, entries }).find((one) => one.definition === 'latest_cohort') ?? null,
  };
}
