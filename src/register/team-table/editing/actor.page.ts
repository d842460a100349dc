import { cached } from '#journal/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { fieldQuestion, formValue } from '#kit/fields/form.ts';
import { type ActPage, type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { editRefusals, editWords } from '#register/actors/actors/editing.messages.ts';
import { importFieldNames } from '#register/actors/actors/fields.messages.ts';
import { abroadKeys } from '#register/actors/core/country.rules.ts';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { addressedActor, cacheKey, type Reader } from '#register/actors/core/territory.queries.ts';
import { visibilityKey } from '#register/actors/core/visibility.rules.ts';
import { withChange } from '#register/actors/fields/change.rules.ts';
import { fieldText } from '#register/actors/model/subdomain.rules.ts';
import { givenSource } from '#register/actors/sources/form.page.ts';
import { sourceQuestions } from '#register/actors/sources/questions.page.ts';
import { type SaveActorCode, type SavedActor, saveActor } from './actions.ts';
import { type EditableActor, editableActor } from './queries.ts';
import { actorFormChanges, actorFormValues, domainBox, isWrittenByField } from './rules.ts';

/** Saving checks the actor again under its lock, so it need not repeat the read that drew the form. */
const lastEditable = cached<Reader, [slug: string | null], EditableActor | null>({
  key: cacheKey,
  load: editableActor,
});

const loadedBefore = new WeakSet<URL>();

/** The address's guard has just read the journal's last row. After a refusal, that may be out of date. */
async function loadActor(visit: Visit): Promise<EditableActor> {
  const slug = visit.params['slug'] ?? null;
  const isFirst = slug !== null && !visit.ctx.pageRead && !loadedBefore.has(visit.url);
  loadedBefore.add(visit.url);
  const head = isFirst && (await addressedActor(visit, slug)).head;
  const ctx = head ? { ...visit.ctx, pageRead: { isOver: false, head } } : visit.ctx;
  return found(await lastEditable(ctx, slug));
}

const pageOf = memoize((actor: EditableActor, lang: Lang): ActPage => {
  const w = inLang(editWords, lang);
  const { profile } = actor;
  const own = actor.fields.filter((field) => isWrittenByField(field) && !field.isOutOfForms);
  const ticked = own.filter((field) => field.many).map((field) => field.key);
  const distinct: Question = { kind: 'tick', name: 'distinct', label: w.distinct, optional: true };
  const values = {
    ...actorFormValues(actor.shown, lang),
    ...Object.fromEntries(own.map((field) => [field.key, formValue(field, field.read(actor.stored), lang)])),
  };
  return {
    title: profile ? w.edit : w.add,
    lead: profile ? w.editLead : w.addLead,
    crumbs: directoryCrumbs(lang, profile),
    questions: [...factQuestions(actor, lang), sourceQuestions(lang), ...(profile ? [] : [distinct])],
    ...(profile ? { saved: values } : { values }),
    hidden: {
      version: actor.version,
      ...(ticked.length > 0 && { ticked: ticked.join(' ') }),
    },
    button: w.save,
  };
});

/** /acteurs/nouveau and /acteurs/:slug/modifier: one form for all the facts of an actor. */
export const actorForm: ActScreens = actScreens<EditableActor, SaveActorCode, SavedActor>({
  load: loadActor,
  checksVersion: true,
  reloads: true,
  page: ({ lang }, actor) => pageOf(actor, lang),
  act: ({ ctx, viewer, lang }, loaded, { form, once }) =>
    saveActor(ctx, viewer, {
      slug: loaded.profile?.slug ?? null,
      loaded,
      changes: (actor) => actorFormChanges(form, actor, lang),
      source: givenSource(form),
      once,
    }),
  refusals: editRefusals,
  next: ({ slug, changeId }) => withChange(`/acteurs/${slug}`, changeId),
});

/** A shipped field that is not named here is asked under « Autres informations ». */
const mainKeys = ['name', 'kind', 'summary_fr', 'commune', 'website', 'siren', visibilityKey];
const moreKeys = ['summary_en', 'other_names', 'active_from', 'active_until', 'layer', 'inclusion'];

function factQuestions({ fields, domains, domainNames }: EditableActor, lang: Lang): Question[] {
  const w = inLang(editWords, lang);
  const hints: Readonly<Record<string, string>> = {
    [visibilityKey]: w.visibilityHint,
    position: w.positionHint,
    city: w.cityHint,
    other_names: w.onePerLine,
    active_from: w.dateHint,
    inclusion: w.inclusionHint,
  };
  const ask = (keys: readonly string[]): Question[] =>
    keys
      .flatMap((key) => fields.filter((field) => field.key === key))
      .map((field) =>
        fieldQuestion(field, lang, field.own && !field.public ? w.privateHint : hints[field.key]),
      );
  const folded = (name: string, label: string, questions: Question[]): Question => ({
    kind: 'group',
    name,
    label,
    folded: 'always',
    questions,
  });
  const placed = [...mainKeys, ...moreKeys, ...abroadKeys, 'domains', 'position'];
  const others = fields
    .filter((field) => !field.own && !placed.includes(field.key))
    .map((field) => field.key);
  const postcode = importFieldNames.postcode[lang];
  return [
    ...ask([
      ...mainKeys,
      ...fields.filter((field) => field.own && !field.isOutOfForms).map((field) => field.key),
    ]),
    folded(
      'domains',
      importFieldNames.domains[lang],
      domains.map((one) => ({
        kind: 'tick',
        name: domainBox(one),
        label: domainNames.get(one)?.[lang] ?? fieldText(one, lang),
        optional: true,
      })),
    ),
    folded('place', w.place, [
      { kind: 'number', name: 'postcode', label: postcode, hint: w.postcodeHint, optional: true },
      ...ask(['position']),
    ]),
    folded('abroad', w.abroad, ask(abroadKeys)),
    folded('more', w.more, ask([...moreKeys, ...others])),
  ];
}
