import { inLang, type Lang } from '#kit/base/i18n.ts';
import { typedNumber } from '#kit/base/numbers.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { findActor } from '../actors/actor.queries.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { figureSaid, rawContent } from '../model/figure.rules.ts';
import { figureKinds, type Indicator, periodSaid, unknownReasons } from '../model/indicator.rules.ts';
import { sourceFaultWords } from '../sources/messages.ts';
import { listedSources } from '../sources/queries.ts';
import { enterFigure } from './figures.actions.ts';
import { actorFigures } from './figures.queries.ts';
import { figureVisibilities } from './forms.rules.ts';
import { readIndicators } from './indicators.queries.ts';
import { figureFaultWords, figureFormWords, figureVisibilityWords, figureWords } from './messages.ts';
import { optionalSourceQuestions, sourceGiven } from './source-form.page.ts';

/** /acteurs/:slug/chiffres/nouveau: a figure with its source; `remplace` names the one that it corrects. */
export const figureForm: ActScreens = actScreens({
  load: async (visit: Visit) => {
    const { ctx, params, request, url } = visit;
    const { actor } = found(await findActor(ctx, params['slug'] ?? ''));
    const isPost = request.method === 'POST';
    const replaces = isPost
      ? (await visit.form()).text('replaces')
      : (url.searchParams.get('remplace') ?? '');
    const standing = replaces === '' ? null : await correctedFigure(visit, actor.slug, replaces);
    return {
      actor,
      replaces,
      // Somebody else corrected it meanwhile: what was typed here is not lost for that.
      corrected: replaces === '' || isPost ? standing : found(standing),
      indicators: await readIndicators(ctx.db, ctx.territory),
      sources: await listedSources(ctx),
    };
  },
  page: ({ ctx, lang, href }, { actor, replaces, corrected, indicators, sources }) => {
    const w = inLang(figureWords, lang);
    return {
      title: replaces === '' ? w.enter : w.correctTitle,
      ...(corrected
        ? { kicker: actor.name, lead: figureFormWords.correcting[lang](corrected.said) }
        : { lead: actor.name }),
      crumbs: [
        ...directoryCrumbs(lang, actor),
        { path: `/acteurs/${actor.slug}/faits/gestion`, label: w.edit },
      ],
      ...(indicators.length === 0 && {
        before: (
          <p>
            <a class="button" href={href('/acteurs/indicateurs/nouveau')}>
              {w.define}
            </a>
          </p>
        ),
        closed: `${w.noIndicator} ${w.noIndicatorHint}`,
      }),
      questions: [
        ...figureQuestions(lang, indicators),
        visibilityQuestion(lang, replaces !== ''),
        optionalSourceQuestions(lang, sources, replaces !== ''),
      ],
      values: { readOn: civilDay(ctx.now()), mark: 'S', visibility: 'accounts', ...corrected?.values },
      hidden: { replaces },
      button: figureFormWords.save[lang],
    };
  },
  act: async ({ ctx, viewer }, { actor: { slug }, replaces }, { form, once }) => {
    const visibility = figureVisibilities.find((one) => one === form.text('visibility'));
    if (visibility === undefined && form.text('visibility') !== '')
      return refuse({ field: 'visibility', code: 'VISIBILITY_UNKNOWN' as const });
    const done = await enterFigure(ctx, viewer, {
      slug,
      indicator: form.text('indicator'),
      period: form.text('period'),
      value: form.text('value'),
      lang: form.lang,
      words: form.text('words'),
      reason: form.text('reason'),
      note: form.text('note'),
      source: sourceGiven(form),
      replaces,
      visibility,
      once,
    });
    return done.ok ? ok(`/acteurs/${slug}/faits/gestion#chiffre-${done.value}`) : done;
  },
  refusals: { ...sourceFaultWords, ...figureFaultWords, VISIBILITY_UNKNOWN: figureVisibilityWords.unknown },
  next: (path: string) => path,
});

function figureQuestions(lang: Lang, indicators: readonly Indicator[]): Question[] {
  const w = inLang(figureFormWords, lang);
  const reasons = choicesOf(inLang(unknownReasons, lang));
  return [
    {
      kind: 'choice',
      name: 'indicator',
      label: w.indicator,
      hint: w.indicatorHint,
      prompt: w.choose,
      choices: indicators.map((one) => ({
        value: one.code,
        label: `${one.name[lang]} (${one.unit[lang]}, ${figureKinds[one.kind][lang]})`,
      })),
    },
    { kind: 'date', name: 'period', label: w.period, hint: w.periodHint },
    {
      kind: 'group',
      name: 'content',
      label: w.sayOne,
      questions: [
        { kind: 'number', name: 'value', label: w.value, hint: w.valueHint, hasDecimals: true },
        { kind: 'text', name: 'words', label: w.words, hint: w.wordsHint, maxlength: 200 },
        { kind: 'choice', name: 'reason', label: w.reason, prompt: w.choose, choices: reasons },
      ],
    },
    { kind: 'long', name: 'note', label: w.note, hint: w.noteHint, optional: true, lines: 2, maxlength: 500 },
  ];
}

function visibilityQuestion(lang: Lang, isCorrection: boolean): Question {
  const w = inLang(figureVisibilityWords, lang);
  const offered = figureVisibilities.filter((value) => !isCorrection || value !== 'accounts');
  return {
    kind: 'radio',
    name: 'visibility',
    label: w.question,
    choices: offered.map((value) => ({ value, label: w[value] })),
  };
}

/** The figure to correct, as the form first shows it; null when it stands no more. */
async function correctedFigure(visit: Visit, slug: string, id: string) {
  const { lang } = visit;
  for (const { indicator, years } of await actorFigures(visit.ctx, slug, 'team')) {
    const one = years
      .flatMap((year) => year.figures)
      .find((figure) => figure.id === id && figure.code !== null);
    if (one === undefined) continue;
    const { content } = one;
    const of = (is: readonly string[]) => (is.includes(content.is) ? rawContent(content) : '');
    return {
      said: `${indicator.name[lang]}, ${periodSaid(indicator.kind, one.period, lang)}, ${figureSaid(content, indicator, lang)}`,
      values: {
        indicator: indicator.code,
        period: one.period,
        value: typedNumber(of(['number']), lang) || of(['money']),
        words: of(['words']),
        reason: of(['unknown']),
        note: one.note ?? '',
        known: one.source.slug,
        mark: one.mark,
        visibility: one.confidential ? 'confidential' : 'public',
      },
    };
  }
  return null;
}
