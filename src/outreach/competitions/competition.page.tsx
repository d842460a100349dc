import { CorrectionLink, Corrections, correctionScreens } from '#evidence/parts.tsx';
import { correctionsOn } from '#evidence/public.ts';
import { rehearsalNotice } from '#funding/parts.tsx';
import { callPath, measuresOf } from '#funding/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { worded } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { competitionPath, mayWrite, writes } from '../core/access.rules.ts';
import { AwardTable, CostTable, cited, crumbsOf } from '../core/display.component.tsx';
import { ctxForTie, partialDateField, tieField } from '../core/forms.page.ts';
import { refusals, words } from '../core/messages.ts';
import { type Competition, type Count, correctable, ratesOf, stages, type Tie } from '../core/model.rules.ts';
import {
  correctCompetition,
  countStage,
  type NewCompetition,
  type NewCount,
  openCompetition,
  withdrawCount,
} from './actions.ts';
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

function competitionFields(ties: readonly Tie[]): FormField<NewCompetition> {
  return ask.group({ name: ask.said(all.name), tie: tieField(ties) });
}

export const competitionForm: ActScreens = fieldScreens({
  load: (visit) => competitionTies(actionContextOf(visit)),
  fields: (_, ties) => competitionFields(ties),
  page: ({ lang }, ties) => ({
    title: all.create[lang],
    lead: all.createLead[lang],
    crumbs: crumbsOf(lang),
    closed: ties.length === 0 ? all.nothingToTie[lang] : null,
  }),
  act: (visit, _, sent) => openCompetition(ctxForTie(visit, sent.values.tie), sent),
  refusals,
  next: competitionPath,
});

function countTitle(count: Count, lang: Lang): string {
  return `${stageNames[count.stage][lang]}, ${countSaid(count, lang)}`;
}

/** The ledger's laureates are not a stored count, so the database cannot compare them. */
function countFields(competition: Competition): FormField<NewCount> {
  return ask
    .group<NewCount>({
      stage: ask.choice(all.stage, stageNames),
      value: ask.integer(all.number),
      unit: ask.choice(all.unit, unitNames),
      asOf: partialDateField(all.date, { past: true }),
      source: ask.source(),
      replaces: ask
        .one(all.replaces, correctable(competition), (one, lang) => ({
          value: one.id,
          label: countTitle(one, lang),
        }))
        .optional(),
    })
    .check((count) => {
      const ledger = competition.counts.find((one) => one.source === 'ledger' && one.unit === count.unit);
      if (!ledger) return null;
      if (count.stage === ledger.stage) return { field: 'stage', code: 'LEDGER_COUNTS' };
      const widens = count.stage === 'mid_term' ? count.value > ledger.value : count.value < ledger.value;
      return widens && { field: 'value', code: 'FUNNEL_WIDENS' };
    });
}

export const countForm: ActScreens = fieldScreens({
  load: (visit) => writable(visit),
  fields: (_, competition) => countFields(competition),
  page: ({ lang }, competition) => ({
    title: all.count[lang],
    lead: all.countLead[lang],
    crumbs: crumbsOf(lang, { path: competitionPath(competition), label: competition.name[lang] }),
    before: (
      <details>
        <summary>{all.soFar[lang]}</summary>
        <Funnel lang={lang} counts={competition.counts} />
      </details>
    ),
  }),
  act: ({ ctx }, competition, sent) => countStage(ctx, competition, sent),
  refusals,
});

async function writable(visit: Visit, options?: { withdrawn: true }): Promise<Competition> {
  const competition = await findCompetition(actionContextOf(visit), visit.params['slug'], options);
  return found(writes(actionContextOf(visit), competition?.call) ? competition : null);
}

export const competitionCorrection: ActScreens = correctionScreens({
  load: async (visit) => ({
    competition: await writable(visit, { withdrawn: true }),
    ties: await competitionTies(actionContextOf(visit)),
  }),
  fields: (_, { ties }) => competitionFields(ties),
  page: ({ lang }, { competition }) => {
    const { slug, name, call, standing } = competition;
    const path = competitionPath(competition);
    return {
      record: { kind: 'outreach/competition', id: slug, title: name, listedOn: path },
      crumbs: crumbsOf(lang, { path, label: name[lang] }),
      ownsPage: true,
      saved: { name, tie: { id: call?.id ?? null, title: null, standing } },
    };
  },
  act: (visit, { competition }, request) =>
    correctCompetition(
      request.values ? ctxForTie(visit, request.values.tie) : visit.ctx,
      competition,
      request,
    ),
  refusals,
});

export const countWithdrawal: ActScreens = correctionScreens({
  load: async (visit) => {
    const competition = await writable(visit, { withdrawn: true });
    return {
      competition,
      count: found(correctable(competition).find((one) => one.id === visit.params['id'])),
    };
  },
  page: ({ lang }, { competition, count }) => {
    const path = competitionPath(competition);
    return {
      record: {
        kind: 'outreach/stage_count',
        id: count.id,
        title: { fr: countTitle(count, 'fr'), en: countTitle(count, 'en') },
        listedOn: path,
      },
      crumbs: crumbsOf(lang, { path, label: competition.name[lang] }),
      lead: all.withdrawLead[lang],
    };
  },
  act: ({ ctx }, { competition }, request) => withdrawCount(ctx, competition, request),
  refusals,
});
