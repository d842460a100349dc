import { type RawBuilder, sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import type { Reader } from '../core/territory.queries.ts';
import { type FigureChoices, ownFigureGroups } from '../figures/data/choices.rules.ts';
import { indicatorType, keptConfidential, kindOf } from '../figures/data/figures.queries.ts';
import {
  aboutFact,
  aboutFigure,
  type Choices,
  type FactParts,
  type IndicatorParts,
  keeps,
  type StoredFigure,
} from './rules.ts';

/** A condition on `register.actor as a`: these profiles, and those merged into them. */
export function withMergedProfiles(actorIds: readonly string[]): RawBuilder<boolean> {
  return sql`(${among('a.id', actorIds)} or ${among('a.survivor_id', actorIds)})`;
}

/**
 * What the team and each company chose, by the id of the profile that stands for it. One without any choice is absent. The rows of an
 * import say for themselves which are confidential, so its own choices are left out while it is written.
 */
export async function readChoices(
  db: ReadDb,
  actorIds: readonly string[],
  importId: string | null = null,
): Promise<Map<string, Choices>> {
  if (actorIds.length === 0) return new Map();
  const { rows } = await sql<{ id: string; list: keyof Choices; subject: string }>`
    select coalesce(a.survivor_id, a.id) as id, case when c.confidential then c.side else 'published' end as list, c.subject
    from register.actor as a join register.figure_choice as c on c.actor_id = a.id
    where exists (select from register.figure_choice) and ${withMergedProfiles([...new Set(actorIds)])}
      and (c.import_id = ${importId}::uuid) is not true`.execute(db);
  const choices = new Map<string, Record<keyof Choices, Set<string>>>();
  for (const { id, list, subject } of rows) {
    const own = choices.get(id) ?? { team: new Set(), company: new Set(), published: new Set() };
    own[list].add(subject);
    choices.set(id, own);
  }
  return choices;
}

/** What a company chose for each group. Of merged companies that disagree, the one that hides a group wins. */
export async function readGroupChoices(db: ReadDb, actorId: string): Promise<FigureChoices> {
  const own = (await readChoices(db, [actorId])).get(actorId);
  const chosen = ownFigureGroups.filter((group) => own?.company.has(group) || own?.published.has(group));
  return Object.fromEntries(
    chosen.map((group) => [group, own?.company.has(group) ? 'confidential' : 'public']),
  );
}

/** Whether the indicator figure `f` is neither withdrawn nor corrected. */
export const figureStands: RawBuilder<boolean> = sql`(
  not exists (select from register.figure_withdrawal where figure_id = f.id)
  and not exists (select from register.actor_figure as c where c.replaces = f.id
    and not exists (select from register.figure_withdrawal where figure_id = c.id)))`;

type FigureRow = FactParts &
  Omit<StoredFigure, 'type' | 'group' | 'subject' | 'year' | 'hiddenBy' | 'declared'> & {
    readonly indicator: IndicatorParts | null;
    readonly confidential: boolean;
  };

/** The facts and figures of these actors, withdrawn ones included, in the order in which they were entered. */
export async function storedFigures(
  { db }: Pick<Reader, 'db'>,
  actorIds: readonly string[],
  year?: number,
): Promise<StoredFigure[]> {
  if (actorIds.length === 0) return [];
  const actors = withMergedProfiles([...new Set(actorIds)]);
  const dates = `${year ?? ''}%`;
  const { rows } = await sql<FigureRow>`
    select f.id, coalesce(a.survivor_id, a.id) as "actorId", a.id as "profileId", f.type, null::jsonb as indicator, null as code,
      ${kindOf('f')} as kind, f.date, f.cents, f.country, f.separate, f.confidential, case when f.type = 'headcount' then 'staff ' || f.number
        when f.type in ('turnover', 'net_turnover') or f.kind = 'year_total' then 'cents ' || coalesce(f.euro_cents, f.cents) end as amount,
      not exists (select from register.company_fact_withdrawal where fact_id = f.id) as stands,
      f.entered_at as "enteredAt", f.rank::int
    from register.actor as a join register.company_fact as f on f.actor_id = a.id where ${actors} and f.date like ${dates}
    union all
    select f.id, coalesce(a.survivor_id, a.id), a.id, ${indicatorType}, jsonb_build_object('id', i.id, 'topic', i.topic, 'measure', i.measure),
      i.code, null, f.period, null, null, false, ${keptConfidential},
      coalesce('cents ' || f.amount_cents, case when i.topic <> 'other' then 'staff ' || round(f.number) end),
      ${figureStands}, f.entered_at, f.rank::int
    from register.actor as a join register.actor_figure as f on f.actor_id = a.id
    join register.indicator as i on i.id = f.indicator_id where ${actors} and f.period like ${dates}
    order by rank`.execute(db);
  const choices = await readChoices(
    db,
    rows.map((row) => row.actorId),
  );
  return rows.map((row) => {
    const { id, actorId, profileId, type, code, amount, stands, enteredAt } = row;
    const own = choices.get(actorId);
    const year = row.date.slice(0, 4);
    const about = row.indicator ? aboutFigure(row.indicator, year) : aboutFact(row);
    const side = own?.company.has(id) ? 'company' : 'team';
    const state = {
      hiddenBy: row.confidential ? side : null,
      declared: keeps('company', about, own),
    } as const;
    return { id, actorId, profileId, type, code, year, amount, stands, enteredAt, ...about, ...state };
  });
}

/**
 * Whether the source `s` of the fact or figure `f` may be named in public. It may if it has an address or a licence, is a survey or the
 * team's own entry, or is already cited on the company's page.
 */
export const hasPublicSource: RawBuilder<boolean> = sql`(s.url is not null or s.licence is not null
  or s.title = 'Saisie de l’équipe' or s.is_survey
  or exists (select from register.field_value as v where v.actor_id = f.actor_id and v.source_id = s.id)
  or exists (select from register.company_fact as c
    where c.actor_id = f.actor_id and c.source_id = s.id and not c.confidential and c.replaces is null))`;
