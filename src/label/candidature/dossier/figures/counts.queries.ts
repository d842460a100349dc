// What a territory's directory counts for one candidature, in that candidature's places.
import { sql } from 'kysely';
import type { CitedFigure } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Scope, scopedPath } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { prepared } from '#kit/db/connection.ts';
import { findScope } from '#people/public.ts';
import {
  countedCompaniesPath,
  countStartups,
  directorySize,
  findTerritory,
  inPlaces,
  isPartialTotal,
  measureTerritory,
  observatoryPath,
  readObservatory,
} from '#register/public.ts';
import { findAim } from '../../candidatures/queries.ts';
import type { CountKind, RegisterCount } from './counts.rules.ts';

type Reading = Pick<Ctx, 'db' | 'now'>;
export type InDirectory = { readonly territory: Scope; readonly places?: readonly string[] | undefined };

/** Reads the directory of the candidature's territory, in the places that it names. Null if its applicant has no directory. */
export async function directoryReader<Context extends Reading>(
  ctx: Context,
  candidatureId: string,
): Promise<(Context & InDirectory) | null> {
  const { rows } = await sql<{ organisationId: string; codes: string[] }>`${prepared}
    select organisation_id as "organisationId",
      array(select code::text from label.standing_territory where candidature_id = candidature.id order by code) as codes
    from label.candidature where id = ${candidatureId}`.execute(ctx.db);
  const [row] = rows;
  const territory = row && (await findScope(ctx, 'territory', row.organisationId));
  if (!row || !territory) return null;
  return inPlaces(
    { ...ctx, territory },
    row.codes.flatMap((code) => findTerritory(code)?.code ?? []),
  );
}

/** Null where nobody is counted: no zero stands for what is not known. */
export async function registerCount(
  reader: Reading,
  candidatureId: string,
  counted: CountKind | null,
): Promise<RegisterCount | null> {
  const ctx = counted && (await directoryReader(reader, candidatureId));
  if (!counted || !ctx) return null;
  const at = (path: string): string => scopedPath('territory', ctx.territory, path);
  if (counted === 'actors') {
    const value = await directorySize(ctx);
    return value === 0 ? null : { counted, value, precision: 'exact', territories: [], path: at('/acteurs') };
  }
  // Without communes the whole register would be counted, which says nothing of a city abroad.
  if ((await findAim(ctx, candidatureId)).country !== null) return null;
  const day = civilDay(ctx.now());
  const { companies, jobs, perimeter, largeWithoutJobs } = await measureTerritory(ctx, day);
  const all = companies.length;
  if (all === 0) return null;
  const territories = perimeter.codes.flatMap((code) => findTerritory(code) ?? []);
  const query = [counted === 'startups' && 'kind=startup', ctx.places && `lieux=${ctx.places.join(',')}`]
    .filter(Boolean)
    .join('&');
  const shared = { territories, path: at(countedCompaniesPath + (query && `?${query}`)) };
  if (counted === 'jobs') {
    const { minimum, years, known } = jobs;
    if (minimum === null || years === null) return null;
    const precision = isPartialTotal(jobs, all) ? 'more_than' : 'exact';
    return { ...shared, counted, value: minimum, year: years.last, known, all, largeWithoutJobs, precision };
  }
  if (counted === 'research') {
    const value = (await readObservatory(ctx, day)).origins.recherche.size;
    const path = at(`${observatoryPath}/recherche${query && `?${query}`}`);
    return value === 0
      ? null
      : { counted, value, precision: value < all ? 'more_than' : 'exact', territories, path };
  }
  const value = counted === 'startups' ? await countStartups(ctx, day) : all;
  return value === 0 ? null : { ...shared, counted, value, precision: 'exact' };
}

/** The figures that the draft presents and keeps for itself: those that were counted, or typed for it. */
export async function presentedOwnFigures(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<CitedFigure[]> {
  const { rows } = await sql<{ content: CitedFigure }>`
    select content from label.figure_choice as choice join label.counted_figure as counted on counted.id = choice.figure_id
    where choice.candidature_id = ${candidatureId} order by counted.at desc, counted.id`.execute(ctx.db);
  return rows.map((row) => row.content);
}
