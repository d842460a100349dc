import { type RawBuilder, sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { readFigureChoices } from '../figure-data/choices.queries.ts';
import { indicatorType, keptConfidential, kindOf } from '../figure-data/figures.queries.ts';
import {
  type CompanyChoices,
  hiderOfYear,
  isDeclared,
  type Side,
  type StoredFigure,
  type SubjectParts,
  subjectOf,
  type YearlyName,
} from './rules.ts';

/** A condition on `register.actor as a`: these profiles, and those merged into them. */
export function withMergedProfiles(actorIds: readonly string[]): RawBuilder<boolean> {
  return sql`(${among('a.id', actorIds)} or ${among('a.survivor_id', actorIds)})`;
}

/** By the id of the profile that stands for them. A company that has chosen nothing is absent. */
export async function readCompanyChoices(
  db: ReadDb,
  actorIds: readonly string[],
): Promise<Map<string, CompanyChoices>> {
  const ids = [...new Set(actorIds)];
  if (ids.length === 0) return new Map();
  const groups = await readFigureChoices(db, ids);
  const { rows } = await sql<{ actorId: string; id: string; side: Side; subject: string | null }>`
    select coalesce(a.survivor_id, a.id) as "actorId", h.id, h.side, h.subject
    from register.hidden_item as h join register.actor as a on a.id = h.actor_id
    where exists (select from register.hidden_item) and h.kind = 'figure' and h.exposed_by is null
      and ${withMergedProfiles(ids)}`.execute(db);
  const byActor = Map.groupBy(rows, (row) => row.actorId);
  const choices = new Map<string, CompanyChoices>();
  for (const id of new Set([...groups.keys(), ...byActor.keys()])) {
    const own = byActor.get(id) ?? [];
    choices.set(id, {
      groups: groups.get(id),
      subjects: new Set(own.flatMap((row) => row.subject ?? [])),
      ids: new Set(own.filter((row) => row.side === 'company').map((row) => row.id)),
    });
  }
  return choices;
}

/** The same for every company of the territory that has chosen something. */
export async function territoryChoices(ctx: Reader): Promise<Map<string, CompanyChoices>> {
  const { rows } = await sql<{
    id: string;
  }>`select coalesce(a.survivor_id, a.id) as id from register.actor as a
    where ${owned(ctx, 'a')} and a.id = any(array(
      select actor_id from register.hidden_item union select id from people.organisation where figure_choices is not null))`.execute(
    ctx.db,
  );
  return readCompanyChoices(
    ctx.db,
    rows.map((row) => row.id),
  );
}

/** Whether the indicator figure `f` is neither withdrawn nor corrected. */
export const figureStands: RawBuilder<boolean> = sql`(
  not exists (select from register.figure_withdrawal where figure_id = f.id)
  and not exists (select from register.actor_figure as c where c.replaces = f.id
    and not exists (select from register.figure_withdrawal where figure_id = c.id)))`;

type FigureRow = SubjectParts &
  Omit<StoredFigure, 'year' | 'subject' | 'hiddenBy' | 'declared'> & { readonly confidential: boolean };

/** The facts and figures of these actors, withdrawn ones included, in the order in which they were entered. */
export async function storedFigures(
  { db }: Pick<Reader, 'db'>,
  actorIds: readonly string[],
  year?: number,
): Promise<StoredFigure[]> {
  if (actorIds.length === 0) return [];
  const actors = withMergedProfiles(actorIds);
  const dates = `${year ?? ''}%`;
  const { rows } = await sql<FigureRow>`
    select f.id, coalesce(a.survivor_id, a.id) as "actorId", a.id as "profileId", f.type, null::uuid as "indicatorId", null as code,
      ${kindOf('f')} as kind, null as measure, f.date, f.cents, f.country, f.confidential,
      not exists (select from register.company_fact_withdrawal where fact_id = f.id) as stands,
      f.entered_at as "enteredAt", f.rank::int
    from register.actor as a join register.company_fact as f on f.actor_id = a.id where ${actors} and f.date like ${dates}
    union all
    select f.id, coalesce(a.survivor_id, a.id), a.id, ${indicatorType('a.territory_id')}, i.id, i.code,
      null, f.measure, f.period, null, null, ${keptConfidential}, ${figureStands}, f.entered_at, f.rank::int
    from register.actor as a join register.actor_figure as f on f.actor_id = a.id
    join register.indicator as i on i.id = f.indicator_id where ${actors} and f.period like ${dates}
    order by rank`.execute(db);
  const choices = await readCompanyChoices(
    db,
    rows.map((row) => row.actorId),
  );
  return rows.map((row) => {
    const { id, actorId, profileId, type, measure, stands, enteredAt } = row;
    const own = choices.get(actorId);
    const subject = subjectOf(row);
    const side = own?.ids.has(id) ? 'company' : 'team';
    return {
      id,
      actorId,
      profileId,
      type,
      measure,
      code: row.code,
      subject,
      stands,
      enteredAt,
      year: row.date.slice(0, 4),
      hiddenBy: row.confidential ? side : null,
      declared: isDeclared({ type, measure, subject, code: row.code }, own),
    };
  });
}

/** Who hides these actors' value for a year. An actor whose value is public, or who never had one, is absent. */
export async function readYearHiders(
  db: ReadDb,
  actorIds: readonly string[],
  name: YearlyName,
  year: number,
): Promise<Map<string, Side>> {
  const hiders = new Map<string, Side>();
  const figures = await storedFigures({ db }, actorIds, year);
  for (const [actorId, own] of Map.groupBy(figures, (one) => one.actorId)) {
    const side = hiderOfYear(own, name, year);
    if (side !== null) hiders.set(actorId, side);
  }
  return hiders;
}

/**
 * Whether the source `s` of the fact or figure `f` may be named in public. It may if it has an address or a licence, is a survey or the
 * team's own entry, or is already cited on the company's page.
 */
export const hasPublicSource: RawBuilder<boolean> = sql`(s.url is not null or s.licence is not null
  or s.title = 'Saisie de l’équipe' or s.title in (select title from register.campaign)
  or exists (select from register.field_value as v where v.actor_id = f.actor_id and v.source_id = s.id)
  or exists (select from register.company_fact as c
    where c.actor_id = f.actor_id and c.source_id = s.id and not c.confidential and c.replaces is null))`;
