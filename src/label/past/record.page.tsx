import { Corrections } from '#evidence/parts.tsx';
import { withdrawalsOf } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { formWords } from '#kit/forms/messages.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { draftCallWords } from '../calls/editor.messages.ts';
import { publicCrumbs } from '../candidatures/navigation.component.tsx';
import { type Candidature, pastSources } from '../candidatures/queries.ts';
import { commitmentKinds } from '../commitments/commitment-form.rules.ts';
import { commitmentWords } from '../commitments/messages.ts';
import { eventNames } from '../core/messages.ts';
import { pastRefusals, pastWords } from '../core/past.messages.ts';
import { labelPermissions } from '../core/permissions.ts';
import { callItems } from '../model/call-items.rules.ts';
import { pastMoves, sourceMarks } from '../model/past-step.rules.ts';
import { labelsWords } from '../network/messages.ts';
import {
  type IdentityChoices,
  identityChoices,
  pastCandidature,
  recordPastCandidature,
  recordPastCommitment,
  recordPastStep,
} from './actions.ts';
import { importWords } from './import.messages.ts';
import { importsPath } from './paths.rules.ts';

const load = ({ ctx, viewer, params }: Visit): Promise<Candidature> =>
  pastCandidature(ctx, viewer, params['slug'] ?? '');

/** Without the territories whose team this person belongs to. */
export async function offeredChoices({ ctx, viewer }: Visit): Promise<IdentityChoices> {
  const { calls, territories } = await identityChoices(ctx);
  return {
    calls,
    territories: territories.filter(
      ({ id }) => !mayWithAny(viewer, labelPermissions, 'candidature.edit', id),
    ),
  };
}

export function identityQuestions(lang: Lang, { calls, territories }: IdentityChoices): Question[] {
  const w = inLang(pastWords, lang);
  return [
    { kind: 'said', name: 'title', label: w.name },
    {
      kind: 'choice',
      name: 'call',
      label: w.call,
      hint: w.callHint,
      optional: true,
      choices: calls.map((one) => ({ value: one.slug, label: one.name[lang] })),
    },
    {
      kind: 'picker',
      name: 'territory',
      label: w.territory,
      hint: w.territoryHint,
      optional: true,
      choices: territories.map((one) => ({ value: one.id, label: one.name })),
    },
    { kind: 'text', name: 'carrier', label: w.carrier, optional: true },
    { kind: 'text', name: 'departments', label: w.departments, optional: true },
    { kind: 'said', name: 'about', label: w.about, optional: true },
  ];
}

/** /labels/anterieurs */
export const pastCandidatureForm = actScreens({
  load: async (visit) => ({
    choices: await offeredChoices(visit),
    withdrawals: await withdrawalsOf(visit.ctx, 'label/candidature'),
  }),
  page: (visit, { choices, withdrawals }) => {
    const { lang } = visit;
    return {
      title: pastWords.title[lang],
      lead: pastWords.lead[lang],
      crumbs: [{ path: '/labels', label: labelsWords.title[lang] }],
      before: (
        <p>
          <a href={visit.href(importsPath)}>{importWords.title[lang]}</a>
        </p>
      ),
      values: { event: 'labelled', call: choices.calls.length === 1 ? choices.calls[0]?.slug : '' },
      questions: [...identityQuestions(lang, choices), ...stepQuestions(lang, null)],
      after: <Corrections visit={visit} corrections={withdrawals} caption="withdrawals" mayEdit />,
    };
  },
  act: ({ ctx, viewer }, _, sent) => recordPastCandidature(ctx, viewer, sent),
  next: (slug) => `/candidatures/${slug}`,
  refusals: pastRefusals,
});

/** /labels/anterieurs/:slug */
export const pastStepForm = actScreens({
  load,
  page: ({ lang }, past) => ({
    title: pastWords.addStep[lang],
    lead: pastWords.lead[lang],
    crumbs: publicCrumbs(lang, past.slug, past.title),
    closed: pastMoves(past.state).length === 0 ? pastWords.ended[lang] : null,
    questions: stepQuestions(lang, past),
  }),
  act: ({ ctx, viewer }, { slug }, sent) => recordPastStep(ctx, viewer, slug, sent),
  refusals: pastRefusals,
});

/** /labels/anterieurs/:slug/engagement */
export const pastCommitmentForm = actScreens({
  load: async (visit) => {
    const past = await load(visit);
    return { past, sources: await pastSources(visit.ctx, past) };
  },
  page: ({ lang }, { past, sources }) => {
    const w = inLang(pastWords, lang);
    return {
      title: w.addCommitment,
      lead: w.commitmentLead,
      crumbs: publicCrumbs(lang, past.slug, past.title),
      closed: sources.length === 0 ? w.noSource : null,
      questions: commitmentQuestions(lang, sources),
    };
  },
  act: ({ ctx, viewer }, { past }, sent) => recordPastCommitment(ctx, viewer, past.slug, sent),
  refusals: pastRefusals,
});

export function commitmentQuestions(
  lang: Lang,
  sources: Awaited<ReturnType<typeof pastSources>>,
): Question[] {
  const w = inLang(pastWords, lang);
  const c = inLang(commitmentWords, lang);
  return [
    { kind: 'said', name: 'wording', label: w.text },
    { kind: 'text', name: 'owner', label: c.owner },
    {
      kind: 'choice',
      name: 'kind',
      label: c.kind,
      choices: commitmentKinds.map((value) => ({ value, label: c[value] })),
    },
    { kind: 'date', name: 'date', label: w.date, hint: w.dateHint, optional: true },
    { kind: 'amount', name: 'amount', label: c.amount, optional: true },
    { kind: 'said', name: 'amountReason', label: w.amountReason, optional: true },
    { kind: 'date', name: 'due', label: c.due, hint: w.dateHint, optional: true },
    { kind: 'said', name: 'dueWords', label: w.dueWords, optional: true },
    {
      kind: 'choice',
      name: 'source',
      label: w.source,
      choices: sources.map((one) => ({ value: one.id, label: `${one.publisher}, ${one.title[lang]}` })),
    },
    markQuestion(lang),
    { kind: 'said', name: 'note', label: w.note, optional: true },
  ];
}

export function markQuestion(lang: Lang): Question {
  const w = inLang(draftCallWords, lang);
  return {
    kind: 'choice',
    name: 'mark',
    label: w.mark,
    choices: sourceMarks.map((value) => ({ value, label: w[`mark${value}`] })),
  };
}

export function stepQuestions(lang: Lang, past: Candidature | null): Question[] {
  const w = inLang(pastWords, lang);
  // A waiver names an item of the call, which the first form does not know yet.
  const events = pastMoves(past?.state ?? null)
    .map((one) => one.event)
    .filter((event) => past || event !== 'item_waived');
  const items =
    past && events.includes('item_waived')
      ? callItems(past.call.content).map((one) => ({ value: one.key, label: one.name[lang] }))
      : [];
  const source: Question[] = [
    { kind: 'text', name: 'name', label: w.sourceName },
    { kind: 'text', name: 'url', label: w.url, optional: true },
    markQuestion(lang),
  ];
  const rows = (name: keyof typeof w, questions: Question[]): Question => ({
    kind: 'rows',
    name,
    label: w[name],
    more: draftCallWords.add[lang](w[name].toLowerCase()),
    optional: name !== 'source',
    questions,
  });
  const usual: Question[] = [
    { kind: 'choice', name: 'event', label: w.event, choices: choicesOf(inLang(eventNames, lang), events) },
    { kind: 'date', name: 'date', label: w.date, hint: w.dateHint, optional: true },
    { kind: 'said', name: 'basis', label: w.basis },
    rows('source', source),
    { kind: 'date', name: 'until', label: w.until, hint: w.dateHint, optional: true },
    ...(items.length > 0
      ? [
          {
            kind: 'choice',
            name: 'item',
            label: w.item,
            choices: items,
            prompt: formWords.choose[lang],
            when: { name: 'event', is: ['item_waived'] },
          } as const,
        ]
      : []),
  ];
  const details: Question[] = [
    { kind: 'tick', name: 'outsideCall', label: w.outsideCall },
    { kind: 'tick', name: 'thematic', label: w.thematic },
    { kind: 'said', name: 'dateWords', label: w.dateWords, optional: true },
    { kind: 'said', name: 'by', label: w.by, optional: true },
    rows('participant', [{ kind: 'said', name: 'role', label: w.role }]),
    rows('note', [{ kind: 'said', name: 'text', label: w.text }]),
    rows('quote', [
      { kind: 'text', name: 'text', label: w.text },
      { kind: 'said', name: 'by', label: w.by },
      ...source,
    ]),
    rows('rival', [{ kind: 'date', name: 'date', label: w.date, hint: w.dateHint }, ...source]),
  ];
  return [...usual, { kind: 'group', name: 'details', label: w.details, folded: true, questions: details }];
}
