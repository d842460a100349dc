import { inLang, type Lang } from '#kit/base/i18n.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { readForm } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import { draftCallWords } from '../calls/editor.messages.ts';
import { findCandidature, pastSources } from '../candidatures/queries.ts';
import { pastWords } from '../core/past.messages.ts';
import { candidatureFor } from '../core/permissions.ts';
import { sourceMarks } from '../model/past-step.rules.ts';
import { amendCommitment, takeCommitment } from './actions.ts';
import { amendmentForm, amendmentKinds, commitmentForm, commitmentKinds } from './commitment-form.rules.ts';
import { commitmentRefusals, commitmentWords } from './messages.ts';

export function commitmentsPath(slug: string): string {
  return `/candidatures/${slug}/dossier/engagements`;
}

export function commitmentQuestions(lang: Lang): Question[] {
  const w = inLang(commitmentWords, lang);
  const kinds = commitmentKinds.map((kind) => ({ value: kind, label: w[kind] }));
  return [
    { kind: 'long', name: 'wording', label: w.wording, hint: w.wordingHint, maxlength: 1000 },
    { kind: 'long', name: 'wording_en', label: w.wordingEn, optional: true, maxlength: 1000 },
    { kind: 'text', name: 'owner', label: w.owner, hint: w.ownerHint, maxlength: 200 },
    { kind: 'choice', name: 'kind', label: w.kind, width: 'medium', choices: kinds },
    { kind: 'amount', name: 'amount', label: w.amount, hint: w.amountHint, optional: true },
    { kind: 'date', name: 'due', label: w.due, hint: w.dateHint, optional: true },
  ];
}

/** A new commitment: words, who, nature, amount and date if known. */
export const newCommitment = declareForm({
  load: ({ params }) => params['slug'] ?? '',
  form: ({ lang }, slug) => {
    const w = inLang(commitmentWords, lang);
    return {
      path: commitmentsPath(slug),
      questions: commitmentQuestions(lang),
      button: w.add,
    };
  },
  act: async ({ ctx, viewer }, slug, { form, once }) => {
    const read = readForm(form, commitmentForm);
    return read.ok ? takeCommitment(ctx, viewer, { slug, draft: read.value, once }) : read;
  },
  refusals: commitmentRefusals,
  back: (_, slug) => commitmentsPath(slug),
});

/** What happened to a commitment since. */
export const newAmendment = declareForm({
  load: async ({ ctx, viewer, params: { slug = '', id = '' } }) => {
    await candidatureFor(ctx, viewer, 'commitment.manage', slug);
    return { slug, id, sources: await pastSources(ctx, found(await findCandidature(ctx, slug))) };
  },
  form: ({ lang }, { slug, id, sources }) => {
    const w = inLang(commitmentWords, lang);
    const marks = inLang(draftCallWords, lang);
    return {
      path: `${commitmentsPath(slug)}/${id}`,
      intro: w.amendHint,
      questions: [
        {
          kind: 'choice',
          name: 'what',
          label: w.what,
          width: 'medium',
          choices: amendmentKinds.map((kind) => ({ value: kind, label: w[kind] })),
        },
        { kind: 'date', name: 'at', label: w.at, hint: w.dateHint },
        { kind: 'long', name: 'words', label: w.words, maxlength: 1000 },
        { kind: 'long', name: 'words_en', label: w.wordingEn, optional: true, maxlength: 1000 },
        { kind: 'amount', name: 'amount', label: w.amount, optional: true },
        { kind: 'date', name: 'due', label: w.newDue, hint: w.dateHint, optional: true },
        {
          kind: 'choice',
          name: 'source',
          label: pastWords.source[lang],
          hint: w.sourceHint,
          optional: true,
          prompt: w.noSource,
          choices: sources.map((one) => ({ value: one.id, label: `${one.publisher}, ${one.title[lang]}` })),
        },
        {
          kind: 'choice',
          name: 'mark',
          label: marks.mark,
          prompt: false,
          choices: sourceMarks.map((value) => ({ value, label: marks[`mark${value}`] })),
        },
      ],
      button: w.amend,
    };
  },
  act: async ({ ctx, viewer }, { slug, id }, { form, once }) => {
    const read = readForm(form, amendmentForm);
    return read.ok
      ? amendCommitment(ctx, viewer, { slug, commitmentId: id, amendment: read.value, once })
      : read;
  },
  refusals: commitmentRefusals,
  faultFields: { AMOUNT_NOT_FOR_KIND: 'amount', SOURCE_UNKNOWN: 'source' },
  back: (_, { slug, id }) => `${commitmentsPath(slug)}/${id}`,
});
