import { MethodLink } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { plusFictitious } from '#kit/formats/fictitious.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { measureTerritory } from '#register/actors/figures/measure.queries.ts';
import { measuredDay } from '#register/actors/figures/measure.rules.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import { jobsTotal, perimeterName } from '#register/actors/figures/territory-totals.rules.ts';
import { asMinimum, sumSaid } from '#register/actors/figures/totals.rules.ts';
import { withoutLocal } from '#register/actors/model/local-filter.rules.ts';
import { picturePaths } from '#register/actors/model/pictures.rules.ts';
import { perimeterOf } from '#register/actors/places/in-perimeter.rules.ts';
import { lookingWords } from '../charts/messages.ts';
import { askedPlaces } from './asked-places.page.ts';
import { coverageSaid } from './cards.component.tsx';
import { CountedApart, LinesTable } from './counted.component.tsx';
import { countedWords } from './counted.messages.ts';
import { companyLines } from './counted-lines.rules.ts';
import type { Board } from './dashboard.queries.ts';
import { behindWords } from './messages.ts';
import { namedLines } from './numbers.queries.ts';

/** The companies that count in the territory, or in the places that `lieux` names, and those counted apart. */
export async function showCompanies(visit: Visit, board: Board): Promise<Response> {
  const { ctx, lang, url } = visit;
  const w = inLang({ ...territoryWords, ...countedWords }, lang);
  const today = civilDay(ctx.now());
  const day = board.isYearAsked ? measuredDay(board.year, today) : today;
  const codes = askedPlaces(url);
  const measured = await measureTerritory(ctx, day, {
    filters: withoutLocal(board.filters),
    ...(codes.length > 0 && { perimeter: perimeterOf(codes) }),
  });
  const { companies, real, fictitious, withoutTown, perimeter } = measured;
  const indicator = found(board.indicators.find((one) => one.type === 'headcount'));
  const jobs = jobsTotal(measured, indicator, Number(day.slice(0, 4)));
  const lines = await namedLines(ctx, companyLines(measured));
  const count = [w.companyCount(real.length), withoutTown > 0 && w.withoutTown(withoutTown)];
  return page(visit, {
    title: w.companiesOn(formatPartialDate(day, lang)),
    crumbs: [...directoryCrumbs(lang), { path: picturePaths.dashboard, label: lookingWords.dashboard[lang] }],
    heading: {
      kicker: behindWords.kicker[lang],
      lead: `${plusFictitious(count.filter(Boolean).join(', '), fictitious, lang)}.`,
      details: <p>{w.perimeter(perimeterName(perimeter)[lang])}</p>,
    },
    body: (
      <>
        <MethodLink visit={visit} section="territory" />
        {companies.length > 0 && (
          <LinesTable
            {...{ visit, indicator }}
            id="behind"
            caption={w.included}
            valueHead={w.jobs}
            lines={lines.filter((one) => one.reason === null)}
          />
        )}
        {jobs.sum !== null && (
          <p>
            {w.jobsTotal(asMinimum(sumSaid(jobs.sum, indicator, lang), jobs, lang))},{' '}
            {coverageSaid(jobs, board, visit)}.
          </p>
        )}
        <CountedApart {...{ visit, indicator, lines }} />
      </>
    ),
  });
}
