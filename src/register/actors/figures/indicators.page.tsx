import { MethodLink } from '#evidence/parts.tsx';
import { listIndicators } from '#evidence/public.ts';
import { inLang, type Lang, untranslated } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { Choice } from '#kit/forms/fields.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { figurePermissions } from '../core/permissions.ts';
import { settingsWords } from '../core/settings.messages.ts';
import { sourceName } from '../core/source-name.rules.ts';
import { codesOf } from '../core/vocabulary.rules.ts';
import { figureKinds, type Indicator, type Topic, topics, topicsOf } from '../model/indicator.rules.ts';
import { SourceLink } from '../sources/citation.component.tsx';
import { sourceFaultWords } from '../sources/messages.ts';
import { listedSources } from '../sources/queries.ts';
import { correctTopic, defineIndicator, withdrawIndicator } from './indicators.actions.ts';
import { totalledIndicators, usedIndicators } from './indicators.queries.ts';
import { figureFaultWords, figureFormWords, figureWords } from './messages.ts';
import { sourceGiven, sourceQuestions } from './source-form.page.ts';

/** POST /acteurs/indicateurs/:code/retrait: takes a definition off, while no figure rests on it. */
export const indicatorWithdrawal: DeclaredForm<{ readonly code: string }> = declareForm({
  load: ({ params: { code = '' } }: Visit) => ({ code }),
  form: ({ lang }, { code }) => ({
    path: `/acteurs/indicateurs/${code}/retrait`,
    button: { label: figureWords.withdrawIndicator[lang], kind: 'quiet' },
  }),
  act: ({ ctx, viewer }, { code }) => withdrawIndicator(ctx, viewer, code),
  refusals: figureFaultWords,
  back: () => '/acteurs/indicateurs',
});

/** POST /acteurs/indicateurs/:code/sujet: corrects what an indicator measures. */
export const topicCorrection: DeclaredForm<Indicator> = declareForm({
  load: async ({ ctx, params }: Visit): Promise<Indicator> =>
    found((await totalledIndicators(ctx)).find(({ code }) => code === params['code'])),
  form: ({ lang }, { code, name, measure, topic }) => ({
    path: `/acteurs/indicateurs/${code}/sujet`,
    folded: figureFormWords.editTopic[lang],
    about: name[lang],
    questions: [topicQuestion(lang, topicsOf[measure])],
    saved: { topic },
    button: { label: figureFormWords.saveDefinition[lang], kind: 'secondary' },
  }),
  act: ({ ctx, viewer }, { code }, { form }) => correctTopic(ctx, viewer, code, form.text('topic')),
  refusals: figureFaultWords,
  back: (_, { code }) => `/acteurs/indicateurs#${code}`,
});

function topicQuestion(lang: Lang, offered: readonly Topic[], prompt?: string): Question {
  const w = inLang(figureFormWords, lang);
  const choices = offered.map((value) => ({ value, label: topics[value][lang] }));
  return {
    kind: 'choice',
    name: 'topic',
    label: w.topic,
    hint: w.topicHint,
    choices,
    ...(prompt && { prompt, optional: true }),
  };
}

/** GET /acteurs/indicateurs: what the territory counts, each with its definition, perimeter, unit and source. */
export async function showIndicators(visit: Visit): Promise<Response> {
  const { lang } = visit;
  const w = inLang(figureWords, lang);
  const indicators = await totalledIndicators(visit.ctx);
  const defines = may(visit.viewer, figurePermissions, 'indicator.define');
  const used = defines ? await usedIndicators(visit.ctx) : [];
  return page(visit, {
    title: w.indicators,
    description: w.indicatorsLead,
    crumbs: directoryCrumbs(lang),
    heading: { lead: w.indicatorsLead },
    actions: [
      defines && { path: '/acteurs/indicateurs/nouveau', label: w.define, main: true },
      { path: '/acteurs/tableau', label: w.seeTable },
    ],
    body: (
      <>
        <MethodLink visit={visit} section="territory" />
        {indicators.map((one) => (
          <section key={one.code} class="panel" aria-labelledby={one.code}>
            <h2 id={one.code}>{one.name[lang]}</h2>
            <IndicatorFacts visit={visit} indicator={one} />
            {defines && one.source !== null && <topicCorrection.Form visit={visit} thing={one} />}
            {defines && one.source !== null && (
              <indicatorWithdrawal.Form
                visit={visit}
                thing={one}
                about={one.name[lang]}
                button={{
                  label: w.withdrawIndicator,
                  kind: 'quiet',
                  blocked: used.includes(one.id) ? w.indicatorInUse : undefined,
                }}
              />
            )}
          </section>
        ))}
      </>
    ),
  });
}

/** What must be known of an indicator before reading a number of it. */
function IndicatorFacts({ visit, indicator }: { visit: Visit; indicator: Indicator }) {
  const { lang } = visit;
  const w = inLang(figureWords, lang);
  const { source } = indicator;
  return (
    <dl class="facts">
      <div>
        <dt>{w.definition}</dt>
        <dd lang={untranslated(indicator.definition, lang)}>{indicator.definition[lang]}</dd>
      </div>
      <Fact term={w.counted}>{indicator.counted[lang]}</Fact>
      <Fact term={figureFormWords.topic[lang]}>{topics[indicator.topic][lang]}</Fact>
      <Fact term={w.unit}>{indicator.unit[lang]}</Fact>
      <Fact term={w.kind}>{figureKinds[indicator.kind][lang]}</Fact>
      <div>
        <dt>{w.definedIn}</dt>
        {source === null ? (
          <dd>{w.builtIn}</dd>
        ) : (
          <dd>
            <SourceLink source={source} lang="fr">
              {sourceName(source)}
            </SourceLink>
            , <span lang="fr">{source.publisher}</span>, {w.readOn.toLowerCase()}{' '}
            {formatPartialDate(source.consulted, lang)}
          </dd>
        )}
      </div>
    </dl>
  );
}

/** /acteurs/indicateurs/nouveau: what is counted, of what, when, and where that was read. */
export const indicatorForm: ActScreens = actScreens({
  load: async ({ ctx, lang }: Visit) => ({
    sources: await listedSources(ctx),
    published: (await listIndicators(ctx, lang)).map(({ slug, name }) => ({ value: slug, label: name })),
  }),
  page: ({ ctx, lang }, { sources, published }) => ({
    title: figureFormWords.defineTitle[lang],
    lead: figureFormWords.defineLead[lang],
    crumbs: [...directoryCrumbs(lang), { path: '/acteurs/indicateurs', label: figureWords.indicators[lang] }],
    questions: [...indicatorQuestions(lang, published), sourceQuestions(lang, sources)],
    values: { readOn: civilDay(ctx.now()) },
    button: figureFormWords.saveDefinition[lang],
  }),
  act: ({ ctx, viewer }, _, { form, once }) =>
    defineIndicator(ctx, viewer, {
      nameFr: form.text('nameFr'),
      nameEn: form.text('nameEn'),
      definitionFr: form.text('definitionFr'),
      definitionEn: form.text('definitionEn'),
      countedFr: form.text('countedFr'),
      countedEn: form.text('countedEn'),
      unitFr: form.text('unitFr'),
      unitEn: form.text('unitEn'),
      measure: form.text('measure'),
      kind: form.text('kind'),
      beside: form.text('beside'),
      topic: form.values['topic'],
      source: sourceGiven(form),
      once,
    }),
  refusals: { ...sourceFaultWords, ...figureFaultWords },
  next: (code) => `/acteurs/indicateurs#${code}`,
});

function indicatorQuestions(lang: Lang, published: readonly Choice[]): Question[] {
  const w = inLang(figureFormWords, lang);
  const beside: Question = {
    kind: 'choice',
    name: 'beside',
    label: settingsWords.besideTotal[lang],
    optional: true,
    prompt: settingsWords.none[lang],
    choices: published,
  };
  const measures = choicesOf({ number: w.number, money: w.money });
  const kinds = choicesOf(inLang(figureKinds, lang));
  return [
    { kind: 'text', name: 'nameFr', label: w.nameFr, hint: w.nameHint, maxlength: 120 },
    { kind: 'text', name: 'nameEn', label: w.nameEn, optional: true, maxlength: 120 },
    { kind: 'long', name: 'definitionFr', label: w.definitionFr, hint: w.definitionHint },
    { kind: 'long', name: 'definitionEn', label: w.definitionEn, optional: true },
    { kind: 'long', name: 'countedFr', label: w.countedFr, hint: w.countedHint, lines: 2 },
    { kind: 'long', name: 'countedEn', label: w.countedEn, optional: true, lines: 2 },
    { kind: 'text', name: 'unitFr', label: w.unitFr, hint: w.unitHint, maxlength: 40 },
    { kind: 'text', name: 'unitEn', label: w.unitEn, optional: true, maxlength: 40 },
    { kind: 'choice', name: 'measure', label: w.measure, prompt: w.choose, choices: measures },
    topicQuestion(lang, codesOf(topics), w.topicFromName),
    { kind: 'choice', name: 'kind', label: w.kind, prompt: w.choose, choices: kinds },
    ...(published.length > 0 ? [beside] : []),
  ];
}
