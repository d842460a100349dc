import type { VNode } from 'preact';
import { MethodLink } from '#evidence/parts.tsx';
import { type Award, measures, measuresOf, sumAwards } from '#funding/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import type { Visit } from '#kit/http/visit.ts';
import { words } from '../core/messages.ts';
import { resultSaid, totalsOfAll } from '../core/outcome.rules.ts';
import { overviewWords } from './messages.ts';

/** What was paid in one set of books, and each result that at least one award has reported. */
export function Totals({
  visit,
  awards,
}: {
  readonly visit: Visit;
  readonly awards: readonly Award[];
}): VNode {
  const { lang } = visit;
  const w = inLang(overviewWords, lang);
  const { paid, committed } = totalsOfAll(awards);
  const reported = sumAwards(awards).results;
  const results = measuresOf.event_abroad.flatMap((name) =>
    reported[name] ? { name, ...reported[name] } : [],
  );
  const tiles = [
    {
      label: words.paid[lang],
      value: formatAmount(paid, lang),
      note: w.committed(formatAmount(committed, lang)),
    },
    ...results.map(({ name, value, known, of }) => ({
      label: measures[name].name[lang],
      value: resultSaid(name, value, lang),
      note: w.coverage(known, of),
    })),
  ];
  return (
    <>
      <ul class="figures" data-kind="amounts">
        {tiles.map(({ label, value, note }) => (
          <li key={label} class="figure">
            <p class="figure-label">{label}</p>
            <p class="figure-number">{value}</p>
            <p class="figure-perimeter">{note}</p>
          </li>
        ))}
      </ul>
      <p>
        <a href="#spending">{w.method}</a>
      </p>
      <MethodLink visit={visit} section="missions" />
    </>
  );
}
