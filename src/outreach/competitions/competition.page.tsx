import { CorrectionLink, Corrections, untypedCorrectionScreens } from '#evidence/parts.tsx';
import { correctionsOn, saidFields } from '#evidence/public.ts';
import { rehearsalNotice } from '#funding/parts.tsx';
import { callPath, measuresOf } from '#funding/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { choicesOf } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { competitionPath, mayWrite, writes } from '../core/access.rules.ts';
import { AwardTable, CostTable, cited, crumbsOf } from '../core/display.component.tsx';
import { handForTie, sourceQuestions, tieQuestion } from '../core/forms.page.ts';
import { refusals, words } from '../core/messages.ts';
import { type Competition, type Count, correctable, ratesOf, stages } from '../core/model.rules.ts';
import { correctCompetition, countStage, openCompetition, withdrawCount } from './actions.ts';
import { competitionWords, singleUnitNames, stageMeanings, stageNames, unitNames } from './messages.ts';
import { competitionTies, findCompetition } from './queries.ts';

interface Props {
  readonly lang: Lang;
  readonly counts: readonly Count[];
  /** Set for somebody who may withdraw a count. */
  readonly editor?: Visit | undefined;
}

export function countSaid({ value, unit }: Count, lang: Lang): string {
  const names = new Intl.PluralRules(lang).select(value) === 'one' ? singleUnitNames : unitNames;
  return `${formatNumber(value, lang)}\u00a0${names[unit][lang]}`;
}

/** Every stage, counted or not. The bars only repeat the words. */
export function Funnel({ lang, counts, editor }: Props) {
  return (
    <ol class="funnel">
      {stages.map((stage) => {
        const own = counts.filter((one) => one.stage === stage);
        return (
          <li key={stage}>
            <div>
              <h2>{stageNames[stage][lang]}</h2>
              <p class="muted">{stageMeanings[stage][lang]}</p>
            </div>
            <div class="stack">
              {own.every((one) => one.isCorrected) && (
                <p>
                  <span class="unknown">{words.unknown[lang]}</span>
                </p>
              )}
              {own.map((one) => (
                <Bar key={one.id} lang={lang} counts={counts} count={one} editor={editor} />
              ))}
            </div>
          </li>
        );
      })}
    </ol>
  );
}

function Bar({ lang, counts, count, editor }: Props & { readonly count: Count }) {
  const w = inLang(competitionWords, lang);
  const { stage, unit, value } = count;
  const proof = (
    <small>
      {cited(count.source, lang)} · {formatPartialDate(count.asOf, lang)}
    </small>
  );
  if (count.isCorrected)
    return (
      <p class="muted">
        <del>{countSaid(count, lang)}</del> {w.corrected} · {proof}
      </p>
    );
  const standing = counts.filter((one) => !one.isCorrected);
  const hasRival = standing.some((one) => one.stage === stage && one.unit === unit && one.value !== value);
  const width = (100 * value) / Math.max(1, ...standing.map((one) => one.value));
  const rates = ratesOf(count, counts).map(
    ({ of, share }) => ` · ${worded(competitionWords.rate, { share, text: countSaid(of, lang) }, lang)}`,
  );
  return (
    <div>
      <p>
        <strong>{countSaid(count, lang)}</strong>
        {rates} {hasRival && <span class="badge">{w.rival}</span>}
      </p>
      <svg aria-hidden="true" data-kind={unit}>
        <rect width={`${width.toFixed(2)}%`} height="100%" />
      </svg>
      <p class="muted">
        {proof}{' '}
        {editor && count.source !== 'ledger' && (
          <CorrectionLink
            visit={editor}
            path={`${editor.path}/decomptes/${count.id}`}
            about={countSaid(count, lang)}
            label="withdraw"
          />
        )}
      </p>
    </div>
  );
}

export const showCompetition: Screen = async (visit) => {
  const { lang } = visit;
  const [hand, w] = [actionContextOf(visit), inLang(competitionWords, lang)];
  const { name, standing, call, awards, counts } = found(await findCompetition(hand, visit.params['slug']));
  const mayEdit = mayWrite(hand, call);
  return page(visit, {
    title: name[lang],
    heading: { kicker: w.one, lead: w.lead },
    notice: rehearsalNotice(standing, visit.lang),
    crumbs: crumbsOf(lang),
    actions: mayEdit
      ? [
          { path: `${visit.path}/decompte`, label: w.count, main: true },
          { path: `${visit.path}/correction`, label: w.change },
        ]
      : [],
    body: (
      <>
        <Funnel lang={lang} counts={counts} editor={mayEdit ? visit : undefined} />
        <h2>{words.tie[lang]}</h2>
        <p>{call ? <a href={visit.href(callPath(call))}>{call.title[lang]}</a> : words.noEuros[lang]}</p>
        {call && <AwardTable visit={visit} awards={awards} names={measuresOf.competition} />}
        <CostTable visit={visit} awards={awards} names={measuresOf.competition} />
        <Corrections
          visit={visit}
          corrections={await correctionsOn(visit.ctx, visit.path)}
          mayEdit={mayEdit}
        />
      </>
    ),
  });
};

const all = { ...words, ...competitionWords };

export const competitionForm = actScreens({
  load: (visit) => competitionTies(actionContextOf(visit)),
  page: ({ lang }, ties) => ({
    title: all.create[lang],
    lead: all.createLead[lang],
    crumbs: crumbsOf(lang),
    closed: ties.length === 0 ? all.nothingToTie[lang] : null,
    questions: [{ kind: 'said', name: 'name', label: all.name[lang] }, tieQuestion(ties, lang)],
  }),
  act: (visit, ties, sent) => openCompetition(handForTie(visit, ties, sent), ties, sent),
  refusals,
  next: competitionPath,
});

export const countForm = actScreens({
  load: async (visit) => {
    const competition = await findCompetition(actionContextOf(visit), visit.params['slug']);
    return found(writes(actionContextOf(visit), competition?.call) ? competition : null);
  },
  page: ({ lang }, competition) => {
    const w = inLang(all, lang);
    const choices = correctable(competition).map((one) => ({
      value: one.id,
      label: `${stageNames[one.stage][lang]}, ${countSaid(one, lang)}`,
    }));
    return {
      title: w.count,
      lead: w.countLead,
      crumbs: crumbsOf(lang, { path: competitionPath(competition), label: competition.name[lang] }),
      before: (
        <details>
          <summary>{w.soFar}</summary>
          <Funnel lang={lang} counts={competition.counts} />
        </details>
      ),
      questions: [
        { kind: 'choice', name: 'stage', label: w.stage, choices: choicesOf(inLang(stageNames, lang)) },
        { kind: 'number', name: 'value', label: w.number },
        { kind: 'choice', name: 'unit', label: w.unit, choices: choicesOf(inLang(unitNames, lang)) },
        { kind: 'date', name: 'asOf', label: w.date, hint: refusals.DATE_INVALID[lang] },
        ...sourceQuestions(lang),
        { kind: 'choice', name: 'replaces', label: w.replaces, optional: true, choices },
      ],
    };
  },
  act: (visit, competition, sent) => countStage(actionContextOf(visit), competition, sent),
  refusals,
});

async function writable(visit: Visit): Promise<Competition> {
  const competition = await findCompetition(actionContextOf(visit), visit.params['slug'], {
    withdrawn: true,
  });
  return found(writes(actionContextOf(visit), competition?.call) ? competition : null);
}

export const competitionCorrection = untypedCorrectionScreens({
  load: async (visit) => ({
    competition: await writable(visit),
    ties: await competitionTies(actionContextOf(visit)),
  }),
  page: ({ lang }, { competition, ties }) => {
    const { slug, name, call, standing } = competition;
    const path = competitionPath(competition);
    return {
      record: { kind: 'outreach/competition', id: slug, title: name, listedOn: path },
      crumbs: crumbsOf(lang, { path, label: name[lang] }),
      ownsPage: true,
      questions: [{ kind: 'said', name: 'name', label: all.name[lang] }, tieQuestion(ties, lang)],
      saved: { ...saidFields('name', name), tie: call?.id ?? standing },
    };
  },
  act: (visit, thing, request) =>
    correctCompetition(
      request.form.text('tie') ? handForTie(visit, thing.ties, request) : actionContextOf(visit),
      thing,
      request,
    ),
  refusals,
});

export const countWithdrawal = untypedCorrectionScreens({
  load: async (visit) => {
    const competition = await writable(visit);
    return {
      competition,
      count: found(correctable(competition).find((one) => one.id === visit.params['id'])),
    };
  },
  page: ({ lang }, { competition, count }) => {
    const path = competitionPath(competition);
    const title = (one: Lang): string => `${stageNames[count.stage][one]}, ${countSaid(count, one)}`;
    return {
      record: {
        kind: 'outreach/stage_count',
        id: count.id,
        title: { fr: title('fr'), en: title('en') },
        listedOn: path,
      },
      crumbs: crumbsOf(lang, { path, label: competition.name[lang] }),
      lead: all.withdrawLead[lang],
    };
  },
  act: (visit, { competition }, request) => withdrawCount(actionContextOf(visit), competition, request),
  refusals,
});
