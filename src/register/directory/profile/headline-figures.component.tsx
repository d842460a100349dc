import type { VNode } from 'preact';
import { counted } from '#kit/base/grammar.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { listedRows } from '#register/actors/core/listed.queries.ts';
import { ageText } from '#register/actors/figures/latest.rules.ts';
import { lowerBoundWords } from '#register/actors/figures/lower-bounds.rules.ts';
import {
  countStartups,
  type DirectoryMeasure,
  measureTerritory,
} from '#register/actors/figures/measure.queries.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import { localActors } from '#register/actors/model/local-filter.rules.ts';
import { townSide } from '#register/actors/places/in-perimeter.rules.ts';
import { keyTotals } from '#register/observatory/dashboards/key-totals.queries.ts';
import { countedCompaniesPath, territoryTotalPath } from '#register/observatory/dashboards/request.rules.ts';
import { headlineWords, quantityText } from './company-figures.rules.ts';
import { headlineFigureWords } from './headline-figures.messages.ts';

const countTowns = memoize(({ companies, perimeter }: DirectoryMeasure): number => {
  const inside = companies.filter((one) => townSide(one.organisation, perimeter) === 'inside');
  return new Set(inside.flatMap((one) => one.organisation.communeCode ?? [])).size;
});

type Reading = Pick<Visit, 'ctx' | 'lang' | 'href'>;

export interface LargeFigure {
  readonly key?: 'companies' | 'headcount' | 'round' | 'turnover' | 'startups' | 'organisations' | 'towns';
  readonly value: string;
  readonly isMinimum?: boolean;
  readonly label: string;
  readonly note: string;
  /** The page that lists what it counts. */
  readonly href: string;
}

/** Up to four large figures of the territory. None while the directory is empty. */
export async function headlineFigures(visit: Reading): Promise<LargeFigure[]> {
  const w = inLang(headlineFigureWords, visit.lang);
  const total = (await listedRows(visit.ctx)).length;
  if (total === 0) return [];
  const count = (
    key: NonNullable<LargeFigure['key']>,
    value: number,
    label: string,
    note: string,
    path: string,
  ): LargeFigure => ({
    key,
    value: formatNumber(value, visit.lang),
    label,
    note,
    href: visit.href(path),
  });
  const measured = await measureTerritory(visit.ctx, civilDay(visit.ctx.now()));
  const companies = measured.companies.length;
  const startups = await countStartups(visit.ctx, measured.day);
  const towns = countTowns(measured);
  // A finding beside these may count the same territory from a national list.
  const where =
    measured.perimeter.codes.length > 0
      ? `${territoryWords.inTerritory[visit.lang]}, ${w.fromDirectory}`
      : territoryWords.inDirectory[visit.lang];
  const figures = [
    companies > 0 &&
      count('companies', companies, territoryWords.companies[visit.lang], where, countedCompaniesPath),
    ...(await sums(visit, measured.largeWithoutJobs)),
    // A small share more often means that most kinds are unknown.
    startups > companies / 2 &&
      startups < companies &&
      count('startups', startups, w.startups, where, `${countedCompaniesPath}?kind=startup`),
    total > companies &&
      count('organisations', total, w.organisations, territoryWords.inDirectory[visit.lang], '/acteurs'),
    towns > 1 && count('towns', towns, w.towns, w.onMap, '/acteurs/carte?local=yes'),
  ].filter((one) => one !== false);
  return figures.slice(0, 4);
}

export function LargeFigures({
  lang,
  figures,
}: {
  lang: Lang;
  figures: readonly LargeFigure[];
}): VNode | null {
  if (figures.length === 0) return null;
  return (
    <ul class="territory-figures">
      {figures.map(({ value, isMinimum, label, note, href }) => (
        <li key={label}>
          <a href={href}>
            <strong>
              {isMinimum && <span class="territory-minimum">{lowerBoundWords.atLeast[lang]} </span>}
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
async function sums({ ctx, lang, href }: Reading, largeLeftOut: number): Promise<LargeFigure[]> {
  const w = inLang(headlineFigureWords, lang);
  const thisYear = Number(civilDay(ctx.now()).slice(0, 4));
  const totals = await keyTotals(ctx, localActors, thisYear);
  return (['headcount', 'round', 'turnover'] as const).flatMap((type) => {
    const found = totals.find((one) => one.indicator.type === type);
    if (!found?.isHeadline) return [];
    const { total, latest: known } = found;
    const period = known ? ageText(known, lang) : w.inYear(total.year);
    return {
      key: type,
      value: quantityText(type, BigInt(Math.round(Number(total.sum))), lang),
      isMinimum: Boolean(total.inBrackets),
      label: type === 'headcount' ? w.jobs : headlineWords[type][lang],
      note: [
        period,
        counted(total.known, lang, w.company, w.companies),
        ...(type === 'headcount' && largeLeftOut > 0
          ? [territoryWords.withoutLarge[lang](largeLeftOut)]
          : []),
      ].join(', '),
      href: href(territoryTotalPath(total, known !== undefined)),
    };
  });
}
