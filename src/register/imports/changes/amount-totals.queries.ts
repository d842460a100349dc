import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import type { ReadDb } from '#kit/db/database.ts';
import type { PreviewTotal } from '#kit/imports/preview-totals.tsx';
import type { Choices } from '#kit/imports/target.ts';

/** What each column of amounts of a previewed list adds to the team's totals: the values that will be shown, less those they replace. */
export async function amountTotals(
  db: ReadDb,
  importId: string,
  choices: Choices | null,
  lang: Lang,
): Promise<PreviewTotal[]> {
  if (!choices?.columns.some(({ field, currency }) => currency || field === 'version')) return [];
  // Of two rows about one actor, the first is shown.
  const { rows } = await sql<{ label: string; cents: string }>`
    select label, sum(cents)::text as cents from (
      select distinct on (1, 2)
        coalesce(remark -> 'edit' -> 'shown' -> ${lang}::text ->> 0, (select columns from register.import where id = ${importId}::uuid) -> (remark ->> 'column')::int ->> 'heading') as label,
        coalesce((select a.id::text from register.actor as a where a.id = actor_id), line::text),
        coalesce(remark #>> '{stored,cents}', remark #>> '{edit,value}', '0')::numeric
          - coalesce(remark #>> '{replaced,cents}', remark #>> '{edit,before}', '0')::numeric as cents
      from register.import_row, jsonb_array_elements(remarks) as remark
      where import_id = ${importId}::uuid and outcome in ('created', 'updated') and (
        (remark ->> 'code' = 'FIGURE_ADDED' and remark #>> '{stored,cents}' is not null)
        or remark #>> '{edit,key}' ~ '^(raised|turnover)_[0-9]{4}$')
      order by 1, 2, line
    ) as one where label is not null group by label order by label`.execute(db);
  const toDate = choices.columns.filter(({ isToDate }) => isToDate).map(({ heading }) => heading);
  return rows
    .filter(({ label }) => !toDate.includes(label))
    .map(({ label, cents }) => ({ label, cents: BigInt(cents) }));
}
