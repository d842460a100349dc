import type { VNode } from 'preact';
import { MethodLink } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import {
  hasTimeLeft,
  type Level,
  levelCoverage,
  levelText,
  newlyListedText,
  percentDone,
  signedText,
  verdictText,
} from '#register/public.ts';
import { siteLink } from '../model/member.rules.ts';
import { progressWords } from './messages.ts';
import type { IndicatorProgress, TerritoryProgress } from './progress.rules.ts';

function withDetails(value: string, details: readonly (string | number | false | null)[]): VNode {
  const text = details.filter(Boolean).join(', ');
  return (
    <div>
      <strong>{value}</strong> {text && <p class="muted">{text}</p>}
    </div>
  );
}

function levelCell({ code, baseline }: IndicatorProgress, level: Level | null, lang: Lang): VNode {
  if (level === null) return <span class="unknown">{progressWords.unknown[lang]}</span>;
  return withDetails(levelText(level, lang), [
    level.year,
    level === baseline && baseline.restated.length > 0 && progressWords.restated[lang],
    code.includes('jobs') && levelCoverage(level, lang),
  ]);
}

function changeCell({ change, baseline, present, split }: IndicatorProgress, lang: Lang): VNode | string {
  if (change === null) return '–';
  const hasBrackets = Boolean(baseline?.inBrackets || present?.inBrackets);
  return withDetails(signedText(change, lang), [
    hasBrackets && progressWords.betweenFloors[lang],
    newlyListedText(split?.parts.listed.change, lang),
  ]);
}

function targetCell(
  { target, progress, isReached }: IndicatorProgress,
  lang: Lang,
  day: string,
): VNode | string {
  const w = inLang(progressWords, lang);
  if (target === null) return '–';
  return withDetails(formatNumber(target.value, lang), [
    verdictText({ isReached, progress }, lang, hasTimeLeft(target.due, day)),
    target.due && w.due(formatPartialDate(target.due, lang)),
    progress !== null && w.progress(percentDone(progress)),
  ]);
}

interface Props {
  readonly visit: Visit;
  readonly progress: TerritoryProgress;
  /** The day that the page is about; today unless said. */
  readonly day?: string;
}

/** Each indicator's baseline, latest value and target. Nothing where none is known. */
export function ProgressTable({ visit, progress, day = civilDay(visit.ctx.now()) }: Props): VNode | null {
  const { lang } = visit;
  const w = inLang(progressWords, lang);
  const { source, url, readOn } = progress;
  const rows = progress.indicators.filter((one) => one.baseline || one.present || one.target);
  if (rows.length === 0) return null;
  const restated = [...new Set(rows.flatMap((one) => one.baseline?.restated ?? []))];
  const sourceText = source !== 'none' && w[source](formatPartialDate(readOn, lang));
  return (
    <>
      <DataTable
        caption={w.caption}
        rows={rows}
        columns={[
          { head: w.indicator, cell: (one) => one.name[lang] },
          { head: w.baseline, cell: (one) => levelCell(one, one.baseline, lang) },
          {
            head: w.present,
            cell: (one) =>
              one.state === 'not_measured'
                ? w.notMeasured(String(one.baseline?.year))
                : levelCell(one, one.present, lang),
          },
          { head: w.change, cell: (one) => changeCell(one, lang) },
          rows.some((one) => one.target) && { head: w.target, cell: (one) => targetCell(one, lang, day) },
        ]}
      />
      {restated.length > 0 && <p class="muted">{restated.map((reason) => w[reason]).join(' ')}</p>}
      {source === 'spreadsheet' && <p class="muted">{w.noSplit}</p>}
      {progress.lacksDates && <p class="muted">{w.noDates}</p>}
      <details>
        <summary>{w.definitions}</summary>
        <dl class="facts">
          {rows.map(({ code, name, definition, baseline }) => (
            <Fact key={code} term={name[lang]}>
              {definition[lang]}. {baseline && w[baseline.origin](formatPartialDate(baseline.on, lang))}
            </Fact>
          ))}
        </dl>
        {sourceText && (
          <p>{url === null ? sourceText : <a href={siteLink(url, '/acteurs', lang)}>{sourceText}</a>}</p>
        )}
      </details>
      <MethodLink visit={visit} section="change" />
    </>
  );
}
