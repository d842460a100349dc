import { inLang, type Lang } from '#kit/base/i18n.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { actorFieldNames, importFieldNames } from '../actors/fields.messages.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { kinds, layers } from '../core/vocabulary.rules.ts';
import type { ActorField } from '../model/actor-fields.rules.ts';
import { fieldText } from '../model/subdomain.rules.ts';
import { givenSource } from '../sources/form.page.ts';
import { sourceQuestions } from '../sources/questions.page.ts';
import { type SaveActorCode, type SavedActor, saveActor } from './actions.ts';
import { editRefusals, editWords } from './messages.ts';
import { type EditableActor, editableActor } from './queries.ts';
import { actorFormValues, domainBox } from './rules.ts';

/** /acteurs/nouveau and /acteurs/:slug/modifier: one form for all the facts of an actor. */
export const actorForm: ActScreens = actScreens<EditableActor, SaveActorCode, SavedActor>({
  load: ({ ctx, params }) => editableActor(ctx, params['slug'] ?? null),
  page: ({ lang }, actor) => {
    const w = inLang(editWords, lang);
    const { profile } = actor;
    const distinct: Question = { kind: 'tick', name: 'distinct', label: w.distinct, optional: true };
    const source: Question = {
      ...sourceQuestions(lang, true),
      label: w.citeSource,
      hint: w.sourceHint,
      folded: 'always',
    };
    return {
      title: profile ? w.edit : w.add,
      lead: profile ? w.editLead : w.addLead,
      crumbs: directoryCrumbs(lang, profile),
      questions: [...factQuestions(actor, lang), source, ...(profile ? [] : [distinct])],
      values: {
        ...actorFormValues(actor.shown, lang),
      },
      hidden: { version: actor.version },
      button: w.save,
    };
  },
  act: ({ ctx, viewer }, { profile }, { form, once }) =>
    saveActor(ctx, viewer, { slug: profile?.slug ?? null, form, source: givenSource(form), once }),
  refusals: editRefusals,
  next: ({ slug }) => `/acteurs/${slug}`,
});

function factQuestions({ domains }: EditableActor, lang: Lang): Question[] {
  const w = inLang(editWords, lang);
  const names = inLang(actorFieldNames, lang);
  const optional = (name: ActorField, kind: 'text' | 'long' | 'date', hint = ''): Question => ({
    kind,
    name,
    label: names[name],
    hint,
    optional: true,
  });
  const folded = (name: string, label: string, questions: Question[]): Question => ({
    kind: 'group',
    name,
    label,
    folded: 'always',
    questions,
  });
  const postcode = importFieldNames.postcode[lang];
  return [
    { kind: 'text', name: 'name', label: names.name },
    { kind: 'choice', name: 'kind', label: names.kind, choices: choicesOf(inLang(kinds, lang)) },
    optional('summary_fr', 'long'),
    optional('commune', 'text'),
    optional('website', 'text'),
    optional('siren', 'text'),
    folded(
      'domains',
      names.domains,
      domains.map((one) => ({
        kind: 'tick',
        name: domainBox(one),
        label: fieldText(one, lang),
        optional: true,
      })),
    ),
    folded('place', w.place, [
      { kind: 'number', name: 'postcode', label: postcode, hint: w.postcodeHint, optional: true },
      optional('position', 'text', w.positionHint),
    ]),
    folded('more', w.more, [
      optional('summary_en', 'long'),
      optional('other_names', 'long', w.onePerLine),
      optional('active_from', 'date', w.dateHint),
      optional('active_until', 'date'),
      {
        kind: 'choice',
        name: 'layer',
        label: names.layer,
        choices: choicesOf(inLang(layers, lang)),
        optional: true,
      },
      optional('inclusion', 'long', w.inclusionHint),
    ]),
  ];
}
