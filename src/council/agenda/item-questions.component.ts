import type { Lang } from '#kit/base/i18n.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Choice } from '#kit/forms/fields.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { actsMatters } from '../law/acts-matter.rules.ts';
import { itemNatures } from '../law/dated-law.rules.ts';
import { kindChoices, kindQuestionWords } from '../law/item-kind.messages.ts';
import { fillsPosts, itemKinds, postLengthMax } from '../law/item-kind.rules.ts';
import type { ProfileName } from '../law/profile.rules.ts';
import { preparationWords } from './messages.ts';

/** What is asked about an agenda item. */
export function itemQuestions(lang: Lang, profile: ProfileName, dossiers: readonly Choice[]): Question[] {
  const w = inLang(preparationWords, lang);
  const matters = actsMatters.map(({ code, name }) => ({ value: code, label: `${code} ${name[lang]}` }));
  return [
    { kind: 'text', name: 'titleFr', label: w.titleFr, maxlength: 300 },
    { kind: 'text', name: 'titleEn', label: w.titleEn, hint: w.titleEnHint, optional: true, maxlength: 300 },
    ...kindQuestions(lang),
    { kind: 'long', name: 'object', label: w.object, hint: w.objectHint, maxlength: 2000 },
    { kind: 'text', name: 'rapporteur', label: w.rapporteur, optional: true, maxlength: 200 },
    {
      kind: 'picker',
      name: 'subject',
      label: w.subject,
      hint: w.subjectHint,
      optional: true,
      choices: dossiers,
      prompt: w.subjectNone,
    },
    {
      kind: 'choice',
      name: 'matterCode',
      label: w.matter,
      optional: true,
      choices: matters,
      prompt: w.matterNone,
    },
    ...(profile === 'association' ? [] : natureQuestions(lang, profile)),
  ];
}

/** The initial budget is asked with its notice period, below. */
function kindQuestions(lang: Lang): Question[] {
  const w = inLang(kindQuestionWords, lang);
  const kinds = itemKinds.filter((kind) => kind !== 'initial_budget');
  const when = { name: 'kind', is: kinds.filter(fillsPosts) };
  return [
    {
      kind: 'choice',
      name: 'kind',
      label: w.kind,
      hint: w.kindHint,
      prompt: false,
      choices: kindChoices(kinds, lang),
    },
    {
      kind: 'text',
      name: 'post',
      label: w.post,
      hint: w.postHint,
      optional: true,
      maxlength: postLengthMax,
      when,
    },
    { kind: 'number', name: 'posts', label: w.posts, hint: w.postsHint, optional: true, when },
  ];
}

/** What gives the item a notice of its own. A classified installation changes something only in a small commune. */
function natureQuestions(lang: Lang, profile: ProfileName): Question[] {
  const w = inLang(preparationWords, lang);
  const natures = itemNatures.filter((one) => one === 'initial_budget' || profile === 'commune_under_3500');
  return [
    {
      kind: 'choice',
      name: 'nature',
      label: w.nature,
      hint: w.natureHint,
      optional: true,
      choices: natures.map((value) => ({ value, label: w[value] })),
      prompt: w.natureNone,
    },
    {
      kind: 'day',
      name: 'budgetSentOn',
      label: w.budgetSentOn,
      hint: w.budgetSentOnHint,
      optional: true,
      when: { name: 'nature', is: ['initial_budget'] },
    },
  ];
}
