// What every page of results has besides its figures: the year, the files and the definitions.

import type { VNode } from 'preact';
import { MethodLink } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { yearStatusText } from '#network/parts.tsx';
import type { Figure } from './figure.rules.ts';
import { resultWords } from './messages.ts';
import { type Format, formats, type Period, periodAsked, periodOf } from './period.rules.ts';
import { definitionsOf } from './wording.component.ts';

/** A page that is asked for a wrong year says so, and shows today. */
export function pagePeriod({ ctx, url, lang }: Visit): {
  period: Period;
  status: number;
  fault: VNode | null;
} {
  const today = civilDay(ctx.now());
  const period = periodAsked(url.searchParams, today);
  if (period) return { period, status: 200, fault: null };
  return {
    period: periodOf(today),
    status: 400,
    fault: <Notice kind="error" text={resultWords.badYear[lang]} />,
  };
}

interface ToolsProps {
  readonly visit: Visit;
  readonly period: Period;
  readonly firstYear: number;
  readonly fileOf: (format: Format) => string;
}

export function Tools({ visit, period, firstYear, fileOf }: ToolsProps): VNode {
  const w = inLang(resultWords, visit.lang);
  const thisYear = periodOf(civilDay(visit.ctx.now())).year;
  const years = Array.from({ length: thisYear - firstYear + 1 }, (_, rank) => thisYear - rank);
  return (
    <div class="result-tools">
      <p>
        <strong>{w.asOf(formatPartialDate(period.day, visit.lang))}</strong>{' '}
        {period.status && <span>{yearStatusText(period.status, visit.lang)}</span>}
      </p>
      {years.length > 1 && (
        <form class="no-print" method="get" action={visit.href(visit.path)}>
          <label for="annee">{w.year}</label>
          <select id="annee" name="annee">
            {years.map((year) => (
              <option key={year} value={year} selected={year === period.year}>
                {year}
              </option>
            ))}
          </select>
          {period.books && <input type="hidden" name="livres" value={period.books} />}
          <button type="submit" class="button" data-kind="secondary">
            {w.show}
          </button>
        </form>
      )}
      <MethodLink visit={visit} section="results" />
      <p class="no-print">
        <a href="#definitions">{w.sourcesLink}</a>
        {formats.map((format) => (
          <a key={format} href={visit.href(fileOf(format))} data-turbo="false" rel="nofollow">
            <span class="visually-hidden">{w.download} </span>
            {format.toUpperCase()}
          </a>
        ))}
      </p>
    </div>
  );
}

export function Definitions({
  visit,
  figures,
}: {
  readonly visit: Visit;
  readonly figures: readonly Figure[];
}): VNode {
  const w = inLang(resultWords, visit.lang);
  const definitions = definitionsOf(figures, visit.lang);
  return (
    <div class="result-method">
      <p>{w.noCause}</p>
      <details>
        <summary>{w.method}</summary>
        <p id="definitions">{w.publicOnly}</p>
        {definitions.length > 0 && (
          <dl class="facts">
            {definitions.map(({ key, title, text, source }) => (
              <Fact key={key} term={title}>
                {text} {source}
              </Fact>
            ))}
          </dl>
        )}
      </details>
    </div>
  );
}
