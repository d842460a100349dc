import type { VNode } from 'preact';
import { type Award, measures, measuresOf } from '#funding/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { words } from '../core/messages.ts';
import { outcomeOf, resultSaid, totalsOfAll } from '../core/outcome.rules.ts';
import { overviewWords } from './messages.ts';

/** What was paid in one set of books, and each result that at least one award has reported. */
export function Totals({ lang, awards }: { readonly lang: Lang; readonly awards: readonly Award[] }): VNode {
  const w = inLang(overviewWords, lang);
  const { paid, committed } = totalsOfAll(awards);
  const results = measuresOf.event_abroad
    .map((name) => outcomeOf(awards, name))
    .filter((one) => one.known > 0);
  const tiles = [
    {
      label: words.paid[lang],
      value: formatAmount(paid, lang),
      note: w.committed(formatAmount(committed, lang)),
    },
    ...results.map(({ name, value, known }) => ({
      label: measures[name].name[lang],
      value: resultSaid(name, value, lang),
      note: w.coverage(known, awards.length),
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
    </>
  );
}
