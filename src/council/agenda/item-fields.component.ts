// What is asked about an agenda item.
import { ask } from '#kit/fields/ask.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import type { FormFields } from '#kit/fields/grouped-fields.ts';
import type { Choice } from '#kit/forms/fields.tsx';
import { matterField } from '../law/acts-matter.component.ts';
import { itemNatures } from '../law/dated-law.rules.ts';
import { itemKindWords, kindQuestionWords } from '../law/item-kind.messages.ts';
import { fillsPosts, itemKinds, postLengthMax } from '../law/item-kind.rules.ts';
import type { ProfileName } from '../law/profile.rules.ts';
import { type ItemTyped, subjectIn } from './form.rules.ts';
import { preparationWords } from './messages.ts';
import { titleFields } from './sitting-fields.component.ts';

const w = { ...preparationWords, ...kindQuestionWords };

export function noteField(
  label: Label,
  look: { readonly lines: number; readonly hint?: Label },
): FormField<string> {
  return ask.markdown(label, { ...look, max: 50_000 });
}

/** The initial budget is asked with its notice period, below. */
const askedKinds = itemKinds.filter((kind) => kind !== 'initial_budget');
const kindsWithPosts = askedKinds.filter(fillsPosts);

const kindFields: Required<FormFields<Pick<ItemTyped, 'kind' | 'post' | 'posts'>>> = {
  kind: ask
    .choice(w.kind, itemKindWords, { among: itemKinds })
    .ifBlank(undefined)
    .askedAs(ask.choice(w.kind, itemKindWords, { among: askedKinds, hint: w.kindHint, prompt: false })),
  post: ask
    .text(w.post, { max: 2000 })
    .map((text) => text.replace(/\s+/g, ' '), String)
    .askedAs(ask.text(w.post, { hint: w.postHint, max: postLengthMax }))
    .optional()
    .shownWhen('kind', kindsWithPosts),
  posts: ask
    .integer(w.posts, { hint: w.postsHint })
    .asText()
    .map((text) => (/^\d{1,3}$/.test(text) ? Number(text) : null), String)
    .or(1)
    .shownWhen('kind', kindsWithPosts),
};

/** What gives the item a notice of its own. A classified installation changes something only in a small commune. */
function natureFields(
  profile: ProfileName,
): Required<FormFields<Pick<ItemTyped, 'nature' | 'budgetSentOn'>>> {
  const names = { initial_budget: w.initial_budget, classified_installation: w.classified_installation };
  const among = itemNatures.filter((one) => one === 'initial_budget' || profile === 'commune_under_3500');
  return {
    nature: ask
      .choice(w.nature, names)
      .askedAs(ask.choice(w.nature, names, { among, hint: w.natureHint, prompt: w.natureNone }))
      .optional()
      .askedIf(profile !== 'association'),
    budgetSentOn: ask
      .day(w.budgetSentOn, { hint: w.budgetSentOnHint })
      .check((day) => day < '1990' && 'DAY_INVALID')
      .optional()
      .shownWhen('nature', ['initial_budget'])
      .askedIf(profile !== 'association'),
  };
}

/** Only a new item is asked for its note: afterwards the note has its own form. */
export function itemFields(
  profile: ProfileName,
  dossiers: readonly Choice[],
  { isNew }: { readonly isNew: boolean },
): FormField<ItemTyped> {
  const hint = profile === 'commune_under_3500' ? w.noteSmallCommune : w.noteLater;
  return ask.group<ItemTyped>({
    ...titleFields,
    ...kindFields,
    object: ask.long(w.object, { hint: w.objectHint, max: 2000 }).codes({ REQUIRED: 'OBJECT_REQUIRED' }),
    rapporteur: ask.text(w.rapporteur, { max: 200 }).optional(),
    subject: ask
      .one(w.subject, dossiers, (one) => one, { kind: 'picker', hint: w.subjectHint, prompt: w.subjectNone })
      .asText()
      .parse(subjectIn, 'SUBJECT_INVALID', String)
      .optional(),
    matterCode: matterField(w.matter, { prompt: w.matterNone }).optional(),
    ...natureFields(profile),
    note: noteField(w.note, { hint, lines: 6 }).optional().askedIf(isNew),
  });
}
