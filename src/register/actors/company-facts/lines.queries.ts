// Facts and figures as lines of text, for the pages that list what is or is not published.
import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { namesPublicActor } from '../core/visibility.queries.ts';
import type { FactContent } from '../figures/data/fact.rules.ts';
import { kindOf } from '../figures/data/figures.queries.ts';
import { type ContentColumns, contentOf, figureSaid } from '../model/figure.rules.ts';
import type { Indicator } from '../model/indicator.rules.ts';
import { hasPublicSource, withMergedProfiles } from '../publishing/queries.ts';
import { factText } from './display.rules.ts';

export interface FigureLine {
  readonly id: string;
  readonly company: string;
  readonly text: string;
  readonly note: string | null;
  readonly source: string;
  readonly hasPublicSource: boolean;
}

type Shared = Omit<FigureLine, 'text'>;
type FigureRow = Shared & ContentColumns & Pick<Indicator, 'name' | 'unit'> & { readonly period: string };

const shared = sql`f.id, a.name as company, f.note, concat_ws(', ', s.title, s.publisher, s.url) as source,
  ${hasPublicSource} as "hasPublicSource"`;
const joins = sql`join register.source as s on s.id = f.source_id join register.actor as a on a.id = register.survivor(f.actor_id)`;

/** By company, then by text. A team-only investor is not named. */
export async function readFigureLines(db: ReadDb, ids: readonly string[], lang: Lang): Promise<FigureLine[]> {
  if (ids.length === 0) return [];
  const facts = await sql<Shared & FactContent>`
    select ${shared}, f.type, f.date, f.until, ${kindOf('f')} as kind, f.cents, f.currency, f.euro_cents as "euroCents", f.number,
      f.country, f.city, f.separate, f.confidential,
      (select coalesce(jsonb_agg(jsonb_build_object('name', p.name, 'slug', null) order by p.position), '[]')
        from register.company_fact_party as p
        where p.fact_id = f.id and (p.actor_id is null or ${namesPublicActor('p.actor_id')})) as parties
    from register.company_fact as f ${joins} where ${among('f.id', ids)}`.execute(db);
  const figures = await sql<FigureRow>`
    select ${shared}, f.period, f.number::text, f.amount_cents, f.words, f.unknown_reason,
      jsonb_build_object('fr', i.name_fr, 'en', i.name_en) as name, jsonb_build_object('fr', i.unit_fr, 'en', i.unit_en) as unit
    from register.actor_figure as f ${joins} join register.indicator as i on i.id = f.indicator_id
    where ${among('f.id', ids)}`.execute(db);
  const lines = [
    ...facts.rows.map((row) => ({ ...row, text: factText(row, lang) })),
    ...figures.rows.map((row) => ({
      ...row,
      text: [row.name[lang], row.period, figureSaid(contentOf(row), row, lang)].join(', '),
    })),
  ];
  return lines.sort((a, b) => a.company.localeCompare(b.company) || a.text.localeCompare(b.text));
}

/** The confidential facts of this actor that were published without their remark or their source. */
export async function factsWithPrivateDetails(db: ReadDb, actorId: string): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`select f.id from register.actor as a
    join register.company_fact as f on f.actor_id = a.id join register.company_fact as copy on copy.replaces = f.id
    where ${withMergedProfiles([actorId])} and f.confidential and not copy.confidential
      and (f.note is not null and copy.note is null or f.source_id <> copy.source_id)`.execute(db);
  return rows.map((row) => row.id);
}
