import type { VNode } from 'preact';
import { counted } from '#kit/base/grammar.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import {
  ageText,
  countActors,
  countedCompaniesPath,
  countStartups,
  everyActor,
  headlineWords,
  keyTotals,
  localActors,
  lowerBoundWords,
  measureTerritory,
  quantityText,
  territoryTotalPath,
  territoryWords,
} from '#register/public.ts';
import { highlightWords } from './highlights.messages.ts';
import { countTowns } from './highlights.rules.ts';

interface KeyFigure {
  readonly value: string;
  readonly isMinimum?: boolean;
  readonly label: string;
  readonly note: string;
  /** The page that lists what it counts. */
  readonly path: string;
}

/** Up to four large figures of the territory. Null while the directory is empty. */
export async function keyFigures(visit: Visit): Promise<VNode | null> {
  const w = inLang(highlightWords, visit.lang);
  const { total } = await countActors(visit.ctx, everyActor);
  if (total === 0) return null;
  const count = (value: number, label: string, note: string, path: string): KeyFigure => ({
    value: formatNumber(value, visit.lang),
    label,
    note,
    path,
  });
  const measured = await measureTerritory(visit.ctx, civilDay(visit.ctx.now()));
  const companies = measured.companies.length;
  const startups = await countStartups(visit.ctx, measured.day);
  const towns = countTowns(measured);
  const where =
    territoryWords[measured.perimeter.codes.length > 0 ? 'inTerritory' : 'inDirectory'][visit.lang];
  const figures = [
    companies > 0 && count(companies, territoryWords.companies[visit.lang], where, countedCompaniesPath),
    ...(await sums(visit, measured.companies.filter((one) => one.standing === 'large' && !one.jobs).length)),
    // A small share more often means that most kinds are unknown.
    startups > companies / 2 &&
      startups < companies &&
      count(startups, w.startups, where, `${countedCompaniesPath}?kind=startup`),
    total > companies && count(total, w.organisations, territoryWords.inDirectory[visit.lang], '/acteurs'),
    towns > 1 && count(towns, w.towns, w.onMap, '/acteurs/carte?local=yes'),
  ].filter((one) => one !== false);
  return (
    <ul class="territory-figures">
      {figures.slice(0, 4).map(({ value, isMinimum, label, note, path }) => (
        <li key={path}>
          <a href={visit.href(path)}>
            <strong>
              {isMinimum && <span class="territory-minimum">{lowerBoundWords.atLeast[visit.lang]} </span>}
              {value}
            </strong>{' '}
            <span>{label}</span> <small>{note}</small>
          </a>
        </li>
      ))}
    </ul>
  );
}

/** The latest jobs and turnover, as in the annual report, and the funds raised in one year, if they cover enough. */
async function sums({ ctx, lang }: Visit, largeLeftOut: number): Promise<KeyFigure[]> {
  const w = inLang(highlightWords, lang);
  const thisYear = Number(civilDay(ctx.now()).slice(0, 4));
  const totals = await keyTotals(ctx, localActors, thisYear);
  return (['headcount', 'round', 'turnover'] as const).flatMap((type) => {
    const found = totals.find((one) => one.indicator.type === type);
    if (!found?.isHeadline) return [];
    const { total, latest: known } = found;
    const period = known ? ageText(known, lang) : w.inYear(total.year);
    return {
      value: quantityText(type, BigInt(Math.round(Number(total.sum))), lang),
      isMinimum: Boolean(total.inBrackets),
      label: type === 'headcount' ? w.jobs : headlineWords[type][lang],
      note: [
        period,
        counted(total.known, lang, w.company, w.companies),
        ...(type === 'headcount' && largeLeftOut > 0 ? [w.withoutLarge(largeLeftOut)] : []),
      ].join(', '),
      path: territoryTotalPath(total, known !== undefined),
    };
  });
}
