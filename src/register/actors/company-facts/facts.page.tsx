import type { VNode } from 'preact';
import { MarksKey } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { download, json } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import { streamOf } from '#kit/http/stream-of.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { listedActor, type NamedActor } from '../actors/lookup.queries.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { figurePermissions } from '../core/permissions.ts';
import { movedNotice } from '../duplicates/redirect.page.tsx';
import { FigureActions, Gone } from '../figures/actor-figures.page.tsx';
import { noFacts } from '../figures/data/count-once.rules.ts';
import { allReports, type FactReport, type FactsByType } from '../figures/data/fact.rules.ts';
import { type FactsWithWords, raisedToDate, raisedToDateCode } from '../figures/data/figures.rules.ts';
import { latestHeadcount } from '../figures/data/latest-headcount.rules.ts';
import { freshMonths, isInTotal } from '../figures/data/summary.rules.ts';
import { hasDuplicate } from '../figures/data/year-total.rules.ts';
import { actorFigures, type FiguresOfIndicator } from '../figures/figures.queries.ts';
import { readIndicators } from '../figures/indicators.queries.ts';
import { figureWords } from '../figures/messages.ts';
import { optionalSourceQuestions, sourceGiven } from '../figures/source-form.page.ts';
import { FigureTable } from '../figures/table.component.tsx';
import { sourceFaultWords } from '../sources/messages.ts';
import { factText } from './display.rules.ts';
import { factsCsv, factsSchema } from './export.rules.ts';
import { enterFact, withdrawFact } from './facts.actions.ts';
import { FactTables, hasFacts, KeyFacts } from './facts.component.tsx';
import {
  backedCompanies,
  companiesWithPublicFacts,
  factSources,
  publicFacts,
  teamFacts,
} from './facts.queries.ts';
import { askedType, factQuestions, formParameter, TypeLinks } from './form.component.tsx';
import {
  factDefinitions,
  factFaultWords,
  factFormWords,
  factWords,
  overviewWords,
  statedTotalWords,
} from './messages.ts';
import { blankFact, factAsGiven, givenFact } from './read-fact.rules.ts';
import { inTotalQuestion } from './stated-total.component.ts';
import { unpublishedLists } from './visibility.component.ts';

async function actorOf(visit: Visit): Promise<NamedActor> {
  const slug = visit.params['slug'] ?? '';
  return { slug, ...found(await listedActor(visit.ctx.db, slug)) };
}

function crumbsOf(visit: Visit, actor: NamedActor): Crumb[] {
  return directoryCrumbs(visit.lang, actor);
}

function Summary({ visit, facts }: { visit: Visit; facts: FactsByType }): VNode {
  const w = inLang(factWords, visit.lang);
  if (!hasFacts(facts) && !latestHeadcount(facts) && !(raisedToDate in facts))
    return <p class="muted">{w.none}</p>;
  return (
    <>
      {Object.values(facts).some((ofType) => ofType.some((one) => hasDuplicate(one, ofType))) && (
        <Notice kind="warning" text={w.repeatedAlert} />
      )}
      <KeyFacts visit={visit} facts={facts} />
    </>
  );
}

/** GET /acteurs/:slug/faits: the public facts, whoever reads. */
export const showFacts: Screen = async (visit) => {
  const w = inLang(factWords, visit.lang);
  const actor = await actorOf(visit);
  const facts = (await publicFacts(visit.ctx, [actor.slug])).get(actor.slug) ?? noFacts;
  const told = await actorFigures(visit.ctx, actor.slug);
  const inWords = otherFigures(told, facts).filter(
    ({ indicator }) => indicator.type === 'headcount' || indicator.code === raisedToDateCode,
  );
  const backed = await backedCompanies(visit.ctx, actor.slug);
  const moved = await movedNotice(visit, actor.slug);
  return page(visit, {
    title: `${w.title} · ${actor.name}`,
    crumbs: crumbsOf(visit, actor),
    heading: { kicker: <bdi>{actor.name}</bdi>, text: w.title, lead: w.lead },
    actions: [
      may(visit.viewer, figurePermissions, 'figure.enter') && {
        path: `/acteurs/${actor.slug}/faits/gestion`,
        label: w.manage,
        main: true,
      },
      { path: `/acteurs/${actor.slug}/revendication`, label: w.claim },
      { path: '/acteurs/faits-entreprises.csv', label: w.download },
    ],
    body: (
      <>
        {moved}
        {(hasFacts(facts) || backed.length === 0) && <Summary visit={visit} facts={facts} />}
        <FactTables visit={visit} facts={facts} />
        {inWords.map((one) => (
          <FigureTable key={one.indicator.code} visit={visit} slug={actor.slug} told={one} acts={null} />
        ))}
        <PagedTable
          visit={visit}
          id="financees"
          caption={w.backed}
          rows={backed}
          columns={[
            {
              head: w.company,
              cell: (one) => <a href={visit.href(`/acteurs/${one.slug}/faits`)}>{one.name}</a>,
            },
          ]}
        />
        {hasFacts(facts) && <p class="muted">{w.staleRule(freshMonths)}</p>}
        {(hasFacts(facts) || inWords.length > 0) && <MarksKey visit={visit} />}
      </>
    ),
  });
};

/** The indicators' figures that are not also listed as facts, such as a number of students or a headcount in words. */
function otherFigures(told: readonly FiguresOfIndicator[], facts: FactsByType): FiguresOfIndicator[] {
  const listed = new Set(allReports(facts).map((one) => one.id));
  return told.flatMap((one) => {
    const years = one.years
      .map((year) => ({
        ...year,
        figures: year.figures.filter(({ id, code }) => code !== null && !listed.has(id)),
      }))
      .filter((year) => year.figures.length > 0);
    return years.length > 0 ? [{ ...one, years }] : [];
  });
}

/** GET /acteurs/:slug/faits/gestion: all of an organisation's facts and figures for the team, confidential ones included, with their actions. */
export const showManagedFacts: Screen = async (visit) => {
  const w = inLang(factWords, visit.lang);
  const actor = await actorOf(visit);
  const base = `/acteurs/${actor.slug}`;
  const facts = await teamFacts(visit.ctx, actor.slug);
  const told = await actorFigures(visit.ctx, actor.slug, 'team');
  const others = otherFigures(told, facts);
  const indicators = await readIndicators(visit.ctx.db, visit.ctx.territory);
  const actions = (fact: FactReport): VNode => {
    if (fact.fromFigures)
      return <FigureActions visit={visit} slug={actor.slug} figure={{ id: fact.id, period: fact.date }} />;
    const which = factText(fact, visit.lang);
    return (
      <div class="row">
        <a href={visit.href(`${base}/faits/nouveau?remplace=${fact.id}`)}>
          {w.correct}
          <span class="visually-hidden"> ({which})</span>
        </a>
        <withdrawalForm.Form visit={visit} thing={{ slug: actor.slug, id: fact.id }} about={which} />
      </div>
    );
  };
  return page(visit, {
    title: w.manage,
    heading: { kicker: <bdi>{actor.name}</bdi>, lead: w.manageLead },
    crumbs: crumbsOf(visit, actor),
    actions: [
      { path: `${base}/faits/nouveau`, label: w.add, main: true },
      { path: `/territoire/acteurs?${new URLSearchParams({ q: actor.name })}`, label: w.inTable },
      indicators.some(({ type }) => type === null) && {
        path: `${base}/chiffres/nouveau`,
        label: figureWords.enter[visit.lang],
      },
      { path: `${base}/faits`, label: w.publicPage },
      { path: '/acteurs/faits-entreprises', label: overviewWords.title[visit.lang] },
    ],
    body: (
      <>
        {await movedNotice(visit, actor.slug)}
        {(hasFacts(facts) || others.length === 0) && <Summary visit={visit} facts={facts} />}
        {await unpublishedLists(visit, actor.id)}
        <FactTables visit={visit} facts={facts} actions={actions} />
        {others.map((one) => (
          <FigureTable
            key={one.indicator.code}
            visit={visit}
            slug={actor.slug}
            told={one}
            acts={(figure) => <FigureActions visit={visit} slug={actor.slug} figure={figure} />}
          />
        ))}
        <Gone visit={visit} told={told} />
      </>
    ),
  });
};

/** For a round of a company that has a stated total to date. */
function askInTotal(
  facts: FactsWithWords,
  corrected: FactReport | undefined,
  lang: Lang,
): { questions: Question[]; inTotal: string } {
  const stated = facts[raisedToDate];
  if (stated?.content.is !== 'money') return { questions: [], inTotal: '' };
  const label = statedTotalWords.question[lang](
    formatAmount(stated.content.cents, lang),
    stated.period.slice(0, 4),
  );
  const said = corrected ? isInTotal(corrected, stated.content.cents) : null;
  const inTotal = said === null ? '' : said ? 'yes' : 'no';
  return { questions: [inTotalQuestion(label, statedTotalWords.hint[lang], lang)], inTotal };
}

/** /acteurs/:slug/faits/nouveau: `type` picks the fields; `remplace` names a fact to correct. */
export const factForm: ActScreens = actScreens({
  load: async (visit: Visit) => {
    const actor = await actorOf(visit);
    const replaces = await formParameter(visit, 'remplace');
    const facts = await teamFacts(visit.ctx, actor.slug);
    const corrected = allReports(facts).find((one) => one.id === replaces && !one.fromFigures);
    // On a POST the action says that the fact has changed, and what was typed is kept.
    if (replaces !== '' && visit.request.method === 'GET') found(corrected);
    const type = corrected?.type ?? (await askedType(visit));
    return { actor, replaces, corrected, type, facts, sources: await factSources(visit.ctx, actor.id) };
  },
  page: (visit, { actor, replaces, corrected, type, facts, sources }) => {
    const { lang } = visit;
    const { questions, inTotal } = askInTotal(type === 'round' ? facts : noFacts, corrected, lang);
    const w = inLang(factWords, lang);
    return {
      kicker: actor.name,
      title: replaces === '' ? w.add : w.correctTitle,
      lead: corrected ? factText(corrected, lang) : factDefinitions[type][lang],
      crumbs: [...crumbsOf(visit, actor), { path: `/acteurs/${actor.slug}/faits/gestion`, label: w.manage }],
      before: replaces === '' && <TypeLinks visit={visit} path={visit.path} current={type} />,
      questions: [
        ...factQuestions(type, lang),
        ...questions,
        optionalSourceQuestions(lang, sources, replaces !== ''),
      ],
      values: corrected
        ? {
            ...factAsGiven(corrected),
            ...(visit.url.searchParams.has('distincte') && { separate: 'yes' }),
            inTotal,
            known: corrected.source.slug,
            mark: corrected.mark,
            readOn: corrected.readOn,
          }
        : { ...blankFact(type), mark: 'S', readOn: civilDay(visit.ctx.now()) },
      hidden: { type, remplace: replaces },
      button: factFormWords.save[lang],
    };
  },
  act: ({ ctx, viewer }, { actor, replaces, type }, { form, once }) =>
    enterFact(ctx, viewer, {
      slug: actor.slug,
      type,
      given: givenFact(form.text),
      inTotal: form.text('inTotal'),
      lang: form.lang,
      source: sourceGiven(form),
      replaces,
      once,
    }),
  refusals: { ...sourceFaultWords, ...factFaultWords, IN_TOTAL_UNSAID: statedTotalWords.unsaid },
});

const withdrawalForm = declareForm({
  load: ({ params: { slug = '', id = '' } }) => ({ slug, id }),
  form: ({ lang }, { slug, id }) => ({
    path: `/acteurs/${slug}/faits/${id}/retrait`,
    button: { label: factWords.withdraw[lang], kind: 'quiet' },
  }),
  act: ({ ctx, viewer }, fact) => withdrawFact(ctx, viewer, fact),
  refusals: {},
  back: (_, { slug }) => `/acteurs/${slug}/faits/gestion`,
});

export const postFactWithdrawal: Screen = withdrawalForm.postOn(showManagedFacts);

export const showFactsCsv: Screen = async ({ ctx, viewer }) => {
  const isTeam = ctx.territory && may(viewer, figurePermissions, 'figure.enter', ctx.territory.id);
  const body = streamOf(factsCsv(await companiesWithPublicFacts(ctx), isTeam ? 'team' : 'public'));
  return download(body, 'faits-entreprises.csv', 'text/csv; charset=utf-8');
};

export const showFactsSchema: Screen = (visit) => json(factsSchema(visit.lang));
