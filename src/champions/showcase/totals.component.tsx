import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { BlockView } from '#kit/ui/block.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import { SourceLine } from '#register/parts.tsx';
import {
  type FactSource,
  growthText,
  headlineTypes,
  headlineWords,
  isHeadline,
  quantityText,
  sourceName,
  statedWords,
  type YearTotal,
  yearChart,
  yearText,
} from '#register/public.ts';
import { type Cohort, isTeamChoice } from '../core/cohort.rules.ts';
import { showcaseWords } from './messages.ts';
import type { Showcase } from './queries.ts';

type Props = { lang: Lang; cohort: Cohort; showcase: Showcase };

export function CohortTotals({ lang, cohort, showcase: { totals } }: Props): VNode {
  const w = inLang(showcaseWords, lang);
  const undecided = cohort.undecided > 0 ? w.undecided(formatNumber(cohort.undecided, lang)) : '';
  const examined = w.examined(cohort.examined) + undecided;
  return (
    <ul class="showcase-totals" aria-label={w.totals}>
      <li>
        <span>{w.companies}</span> <strong>{formatNumber(cohort.selected, lang)}</strong>{' '}
        <a href="#entreprises">{cohort.callPath ? w.winners : isTeamChoice(cohort) ? w.picked : examined}</a>
      </li>
      {headlineTypes.map((type) => {
        const { total, companies, year, firstYear, growth, isMinimum, hasStated } = totals[type];
        if (total === null || !isHeadline(type, { known: companies, companies: cohort.selected }))
          return null;
        return (
          <li key={type}>
            <span>
              {type === 'round' ? w.raisedToDate : headlineWords[type][lang]}{' '}
              {firstYear ? `${firstYear}–${year}` : year}
            </span>{' '}
            <strong>
              {isMinimum && '≥\u00a0'}
              {quantityText(type, total, lang)}
            </strong>{' '}
            {growth !== null && (
              <b
                data-state={growth > 0 ? 'up' : undefined}
              >{`${growthText(growth, lang)} ${w.yearOnYear}`}</b>
            )}{' '}
            <a href="#sources">
              {w.knownFor(companies, cohort.selected)}
              {isMinimum && (type === 'headcount' ? w.bracket : w.missingAmount)}
              {type === 'headcount' && `, ${w.allSites}`}
              {hasStated && `, ${statedWords.some[lang]}`}
            </a>
          </li>
        );
      })}
    </ul>
  );
}

/** `csv` is the address of the file that gives every figure with its source. */
export function CohortCharts({ lang, cohort, showcase, csv }: Props & { csv: string }): VNode | null {
  const w = inLang(showcaseWords, lang);
  const types = headlineTypes.filter((type) => showcase.totals[type].years.length > 0);
  if (types.length === 0) return null;
  return (
    <section class="stack" data-gap="small" aria-labelledby="trends">
      <h2 id="trends">{w.trends}</h2>
      <div class="block-cards">
        {types.map((type) => {
          const { years } = showcase.totals[type];
          const cited = new Set(years.flatMap((one) => one.facts.map((fact) => fact.source.slug)));
          const label = headlineWords[type][lang];
          const unknown = <span class="unknown">{headlineWords.unknown[lang]}</span>;
          const totalText = (one: YearTotal): string | null => {
            const text = yearText(type, one, lang);
            return one.expected === undefined ? text : `${text} (${headlineWords.incomplete[lang]})`;
          };
          return (
            <BlockView key={type} block={yearChart(type, years, lang, cohort.selected)} lang={lang} isCard>
              <details class="showcase-table">
                <summary>
                  {w.asTable}
                  <span class="visually-hidden">, {label}</span>
                </summary>
                <DataTable
                  caption={label}
                  hideCaption
                  dense
                  scroll
                  rows={years}
                  columns={[
                    { head: w.year, cell: (one) => one.year },
                    { head: w.total, num: true, cell: (one) => totalText(one) ?? unknown },
                    { head: w.companies, num: true, cell: (one) => one.companies },
                  ]}
                />
                <SourceList
                  lang={lang}
                  sources={showcase.sources.filter((one) => cited.has(one.slug))}
                  csv={csv}
                />
              </details>
            </BlockView>
          );
        })}
      </div>
      <p class="showcase-note">{w.coverage}</p>
    </section>
  );
}

const sourcesMax = 6;

export function SourceList({
  lang,
  sources,
  csv,
}: {
  lang: Lang;
  sources: readonly FactSource[];
  csv: string;
}): VNode {
  return (
    <ul class="champion-sources">
      {sources.slice(0, sourcesMax).map((source) => (
        <li key={source.slug}>
          <SourceLine source={{ ...source, title: sourceName(source) }} lang={lang} />
        </li>
      ))}
      <li>
        <a href={csv} data-turbo="false">
          {showcaseWords.moreSources[lang]}
        </a>
      </li>
    </ul>
  );
}
