import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { activeMembers } from '../members/queries.ts';
import { yearWords } from '../members/years.messages.ts';
import { finalYears } from '../members/years.queries.ts';
import { figuresUpTo, yearsPath } from '../members/years.rules.ts';
import { spreadsheetWords } from './messages.ts';
import type { Declared } from './plan.rules.ts';

/** Names the final years whose results will not follow this import. */
export async function finalYearsWarning(
  { ctx, lang, href }: Visit,
  items: readonly Declared[],
): Promise<VNode | null> {
  const stored = new Map(
    (await activeMembers(ctx)).flatMap((one) => one.sheets ?? []).map((one) => [one.id, one.content?.totals]),
  );
  const years = (await finalYears(ctx))
    .map(({ year }) => year)
    .filter((year) =>
      items.some(
        ({ id, totals }) => figuresUpTo(totals, year) !== figuresUpTo(stored.get(id ?? '') ?? [], year),
      ),
    );
  if (years.length === 0) return null;
  return (
    <Notice kind="warning">
      <p>
        {spreadsheetWords.finalYears[lang](years.join(', '))}{' '}
        <a href={href(yearsPath)}>{yearWords.title[lang]}</a>
      </p>
    </Notice>
  );
}
