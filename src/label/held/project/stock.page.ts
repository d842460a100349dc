// /candidatures/:slug/dossier/plan/point: taking stock of the whole plan, or correcting one piece of news.
import { inLang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { ownDossier } from '../../candidature/candidatures/access.page.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { labelledSince } from '../../candidature/plan/labelled.queries.ts';
import { readNews } from '../../candidature/plan/news.queries.ts';
import { recordWords } from '../../candidature/plan/page.messages.ts';
import { type News, type NewsContent, noNews, type PlanProgress } from '../../model/progress.rules.ts';
import { saveNews } from './actions.ts';
import {
  actionNewsField,
  funderNewsField,
  newsSince,
  resultsField,
  resultsOf,
  shownNews,
} from './fields.component.ts';
import { newsRefusals, projectWords as w } from './messages.ts';
import { projectPath, stockPath } from './paths.rules.ts';
import { linePurpose } from './progress.rules.ts';
import { readPlanProgress } from './queries.ts';
import { reviewedYear } from './sums.rules.ts';

/** What the form asks about an action, a funder or the main targets. */
interface Subject extends Pick<News, 'kind' | 'subjectId'> {
  readonly title: Label;
  readonly field: FormField<NewsContent>;
  readonly shown: NewsContent;
  /** Taking stock leaves it out. Its news can still be corrected. */
  readonly isLeftOut?: boolean;
}

interface Stock {
  readonly candidature: Candidature;
  readonly isLabelled: boolean;
  readonly years: readonly number[];
  readonly year: number;
  readonly subjects: readonly Subject[];
}

async function subjectsOf(
  { ctx }: Visit,
  candidature: Candidature,
  progress: PlanProgress,
  year: number,
): Promise<Subject[]> {
  const label = { ...candidature, slug: candidature.renews ?? candidature.slug };
  const awards = (await ctx.data.find((one) => one.findLabelAwards)?.findLabelAwards?.(ctx, label)) ?? [];
  const actions = progress.actions.map((one): Subject => {
    const { id, title } = one.action;
    const field = actionNewsField(one, year, `-${id}`);
    return { kind: 'action', subjectId: id, title, field, shown: shownNews(one, year) };
  });
  const funders = progress.funders.map((one): Subject => {
    const { line, years, awardId } = one;
    const cents = awardId ? null : (years.find((amounts) => amounts.year === year)?.actualCents ?? null);
    const field = funderNewsField(one, year, awards, linePurpose(progress, line));
    const shown = { ...noNews, year, cents, awardId };
    return {
      kind: 'funding',
      subjectId: line.id,
      title: w.funders,
      field,
      shown,
      isLeftOut: line.kind !== 'cash',
    };
  });
  const field = resultsField(progress.targets).map<NewsContent>(
    (results) => ({ ...noNews, results }),
    ({ results }) => results,
  );
  const shown = { ...noNews, results: resultsOf(progress.targets) };
  return [...actions, ...funders, { kind: 'targets', subjectId: null, title: w.targets, field, shown }];
}

async function loadStock(visit: Visit, candidature: Candidature, askedYear: number | null): Promise<Stock> {
  const { ctx } = visit;
  const day = civilDay(ctx.now());
  const progress = await readPlanProgress(ctx, candidature.id, day);
  const years = progress.years.filter((year) => String(year) <= day);
  const year = progress.years.find((one) => one === askedYear) ?? reviewedYear(progress);
  const isLabelled = (await labelledSince(ctx, candidature)) !== null;
  return {
    candidature,
    isLabelled,
    years,
    year,
    subjects: await subjectsOf(visit, candidature, progress, year),
  };
}

/** Neighbours that have the same title are under one heading. */
function subjectFields(subjects: readonly Subject[]): Record<string, FormField<NewsContent>> {
  const groups = Map.groupBy(subjects.entries(), ([, one]) => (one.kind === 'action' ? one : one.kind));
  const sections = [...groups.values()].map((own) =>
    ask.section(
      own[0]?.[1].title ?? '',
      Object.fromEntries(own.map(([rank, one]) => [`part${rank}`, one.field])),
    ),
  );
  return Object.assign({}, ...sections);
}

function frameOf({ lang }: Visit, { candidature, isLabelled }: Stock, query: Record<string, string>) {
  return {
    crumbs: [{ path: projectPath(candidature.slug, query), label: w.title[lang] }],
    headers: { 'cache-control': 'private, no-store' },
    closed: isLabelled ? null : newsRefusals.NOT_LABELLED[lang],
    button: w.save[lang],
    data: { stock: '' },
  };
}

const takingStock = fieldScreens({
  load: async (visit) => {
    const stock = await loadStock(
      visit,
      await ownDossier(visit),
      Number(visit.url.searchParams.get('annee')),
    );
    return { ...stock, subjects: stock.subjects.filter(({ isLeftOut }) => !isLeftOut) };
  },
  fields: (_, { subjects }) => subjectFields(subjects),
  page: (visit, stock) => {
    const { takeStock, stockLead } = inLang(w, visit.lang);
    const pathOf = (year: number): string => `${stockPath(stock.candidature.slug)}?annee=${year}`;
    return {
      ...frameOf(visit, stock, { annee: String(stock.year) }),
      title: takeStock,
      lead: stockLead,
      path: pathOf(stock.year),
      tabs: stock.years.map((year) => ({
        path: pathOf(year),
        label: String(year),
        current: year === stock.year,
      })),
      saved: Object.fromEntries(stock.subjects.map(({ shown }, rank) => [`part${rank}`, shown])),
    };
  },
  act: ({ ctx }, { candidature, subjects }, { values, key }) => {
    const day = civilDay(ctx.now());
    const news = subjects.flatMap(({ kind, subjectId, shown }, rank): News[] => {
      const added = newsSince(shown, values[`part${rank}`] ?? shown);
      return added ? [{ ...added, id: newId(ctx.now()), kind, subjectId, status: 'accepted', day }] : [];
    });
    return saveNews(ctx, candidature.id, news, key);
  },
  refusals: newsRefusals,
});

/** A field that is left blank is no longer part of that news. */
function corrected(news: News, typed: NewsContent): News {
  const results = Object.entries({ ...news.results, ...typed.results }).filter(([, one]) => one !== null);
  const state = typed.state ?? (typed.expectedEnd ? 'underWay' : null);
  return {
    ...news,
    ...typed,
    state,
    year: typed.cents === null ? null : typed.year,
    results: Object.fromEntries(results),
  };
}

const correction = fieldScreens({
  load: async (visit) => {
    const candidature = await ownDossier(visit);
    const news = found(
      (await readNews(visit.ctx, candidature.id)).find(
        ({ id, status }) =>
          id === visit.url.searchParams.get('nouvelle') && ['accepted', 'withdrawn'].includes(status),
      ),
    );
    const stock = await loadStock(
      visit,
      candidature,
      news.year ?? reviewedYear({ day: news.day, years: [] }),
    );
    const subject = stock.subjects.find((one) => one.kind === news.kind && one.subjectId === news.subjectId);
    return { ...stock, news, subject };
  },
  fields: (_, { news, subject }) => ({
    day: ask.day(w.day, { past: true }),
    ...ask.section(subject?.title ?? w.change, {
      content:
        subject?.field ??
        ask.text(recordWords.reason, { max: 1000 }).map<NewsContent>(
          (text) => ({ ...noNews, state: news.state, text }),
          ({ text }) => text,
        ),
    }),
    isWithdrawn: subject ? ask.tick(w.withdraw) : ask.fixed<boolean>(false),
  }),
  page: (visit, { news, ...stock }) => ({
    ...frameOf(visit, stock, { vue: 'historique' }),
    title: w.correct[visit.lang],
    path: `${stockPath(stock.candidature.slug)}?nouvelle=${news.id}`,
    saved: { day: news.day, content: news, isWithdrawn: news.status === 'withdrawn' },
  }),
  act: ({ ctx }, { candidature, news }, { values: { day, content, isWithdrawn }, key }) =>
    saveNews(
      ctx,
      candidature.id,
      [{ ...corrected(news, content), day, status: isWithdrawn ? 'withdrawn' : 'accepted' }],
      key,
    ),
  refusals: newsRefusals,
});

function screen(method: 'show' | 'post'): Screen {
  return (visit) => (visit.url.searchParams.has('nouvelle') ? correction : takingStock)[method](visit);
}

export const stockScreens: ActScreens = { ...takingStock, show: screen('show'), post: screen('post') };
