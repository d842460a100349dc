import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Said, untranslated } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { plusFictitious } from '#kit/formats/fictitious.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { activeIn, createdIn, isCountUnknown } from '#register/actors/actors/active-years.rules.ts';
import type { TypedIndicator } from '#register/actors/figures/built-in.rules.ts';
import { ageText, carriesOver, latestWords } from '#register/actors/figures/latest.rules.ts';
import { lowerBoundWords } from '#register/actors/figures/lower-bounds.rules.ts';
import { localJobsCode } from '#register/actors/figures/measured-figures.rules.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import { perimeterName } from '#register/actors/figures/territory-totals.rules.ts';
import { asMinimum, type FigureTotal, sumSaid, sumShort } from '#register/actors/figures/totals.rules.ts';
import { unitAfter } from '#register/actors/model/figure.rules.ts';
import { addressOf } from '#register/actors/model/filters.rules.ts';
import { figureKinds, periodSaid } from '#register/actors/model/indicator.rules.ts';
import { addressWith, picturePaths } from '#register/actors/model/pictures.rules.ts';
import { behindAddress } from './charts.component.ts';
import { countedWords } from './counted.messages.ts';
import { type Board, coverageBase, fundsYear, totalOf } from './dashboard.queries.ts';
import { dashboardWords } from './messages.ts';
import { countedCompaniesPath } from './request.rules.ts';

type Props = { visit: Visit; board: Board };

function isKeyFigure({ measured }: Board, { type }: TypedIndicator): boolean {
  return measured !== null && (type === 'headcount' || type === 'round');
}

export function scopeName({ measured, perimeter }: Board): Said {
  return measured && perimeter.kind === 'territory' ? perimeterName(measured.perimeter) : perimeter.name;
}

/** The territory's companies, jobs and funds, as on the home page. Any other dashboard says that it counts differently. */
export function TerritoryCards({ visit, board }: Props): VNode {
  const w = inLang({ ...territoryWords, ...countedWords }, visit.lang);
  if (!board.measured)
    return (
      <p class="muted">
        {w.notTerritory} <a href={visit.href(picturePaths.dashboard)}>{w.seeTerritory}</a>
      </p>
    );
  const { real, fictitious, withoutTown, perimeter } = board.measured;
  const coverage = plusFictitious(withoutTown > 0 ? w.withoutTown(withoutTown) : '', fictitious, visit.lang);
  const indicators = board.indicators.filter((one) => isKeyFigure(board, one));
  return (
    <section class="stack" aria-labelledby="key-figures">
      <h2 id="key-figures">
        {w.keyFigures} {board.isYearAsked && board.year}
      </h2>
      <ul class="figures">
        <OwnCard
          {...{ visit, board }}
          label={w.companies}
          value={formatNumber(real.length, visit.lang)}
          unit={perimeter.codes.length > 0 ? w.inTerritory : w.inDirectory}
          coverage={coverage || null}
          definition={w.companiesDefinition}
          path={addressWith(countedCompaniesPath, board.asked, board.extra)}
        />
        {indicators.map((indicator) => (
          <IndicatorCard key={indicator.code} {...{ visit, board, indicator }} />
        ))}
      </ul>
      <UnknownLine {...{ visit, board, indicators }} />
    </section>
  );
}

/** The numbers of the year chosen, each with its coverage, its definition, its perimeter, its sources and its date. */
export function DashboardCards({ visit, board }: Props) {
  const { lang } = visit;
  const w = inLang(dashboardWords, lang);
  const { numbers, year } = board;
  const number = (count: number) => formatNumber(count, lang);
  const active = activeIn(numbers.spans, year);
  const created = createdIn(numbers.spans, year);
  const indicators = board.indicators.filter(
    (one) => !isKeyFigure(board, one) && !(board.measured && one.code === localJobsCode),
  );
  return (
    <section class="stack" aria-labelledby="year">
      <h2 id="year">{w.yearTitle(year)}</h2>
      <ul class="figures">
        <OwnCard
          {...{ visit, board }}
          label={w.listed}
          value={number(numbers.total)}
          coverage={null}
          definition={w.listedDefinition}
          path={addressOf('/acteurs', { filters: board.filters })}
        />
        <OwnCard
          {...{ visit, board }}
          label={w.active}
          value={isCountUnknown(active, numbers.total) ? null : number(active.active)}
          coverage={w.activeCoverage(number(numbers.total - active.unknown), number(numbers.total))}
          definition={w.activeDefinition}
          path={behindAddress(board, 'actives', year)}
        />
        <OwnCard
          {...{ visit, board }}
          label={w.created}
          value={isCountUnknown(created, numbers.total) ? null : number(created.created)}
          coverage={w.activeCoverage(number(numbers.total - created.unknown), number(numbers.total))}
          definition={w.createdDefinition}
          path={behindAddress(board, 'creations', year)}
        />
        {indicators.map((indicator) => (
          <IndicatorCard key={indicator.code} {...{ visit, board, indicator }} />
        ))}
      </ul>
      <UnknownLine {...{ visit, board, indicators }} />
    </section>
  );
}

type OwnProps = Props & {
  label: string;
  /** Null when it is not known: no card is drawn. */
  value: string | null;
  unit?: string;
  coverage: string | null;
  definition: string;
  path: string;
};

/** A count that the register makes by itself. */
function OwnCard({ visit, board, label, value, unit, coverage, definition, path }: OwnProps) {
  if (value === null) return null;
  const { lang } = visit;
  const w = inLang(dashboardWords, lang);
  return (
    <li class="figure">
      <p class="figure-label">
        <a href={visit.href(path)}>{label}</a>
      </p>
      <p class="figure-value">
        <span class="figure-number">{value}</span>{' '}
        <span class="figure-unit">
          {unit ?? unitAfter(value, { unit: dashboardWords.organisations }, lang)}
        </span>
      </p>
      {coverage !== null && <p class="figure-perimeter">{coverage}</p>}
      <CardProof visit={visit} name={label}>
        <Fact term={w.definition}>{definition}</Fact>
        <Fact term={w.within}>{scopeName(board)[lang]}</Fact>
        <Fact term={w.sources}>{w.ownSource}</Fact>
        {board.at !== null && <Fact term={w.registerOn}>{formatPartialDate(civilDay(board.at), lang)}</Fact>}
      </CardProof>
    </li>
  );
}

function cardTotal(board: Board, indicator: TypedIndicator): FigureTotal {
  const { code, type } = indicator;
  if (!isKeyFigure(board, indicator)) return totalOf(board, code, board.year);
  return (type === 'headcount' && board.latest.get(code)) || totalOf(board, code, fundsYear(board));
}

/** Whether its card has a value to show: the year's, or one carried over from an earlier year. */
function hasValue(board: Board, indicator: TypedIndicator): boolean {
  return (
    cardTotal(board, indicator).sum !== null ||
    (carriesOver(indicator) && Boolean(board.latest.get(indicator.code)?.sum))
  );
}

/** The figures that have no card. Each links to the list of who lacks it. */
function UnknownLine({
  visit,
  board,
  indicators,
}: Props & { indicators: readonly TypedIndicator[] }): VNode | null {
  const unknown = indicators.filter((one) => !hasValue(board, one));
  if (unknown.length === 0) return null;
  return (
    <p class="muted" data-unknown-figures>
      {dashboardWords.notKnownYet[visit.lang]}
      {unknown.map((one, rank) => (
        <span key={one.code}>
          {rank > 0 ? ', ' : ' '}
          <a href={visit.href(behindAddress(board, one.code, cardTotal(board, one).year))}>
            {one.name[visit.lang]}
          </a>
        </span>
      ))}
    </p>
  );
}

function IndicatorCard({ visit, board, indicator }: Props & { indicator: TypedIndicator }) {
  if (!hasValue(board, indicator)) return null;
  const { lang } = visit;
  const w = inLang(dashboardWords, lang);
  const isKey = isKeyFigure(board, indicator);
  const jobs = isKey && indicator.type === 'headcount' ? board.latest.get(indicator.code) : undefined;
  const total = cardTotal(board, indicator);
  const said = sumSaid(total.sum, indicator, lang);
  // A sum to the cent is for the list behind it; here it must be read at a glance.
  const value = total.sum === null ? said : sumShort(total.sum, indicator.measure, lang);
  const unit =
    indicator.measure === 'money' || total.sum === null ? '' : unitAfter(total.sum, indicator, lang);
  return (
    <li class="figure">
      <p class="figure-label">
        <a href={visit.href(behindAddress(board, indicator.code, total.year))}>{indicator.name[lang]}</a>,{' '}
        {jobs?.sum ? ageText(jobs, lang) : periodSaid(indicator.kind, String(total.year), lang)}
      </p>
      <p class="figure-value">
        {total.sum === null ? (
          <span class="figure-number unknown">{said}</span>
        ) : (
          <>
            {total.inBrackets && <span class="figure-unit">{lowerBoundWords.atLeast[lang]} </span>}
            <span class="figure-number">{value}</span> {unit && <span class="figure-unit">{unit}</span>}
          </>
        )}
      </p>
      <p class="figure-perimeter">{coverageSaid(total, board, visit)}</p>
      {!isKey && <LatestLine {...{ visit, board, indicator }} />}
      <CardProof visit={visit} name={indicator.name[lang]}>
        <Fact term={w.definition}>
          <span lang={untranslated(indicator.definition, lang)}>{indicator.definition[lang]}</span> (
          {figureKinds[indicator.kind][lang]})
        </Fact>
        <Fact term={w.counted}>{indicator.counted[lang]}</Fact>
        <Fact term={w.within}>{scopeName(board)[lang]}</Fact>
        <Fact term={w.sources}>
          {total.sources.length === 0 ? w.noSource : <span lang="fr">{total.sources.join(' ; ')}</span>}
        </Fact>
        {total.readOn !== null && <Fact term={w.readOn}>{formatPartialDate(total.readOn, lang)}</Fact>}
      </CardProof>
    </li>
  );
}

/** The total that the home page and the report quote, where it is not the card's own. */
function LatestLine({ visit, board, indicator }: Props & { indicator: TypedIndicator }): VNode | null {
  const { lang } = visit;
  const latest = board.latest.get(indicator.code);
  if (!latest?.sum || !carriesOver(indicator) || latest.ages.every((one) => one.year === board.year))
    return null;
  return (
    <p class="figure-perimeter">
      <a href={visit.href(`${behindAddress(board, indicator.code, latest.year)}&derniers=oui`)}>
        {latestWords.name[lang]}
        {lang === 'fr' ? ' : ' : ': '}
        {asMinimum(sumShort(latest.sum, indicator.measure, lang), latest, lang)}
        <span class="visually-hidden"> ({indicator.name[lang]})</span>
      </a>{' '}
      ({ageText(latest, lang)},{' '}
      {dashboardWords.coverage[lang](
        latest.known,
        formatNumber(latest.known, lang),
        formatNumber(coverageBase(board, latest), lang),
      )}
      )
    </p>
  );
}

/** « connu pour 12 organisations sur 85 ; 2 autres sont dites en mots, hors du total ». */
export function coverageSaid(total: FigureTotal, board: Board, { lang }: Pick<Visit, 'lang'>): string {
  const w = inLang(dashboardWords, lang);
  const number = (count: number) => formatNumber(count, lang);
  const all = number(coverageBase(board, total));
  const type = board.measured && board.indicators.find((one) => one.code === total.code)?.type;
  const ofCompanies = type === 'round' && total.known > 0 ? territoryWords.raisedBy : territoryWords.coverage;
  const largeLeftOut = (type === 'headcount' && board.measured?.largeWithoutJobs) || 0;
  return [
    type ? ofCompanies[lang](total.known, all) : w.coverage(total.known, number(total.known), all),
    ...(largeLeftOut > 0 ? [territoryWords.withoutLarge[lang](largeLeftOut)] : []),
    ...(total.inBrackets ? [w.inBrackets(number(total.inBrackets))] : []),
    ...(total.inWords > 0 ? [w.inWords(total.inWords, number(total.inWords))] : []),
    ...(total.foreign > 0 ? [w.foreign(total.foreign)] : []),
    ...(total.undisclosed > 0 ? [w.undisclosed(total.undisclosed)] : []),
    ...(total.contested > 0 ? [w.contested(total.contested, number(total.contested))] : []),
  ].join(lang === 'fr' ? ' ; ' : '; ');
}

function CardProof({ visit, name, children }: { visit: Visit; name: string; children: ComponentChildren }) {
  return (
    <details class="figure-proof">
      <summary>
        {dashboardWords.proof[visit.lang]}
        <span class="visually-hidden"> ({name})</span>
      </summary>
      <dl class="facts" data-narrow="yes">
        {children}
      </dl>
    </details>
  );
}
