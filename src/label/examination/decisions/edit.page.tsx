import { letterRefusals } from '#intake/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { readValues } from '#kit/fields/submitted.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { Choice } from '#kit/forms/fields.tsx';
import { formWords } from '#kit/forms/messages.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Objection } from '#kit/http/objection.ts';
import { Stop } from '#kit/http/stop.ts';
import { grantedLabelField } from '../../candidature/candidatures/label-field.component.ts';
import { findLabelRequest } from '../../candidature/candidatures/label-request.queries.ts';
import { afterSignature, toTeam } from '../../candidature/candidatures/mailed.component.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { forStep } from '../../candidature/candidatures/route-guards.page.ts';
import type { DecisionOutcome } from '../../model/advice.rules.ts';
import { type ChainStep, mandateFor } from '../../model/approval-chain.rules.ts';
import { periodEnd } from '../../model/label-deadlines.rules.ts';
import type { NamedLabel } from '../../model/label-request.rules.ts';
import {
  type FirstDraft,
  outcomesFor,
  outcomesFrom,
  overallKey,
  periodOf,
  readDecisionForm,
  reasonMax,
} from './decision.rules.ts';
import { keepAct } from './document.page.ts';
import { writeDecision } from './draft.actions.ts';
import { decisionPath, fileOfVisit } from './forms.page.ts';
import { LabelLimits, limitsOf, type ShownLimit } from './label-limit.page.tsx';
import { letterQuestions, readLetter } from './letter.page.tsx';
import { decisionPlace, signerNotice } from './mail-link.page.ts';
import { decisionWords, withdrawalWords, writeDecisionRefusals, writeDecisionWords } from './messages.ts';
import { reasonHeading, reasonWords } from './names.messages.ts';
import { hintWithTerm } from './next-term.messages.ts';
import { type NextTerm, nextTerm } from './next-term.rules.ts';
import { chainFor, type DecisionFile, presentText, stepsToWrite, writtenChains } from './queries.ts';
import { decisionRecord, startingText } from './record.queries.ts';
import { signDecision } from './signing.actions.ts';
import { outcomeNames } from './team.messages.ts';

interface Writing extends DecisionFile {
  readonly steps: readonly ChainStep[];
  readonly start: FirstDraft | null;
  readonly asked: NamedLabel | null;
  /** The form was opened on a draft that has since been signed or dropped: a merge would empty it. */
  readonly isGone: boolean;
  readonly limits: readonly ShownLimit[];
  readonly letters: readonly Question[];
}

/** /decisions/:slug/projet: saves the draft, and sends it for approval when asked to and nothing is missing. */
export const decisionDraft = actScreens<Writing, string, unknown>({
  load: async (visit) => {
    const { ctx, viewer } = visit;
    const file = await fileOfVisit(visit);
    const { draft, candidature } = file;
    const steps = stepsToWrite(
      draft?.steps,
      chainFor(await writtenChains(ctx), candidature.call.slug),
      viewer,
    );
    // Whoever does not write has the draft on the page of the decision; a refused act is told why all the same.
    if (visit.request.method !== 'POST' && mandateFor(steps[0], viewer) === null) throw new Stop('FORBIDDEN');
    const start = startingText(file, await decisionRecord(ctx, candidature));
    const asked = (await findLabelRequest(ctx, candidature.id)).chosen;
    const seen = visit.request.method === 'POST' ? Number((await visit.form()).text('seen')) : 0;
    const limits = await limitsOf(visit, [candidature]);
    const letters = await letterQuestions(forStep(visit, steps[0]));
    return { ...file, steps, limits, letters, start, asked, isGone: !draft && seen > 0 };
  },
  reloads: true,
  checksVersion: true,
  page: (visit, { candidature, draft, steps, start, asked, isGone, limits, letters }) => {
    const { lang } = visit;
    const w = inLang(writeDecisionWords, lang);
    const text = draft && presentText(draft);
    const reasons = (start?.reasons ?? []).flatMap((one) => [
      [`side-${one.criterion}`, one.weighs],
      [`reason-${one.criterion}`, one.text],
    ]);
    const period = outcomesFor(candidature).map(periodOf).find(Boolean) ?? null;
    const term =
      period &&
      nextTerm(candidature.label, civilDay(visit.ctx.now()), (day) =>
        periodEnd(candidature.call.content.parameters, period, day),
      );
    const { outcome, until, grounds } = decisionQuestions(lang, candidature, term);
    const stored = {
      outcome: start?.outcome,
      label: (start?.label ?? asked)?.key,
      until: text ? text.until : (term?.proposed ?? undefined),
      recommendations: start?.recommendations,
      considerations: text?.considerations,
      ...Object.fromEntries(reasons),
      ...(text?.letter && { [`${text.letter.kind}Template`]: text.letter.id }),
    };
    return {
      title: w.title,
      lead: outcomesFrom(candidature.state).includes('revoked')
        ? `${withdrawalWords.how[lang]} ${w.lead}`
        : w.lead,
      crumbs: [
        { path: '/decisions', label: decisionWords.title[lang] },
        { path: decisionPath(visit), label: candidature.title[lang] },
      ],
      before: <LabelLimits visit={visit} limits={limits} />,
      intro: start && !draft && reasonWords.fromOpinion[lang],
      hidden: { seen: String(text?.version ?? 0) },
      saved: isGone ? undefined : stored,
      questions: [
        outcome,
        ...labelFieldOf(candidature, asked).parts.questions('', lang),
        until,
        ...grounds,
        ...letters,
      ],
      button: [
        { label: steps.length === 1 ? w.handOnAlone : w.handOn, name: 'act', value: 'hand-on' },
        { label: w.save, name: 'act', value: 'save', kind: 'secondary' },
      ],
    };
  },
  mails: async (visit) => afterSignature(await toTeam(visit)),
  act: async (asked, { candidature, steps }, { form }) => {
    const visit = forStep(asked, steps[0]);
    const { ctx, viewer } = visit;
    const { slug } = candidature;
    const { text, faults } = readDecisionForm(form, candidature.call.content.criteria);
    const letter = await readLetter(visit, form, text.outcome);
    const chosen = await readValues(labelFieldOf(candidature, null), {
      form,
      lang: visit.lang,
      today: civilDay(ctx.now()),
    });
    if (faults.length > 0 || !letter.ok || !chosen.ok)
      return refuse<Objection>(
        ...faults,
        ...(letter.ok ? [] : letter.refusals),
        ...(chosen.ok ? [] : chosen.refusals),
      );
    const seen = Number(form.text('seen'));
    const saved = await writeDecision(ctx, viewer, {
      slug,
      text: { ...text, ...chosen.value, letter: letter.value },
      seen,
    });
    if (!saved.ok || form.text('act') !== 'hand-on') return saved;
    const { version } = saved.value;
    const approval = { answer: 'approved', comment: '', place: decisionPlace(visit, candidature) } as const;
    const next = signerNotice(visit, candidature);
    const handed = await signDecision(ctx, viewer, { ...approval, slug, version, next }, keepAct(visit));
    return handed.ok ? handed : refuse<string>('SAVED_ONLY', ...handed.refusals);
  },
  refusals: {
    ...writeDecisionRefusals,
    ...letterRefusals,
    TEXT_CHANGED: formWords.changedSinceOpened,
    SAVED_ONLY: writeDecisionWords.saved,
  },
});

function labelFieldOf(
  candidature: Candidature,
  asked: NamedLabel | null,
): FormField<{ label: NamedLabel | null }> {
  const label = grantedLabelField(candidature.call.content, asked).when('outcome', ['labelled']);
  return ask.group({ label: label.askedIf(outcomesFor(candidature).includes('labelled')) });
}

export function outcomeChoice(value: DecisionOutcome, lang: Lang): Choice {
  return { value, label: outcomeNames[value][lang].replace(/^./, (first) => first.toUpperCase()) };
}

interface DecisionQuestions {
  readonly outcome: Question & { readonly choices: readonly Choice[] };
  readonly until: Question;
  readonly grounds: readonly Question[];
}

export function decisionQuestions(
  lang: Lang,
  candidature: Candidature,
  term: NextTerm | null = null,
): DecisionQuestions {
  const w = inLang(writeDecisionWords, lang);
  const untilHint = term ? hintWithTerm(w.untilHint, term, lang) : w.untilHint;
  const outcomes = outcomesFor(candidature).map((value) => outcomeChoice(value, lang));
  const sides = [
    { value: 'for', label: w.sideFor },
    { value: 'against', label: w.sideAgainst },
  ];
  const call = candidature.call.content;
  const criteria = [{ key: overallKey }, ...call.criteria].map(
    ({ key }): Question => ({
      kind: 'group',
      name: key,
      label: reasonHeading(call, key, lang),
      questions: [
        { kind: 'choice', name: `side-${key}`, label: w.side, prompt: w.sideNone, choices: sides },
        { kind: 'long', name: `reason-${key}`, label: w.reason, maxlength: reasonMax },
      ],
    }),
  );
  return {
    outcome: { kind: 'radio', name: 'outcome', label: w.outcome, choices: outcomes },
    until: { kind: 'day', name: 'until', label: w.until, hint: untilHint, optional: true },
    grounds: [
      { kind: 'section', name: 'criteria', label: w.criteria, hint: w.criteriaHint, questions: criteria },
      { kind: 'long', name: 'recommendations', label: w.recommendations, hint: w.recommendationsHint },
      {
        kind: 'long',
        name: 'considerations',
        label: w.considerations,
        hint: w.considerationsHint,
        optional: true,
        maxlength: reasonMax,
      },
    ],
  };
}
