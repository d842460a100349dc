import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import type { FactSource } from '../core/actor.rules.ts';
import { cachedByActor, keptDuringEdits } from '../core/cache.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import type { FigureKind, Measure, Topic } from '../model/indicator.rules.ts';
import { asTotalled, type TypedIndicator, withBuiltIn } from './built-in.rules.ts';
import { indicatorTables } from './data/cache.queries.ts';
import { indicatorType } from './data/figures.queries.ts';
import { raisedToDateCode } from './data/figures.rules.ts';

export interface IndicatorRow {
  readonly id: string;
  readonly code: string;
  readonly name_fr: string;
  readonly name_en: string;
  readonly definition_fr: string;
  readonly definition_en: string;
  readonly counted_fr: string;
  readonly counted_en: string;
  readonly unit_fr: string;
  readonly unit_en: string;
  readonly measure: Measure;
  readonly topic: Topic;
  readonly kind: FigureKind;
  readonly beside: string | null;
  readonly type: TypedIndicator['type'];
  readonly source: Omit<FactSource, 'consulted'> & { readonly consulted_on: string };
}

/** What the territory counts, in the order in which it was defined; withdrawn ones are not. */
export async function readIndicators(db: ReadDb, territory?: Reader['territory']): Promise<TypedIndicator[]> {
  const { rows } = await sql<IndicatorRow>`
    select i.id, i.code, i.name_fr, i.name_en, i.definition_fr, i.definition_en, i.counted_fr, i.counted_en, i.unit_fr,
      i.unit_en, i.measure, i.topic, i.kind, i.beside, ${indicatorType} as type, to_jsonb(s) as source
    from register.indicator as i join register.source as s on s.id = i.source_id
    where ${owned({ territory }, 'i')}
      and not exists (select from register.indicator_withdrawal as w where w.indicator_id = i.id)
    order by i.rank`.execute(db);
  return rows.map(indicatorOf);
}

/** The same with the built-in ones, each described as its totals count it. A total raised to date is never added up. */
export const totalledIndicators = cachedByActor({
  reloadOn: indicatorTables,
  load: async (ctx: Reader): Promise<readonly TypedIndicator[]> =>
    withBuiltIn(await readIndicators(ctx.db, ctx.territory))
      .filter(({ code }) => code !== raisedToDateCode)
      .map(asTotalled),
  update: async (before) => before,
});

function indicatorOf(row: IndicatorRow): TypedIndicator {
  const { consulted_on: consulted, slug, title, publisher, url, published, licence } = row.source;
  return {
    id: row.id,
    code: row.code,
    name: { fr: row.name_fr, en: row.name_en },
    definition: { fr: row.definition_fr, en: row.definition_en },
    counted: { fr: row.counted_fr, en: row.counted_en },
    unit: { fr: row.unit_fr, en: row.unit_en },
    measure: row.measure,
    topic: row.topic,
    kind: row.kind,
    beside: row.beside,
    type: row.type,
    source: { slug, title, publisher, url, published, licence, consulted },
  };
}

/** The ids of the territory's indicators that have a standing figure, and so cannot be withdrawn. */
export const usedIndicators = keptDuringEdits(async (ctx): Promise<string[]> => {
  const { rows } = await sql<{ id: string }>`
    select id from register.indicator as i where ${owned(ctx)}
      and (select true from register.standing_figure where indicator_id = i.id limit 1) order by id`.execute(
    ctx.db,
  );
  return rows.map((row) => row.id);
});
