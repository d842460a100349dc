// The team's page of a labelled candidature that has a plan.

import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { exactValue, valueText } from '#kit/blocks/value.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { RecordTab, Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { Tabs } from '#kit/ui/page-head.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { Card, CardRows } from '#kit/ui/record/card.tsx';
import { FigureRow } from '#kit/ui/record/figure-row.tsx';
import { ownDossier } from '../../candidature/candidatures/access.page.ts';
import { NextStep } from '../../candidature/candidatures/desk.component.tsx';
import { fileNow } from '../../candidature/candidatures/progress.queries.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { StateBadge } from '../../candidature/candidatures/status.component.tsx';
import { labelledSince, readBaseline } from '../../candidature/plan/labelled.queries.ts';
import { readNews } from '../../candidature/plan/news.queries.ts';
import { planPath } from '../../candidature/plan/paths.rules.ts';
import { labelPermissions, supportPermissions } from '../../core/permissions.ts';
import type { News, PlanProgress } from '../../model/progress.rules.ts';
import { followUpWords } from '../follow-up/messages.ts';
import { reviewButtons } from '../review/buttons.component.tsx';
import { actionStateNames, newsWords, projectWords } from './messages.ts';
import { outcomeWords } from './outcome/messages.ts';
import { projectPath, publicationPath, stockPath } from './paths.rules.ts';
import { readPlanProgress } from './queries.ts';
import { progressSums, reviewedYear } from './sums.rules.ts';
import { ActionsTable, FundersTable, numberText, type ProjectView, Result } from './tables.component.tsx';

const wholePlan = 'tout';
const applicationView = 'candidature';

function Figures({ view: { visit, progress, year } }: { readonly view: ProjectView }): VNode {
  const { lang } = visit;
  const w = inLang(projectWords, lang);
  const sums = progressSums(progress, year);
  const text = (key: keyof typeof sums): string => valueText(sums[key], lang);
  const named = (label: string): string => (year === null ? label : `${label}, ${year}`);
  const targets = progress.targets.filter(({ target }) => target.value !== null).slice(0, 1);
  const figures = [
    { label: w.onCourse, value: text('onCourse'), detail: w.outOf(text('actions')) },
    { label: named(w.spent), value: text('spent'), note: newsWords.planned[lang](text('planned')) },
    { label: named(w.received), value: text('received'), note: newsWords.planned[lang](text('due')) },
    ...targets.map(({ target: { wording, startValue, value }, result }) => ({
      label: wording,
      value: (startValue === null ? '' : `${numberText(startValue, lang)} → `) + numberText(result, lang),
      note: newsWords.aimed[lang](numberText(value, lang)),
    })),
  ];
  return <FigureRow label={w.title} figures={figures} />;
}

function Overview({ view }: { readonly view: ProjectView }): VNode {
  const { visit, slug, progress } = view;
  const years = [...progress.years, null].map((year) => ({
    path: projectPath(slug, { annee: String(year ?? wholePlan) }),
    label: String(year ?? projectWords.allYears[visit.lang]),
    current: year === view.year,
  }));
  return (
    <>
      <Figures view={view} />
      <Tabs visit={visit} tabs={years} kind="views" label={projectWords.years} />
      <ActionsTable view={view} />
      <FundersTable view={view} />
    </>
  );
}

function Targets({ view: { visit, progress } }: { readonly view: ProjectView }): VNode {
  const rows = progress.targets.map((one) => ({
    text: <Result lang={visit.lang} progress={one} />,
    detail: one.resultDay && formatPartialDate(one.resultDay, visit.lang),
  }));
  return (
    <Card>
      <CardRows rows={rows} />
    </Card>
  );
}

function newsFacts({ visit: { lang }, progress }: ProjectView, news: News): string[] {
  const w = inLang(projectWords, lang);
  const { kind, state, expectedEnd, year, cents, results, awardId } = news;
  if (kind === 'change') return [state ? w.removal : w.change];
  const targets = [...progress.targets, ...progress.actions.flatMap((one) => one.targets)];
  const amount = valueText(exactValue(cents, 'cents'), lang, 'full');
  return [
    news.status === 'withdrawn' && w.isWithdrawn,
    state && actionStateNames[state][lang],
    expectedEnd && `${newsWords.expectedEnd[lang]} ${formatPartialDate(expectedEnd, lang)}`,
    year !== null && `${kind === 'funding' ? w.received : w.spent} ${amount} (${year})`,
    awardId && w.fromFund,
    ...targets.map(
      ({ target: { id, wording } }) => id in results && `${numberText(results[id] ?? null, lang)} ${wording}`,
    ),
  ].flatMap((fact) => fact || []);
}

function History({ view, news }: { readonly view: ProjectView; readonly news: readonly News[] }): VNode {
  const { visit, slug, progress } = view;
  const w = inLang(projectWords, visit.lang);
  const names = new Map<string | null, string>([
    ...progress.actions.map(({ action }) => [action.id, action.title] as const),
    ...progress.funders.map(({ line }) => [line.id, line.funder] as const),
  ]);
  const entered = news.filter(({ status }) => status === 'accepted' || status === 'withdrawn');
  const { rows, links } = paged(visit, entered.toReversed(), { label: w.history, size: 50 });
  const lines = rows.map((one) => ({
    text: (
      <span id={one.id}>
        {[names.get(one.subjectId), ...newsFacts(view, one), one.text].filter(Boolean).join(' · ')}
      </span>
    ),
    detail: formatPartialDate(one.day, visit.lang),
    end: (
      <a href={visit.href(`${stockPath(slug)}?nouvelle=${one.id}`)} aria-describedby={one.id}>
        {w.correct}
      </a>
    ),
  }));
  return (
    <Card>
      {lines.length > 0 ? <CardRows rows={lines} /> : <p>{w.noHistory}</p>}
      {links}
    </Card>
  );
}

function tabsOf(
  { visit: { lang, url }, slug, progress }: ProjectView,
  filedNumber: number | undefined,
): RecordTab[] {
  const w = inLang(projectWords, lang);
  const shown = url.searchParams.get('vue');
  const tab = (vue: string, label: string): RecordTab => ({
    path: projectPath(slug, { vue }),
    label,
    current: shown === vue,
  });
  const others = [
    ...(progress.funders.length > 0 ? [tab('financeurs', w.funders)] : []),
    ...(progress.targets.length > 0 ? [tab('resultats', w.targets)] : []),
    tab('historique', w.history),
    ...(filedNumber
      ? [{ path: `/candidatures/${slug}/depots/${filedNumber}`, label: w.filedVersion, current: false }]
      : []),
    tab(applicationView, w.application),
  ];
  return [
    { path: projectPath(slug), label: w.actions, current: others.every(({ current }) => !current) },
    ...others,
  ];
}

async function showProject(
  visit: Visit,
  candidature: Candidature,
  progress: PlanProgress,
): Promise<Response> {
  const { ctx, lang, site, url } = visit;
  const { id, slug, isExternal, renews } = candidature;
  const w = inLang(projectWords, lang);
  const [asked, shown] = [url.searchParams.get('annee'), url.searchParams.get('vue')];
  const year = progress.years.find((one) => String(one) === asked) ?? reviewedYear(progress);
  const news = await readNews(ctx, id);
  const view = {
    visit,
    slug,
    progress,
    requests: news.filter(({ status }) => status === 'asked' || status === 'waiting'),
    year: asked === wholePlan || progress.years.length === 0 ? null : year,
  };
  const tabs = tabsOf(view, (await readBaseline(ctx, id))?.number);
  const isUnderReview = ['in_audit', 'back_in_play', 'suspended'].includes(candidature.state);
  const file = isUnderReview ? await fileNow(ctx, slug) : null;
  const label = `/candidatures/${renews ?? slug}`;
  return page(
    { ...visit, site: { ...site, record: { opens: () => true, tabs } } },
    {
      title: w.title,
      heading: {
        kicker: candidature.title[lang],
        state: !isExternal && <StateBadge visit={visit} candidature={candidature} />,
        lead: file && <NextStep lang={lang} file={file} />,
      },
      headers: { 'cache-control': 'private, no-store' },
      actions: [
        ...reviewButtons(visit, slug, year),
        { path: `${stockPath(slug)}?annee=${year}`, label: w.takeStock, main: true },
        { path: planPath(slug), label: w.changePlan },
        { path: `${label}/suivi`, label: followUpWords.title[lang] },
        may(visit.viewer, labelPermissions, 'candidature.file') && {
          path: publicationPath(slug),
          label: outcomeWords.publish[lang],
        },
        !isExternal && { path: `${label}/dossier/observations`, label: w.audit },
        !isExternal && { path: label, label: w.label },
      ],
      body: (
        <div class="project">
          {tabs[0]?.current && <Overview view={view} />}
          {shown === 'financeurs' && <FundersTable view={{ ...view, year: null }} byYear />}
          {shown === 'resultats' && <Targets view={view} />}
          {shown === 'historique' && <History view={view} news={news} />}
        </div>
      ),
    },
  );
}

/** The team's page is its project's once it has the label and an action. The application's own page is then one of its tabs. */
export function withProject(showApplication: Screen): Screen {
  return async (visit) => {
    const { ctx, viewer, url } = visit;
    if (
      url.searchParams.get('vue') === applicationView ||
      !may(viewer, supportPermissions, 'commitment.manage')
    )
      return showApplication(visit);
    const candidature = await ownDossier(visit);
    const isLabelled = (await labelledSince(ctx, candidature)) !== null;
    const progress = isLabelled ? await readPlanProgress(ctx, candidature.id, civilDay(ctx.now())) : null;
    return progress?.actions.length ? showProject(visit, candidature, progress) : showApplication(visit);
  };
}
