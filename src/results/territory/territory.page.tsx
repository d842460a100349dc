import type { VNode } from 'preact';
import { RehearsalNotice } from '#funding/parts.tsx';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { ProgressTable } from '#network/parts.tsx';
import { labelChangeLines, ownChangeLines, siteLink } from '#network/public.ts';
import { ChangeLines } from '#register/parts.tsx';
import type { ChangeLine } from '#register/public.ts';
import { AwardTable } from '../core/awards.component.tsx';
import { Cards, RecordLink, SplitFigures } from '../core/cards.component.tsx';
import { downloadResults } from '../core/download.page.ts';
import { figuresCsv } from '../core/files.component.ts';
import { resultWords } from '../core/messages.ts';
import { firstYearOf, inPeriod, type Period, programmePath } from '../core/period.rules.ts';
import { findProgrammeOffice } from '../core/queries.ts';
import { Definitions, pagePeriod, Tools } from '../core/tools.component.tsx';
import { labelText } from '../core/wording.component.ts';
import { cardsOf, declaredTable, indicatorTable } from './content.component.ts';
import { territoryDocument, territoryFile } from './files.component.ts';
import { territoryWords } from './messages.ts';
import { Pledges } from './pledges.component.tsx';
import { readLabelResults, readOwnResults, realOnly } from './queries.ts';
import type { LabelResults } from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly results: LabelResults;
}

function Head({ visit, results: { name, label, office, slug, progress, history } }: Props): VNode {
  const { lang } = visit;
  const w = inLang(territoryWords, lang);
  const application = `/candidatures/${slug}`;
  const url = progress?.url ?? null;
  return (
    <div class="result-head">
      <header class="page-head">
        <h1>{w.titleOf(name[lang])}</h1>
        <p class="lead row">
          <span>{label ? labelText(label, lang) : w.notYet}</span>{' '}
          {progress?.earlierStart && <span>{w.sinceEarlier(progress.earlierStart.slice(0, 4))}</span>}{' '}
          <RecordLink visit={visit} href={office ? office.url + addressIn(lang, application) : application}>
            {w.application}
          </RecordLink>{' '}
          {url !== null && <a href={siteLink(url, '/acteurs', lang)}>{w.ownSite}</a>}
        </p>
        {history &&
          (['otherNames', 'predecessors', 'successors'] as const)
            .filter((key) => history[key].length > 0)
            .map((key) => (
              <p key={key} class="muted">
                {w[key](history[key].join(', '))}
              </p>
            ))}
      </header>
    </div>
  );
}

function Awards({ visit, results: { awards, office, isRehearsal } }: Props): VNode | null {
  if (!awards) return null;
  const w = inLang(territoryWords, visit.lang);
  return (
    <section aria-labelledby="aides">
      <h2 id="aides">{w.awards}</h2>
      {isRehearsal && <RehearsalNotice lang={visit.lang} />}
      <AwardTable visit={visit} caption={w.byAward} lines={awards} />
      {office && <p class="muted">{w.readFrom(office.name, formatPartialDate(office.readOn, visit.lang))}</p>}
    </section>
  );
}

function Indicators({ visit, results }: Props): VNode | null {
  if (!results.progress || indicatorTable(results, visit.lang).rows.length === 0) return null;
  return (
    <section aria-labelledby="indicateurs">
      <h2 id="indicateurs">{territoryWords.indicators[visit.lang]}</h2>
      <ProgressTable visit={visit} progress={results.progress} day={results.period.day} />
    </section>
  );
}

function DeclaredYears({ visit: { lang }, results }: Props): VNode | null {
  const { head, rows } = declaredTable(results, lang);
  if (rows.length === 0) return null;
  return (
    <DataTable
      caption={territoryWords.declaredYears[lang]}
      note={territoryWords.methodChanged[lang]}
      rows={rows}
      columns={head.map((text, rank) => ({ head: text, num: rank > 0, cell: (row: string[]) => row[rank] }))}
    />
  );
}

/** What differs between the office's site and the territory's. */
interface Source {
  readonly crumb: Crumb;
  read(period: Period): Promise<LabelResults | null>;
  companies(year: number): Promise<ChangeLine[]>;
}

function downloadFile(visit: Visit, format: string, source: Source): Promise<Response> {
  return downloadResults(visit, format, async (period) => {
    const results = found(await source.read(period));
    const { slug, name, figures } = results;
    return {
      name: `resultats-${slug}`,
      issuerId: (visit.ctx.territory ?? (await findProgrammeOffice(visit.ctx)))?.id ?? null,
      pdf: () => territoryDocument(visit, results),
      csv: () =>
        figuresCsv(visit, results.period, [
          { scope: 'territory', key: slug, name: name[visit.lang], figures },
        ]),
      json: () => territoryFile(visit, results),
    };
  });
}

/** The companies behind the part of the change that `?part=` names. */
async function companyTable({ visit, results }: Props, source: Source): Promise<VNode | null> {
  const part = visit.url.searchParams.get('part');
  if (part === null) return null;
  const url = results.progress?.url ?? null;
  return (
    <ChangeLines
      visit={visit}
      caption={territoryWords.byCompany[visit.lang]}
      lines={(await source.companies(results.period.year)).filter(
        (one) => part === 'all' || one.part === part,
      )}
      hrefOf={(slug) => (url === null ? null : siteLink(url, `/acteurs/${slug}`, visit.lang))}
    />
  );
}

async function showResults(visit: Visit, source: Source): Promise<Response> {
  const format = visit.url.searchParams.get('format');
  if (format !== null) return downloadFile(visit, format, source);
  const w = inLang(territoryWords, visit.lang);
  const { period, status, fault } = pagePeriod(visit);
  const results = await source.read(period);
  const crumbs = [source.crumb];
  if (!results) return page(visit, { title: w.title, heading: {}, crumbs, body: <p>{w.noLabel}</p> });
  const props = { visit, results };
  const tools = (
    <Tools
      visit={visit}
      period={results.period}
      firstYear={firstYearOf([results.label?.since, results.progress?.earlierStart], period)}
      fileOf={(one) => inPeriod(results.path, period, { format: one })}
    />
  );
  return page(visit, {
    title: w.titleOf(results.name[visit.lang]),
    description: w.title,
    status,
    crumbs,
    body: (
      <>
        <Head {...props} />
        {fault}
        {!period.isCurrent && tools}
        <Cards visit={visit} cards={cardsOf(results)} />
        {period.isCurrent && tools}
        <SplitFigures visit={visit} figures={results.figures} />
        {await companyTable(props, source)}
        <Pledges {...props} />
        <Indicators {...props} />
        <DeclaredYears {...props} />
        <Awards {...props} />
        <Definitions visit={visit} figures={results.figures} />
      </>
    ),
  });
}

/** GET /programme/territoires/:slug, with `annee`, and `format` for a file. */
export const showLabelResults: Screen = (visit) => {
  const slug = found(visit.params['slug']);
  return showResults(visit, {
    crumb: { path: programmePath, label: resultWords.programme[visit.lang] },
    read: async (period) => found(await readLabelResults(visit.ctx, visit.site, slug, period)),
    companies: (year) => labelChangeLines(visit.ctx, slug, year, 'territory_jobs', realOnly(visit.site)),
  });
};

/** GET /territoire/resultats: the same, on the territory's own pages. */
export const showOwnResults: Screen = (visit) =>
  showResults(visit, {
    crumb: { path: '/territoire', label: territoryWords.territory[visit.lang] },
    read: (period) => readOwnResults(visit.ctx, visit.site, period),
    companies: (year) => ownChangeLines(visit.ctx, realOnly(visit.site), year, 'territory_jobs'),
  });
