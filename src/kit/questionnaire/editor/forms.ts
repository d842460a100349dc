// The editor's forms. All are sent to its one address, and told apart by `act`.
import { inLang, type Lang } from '../../base/i18n.ts';
import { ok, refuse } from '../../base/result.ts';
import { fieldQuestion } from '../../fields/form.ts';
import { type DeclaredForm, declareForm, type Sent } from '../../forms/declare-form.tsx';
import { choicesOf } from '../../forms/questions.tsx';
import type { Form } from '../../http/form.ts';
import type { Objection } from '../../http/objection.ts';
import type { Visit } from '../../http/visit.ts';
import { testableFields } from '../conditions.ts';
import { allItems, answerTypes, type Item, isFile, limits, type Questionnaire } from '../definition.ts';
import { evaluateFilling, type Filling, openFilling } from '../filling.ts';
import { fillingQuestion, siretNote } from '../filling-view.tsx';
import {
  followAnswer,
  followQuestion,
  followRefusals,
  type Rewording,
  unansweredFollows,
  withProposedAnswers,
} from '../follow-question.ts';
import { kindNames, typeNames } from '../messages.ts';
import { isSlightChange } from '../rewording.ts';
import { grantLabel } from './budget-rules-form.ts';
import { conditionQuestions, conditionValues, readCondition } from './condition-form.ts';
import {
  asNewItem,
  checked,
  copyFrom,
  duplicate,
  type Edited,
  Keys,
  locate,
  move,
  publishable,
  remove,
  restore,
  withinLimits,
  withRule,
} from './edits.ts';
import { type ItemTarget, itemQuestions, itemValues, withItem } from './item-form.ts';
import { editorRefusals, editorWords } from './messages.ts';
import { type CopySource, type Edit, type Editing, type EditorOwner, fingerprintOf } from './owner.ts';
import { withPasted } from './paste.ts';
import { EditorReader, saidValues } from './reader.ts';

export type Keyed<Thing> = Thing & { readonly key: string };
export type Targeted<Thing> = Thing & { readonly target: ItemTarget; readonly posted?: Form };
export type Tried<Thing> = Thing & { readonly filling: Filling };
export type WithSources<Thing> = Thing & { readonly sources: readonly CopySource[] };

export function kindNamed(text: string | null): Item['kind'] | undefined {
  return (Object.keys(kindNames) as Item['kind'][]).find((one) => one === text);
}

export const rowActs = {
  up: (one: Questionnaire, key: string): Edited => move(one, key, -1),
  down: (one: Questionnaire, key: string): Edited => move(one, key, 1),
  duplicate,
  remove,
  restore,
} as const;

const pastedTypes = answerTypes.filter((one) => one !== 'choice' && one !== 'choices');

function refusalsOf<Thing extends Editing>(owner: EditorOwner<Thing>): EditorOwner<Thing>['refusals'] {
  return { ...owner.refusals, ...editorRefusals, ...followRefusals };
}

function saveChecked<Thing extends Editing>(
  owner: EditorOwner<Thing>,
  visit: Visit,
  thing: Thing,
  sent: Sent,
  edit: Edit,
): ReturnType<EditorOwner<Thing>['save']> {
  return owner.save(visit, thing, sent, (current) => {
    const edited = edit(current);
    if (thing.withoutFiles && edited.ok && edited.value.items.some(isFile))
      return refuse({ field: null, code: 'NO_FILES' });
    return edited.ok ? checked(current, edited.value, thing.ownFields, visit.lang) : edited;
  });
}

async function loadKeyed<Thing extends Editing>(
  owner: EditorOwner<Thing>,
  visit: Visit,
): Promise<Keyed<Thing>> {
  return { ...(await owner.load(visit)), key: (await visit.form()).text('key') };
}

/** The posted item, if it may have answers and now says something else. */
function replacedItems({
  questionnaire,
  published,
  isAnswered,
  target,
  posted,
}: Targeted<Editing>): Rewording[] {
  const item = locate(questionnaire, target.key)?.item;
  if (!posted || !item || !('required' in item)) return [];
  const answered = published ? locate(published, item.key)?.item : isAnswered && item;
  const now = (posted.text('labelFr') || posted.text('labelEn')).slice(0, limits.label);
  if (!answered || now === '' || [item, answered].some(({ label }) => isSlightChange(label.fr, now)))
    return [];
  return [{ id: item.key, was: item.label.fr, now }];
}

function withPostedItem(form: Form, thing: Targeted<Editing>, lang: Lang): Edited {
  const { posted = form, questionnaire, target } = thing;
  const replaced = replacedItems(thing);
  const unanswered: Objection[] = unansweredFollows(posted, replaced);
  const edited = withItem(form, target, { ...thing, lang });
  if (unanswered.length > 0) return refuse(...unanswered, ...(edited.ok ? [] : edited.refusals));
  const former = locate(questionnaire, target.key);
  const isNew = replaced.some((one) => !followAnswer(posted, one));
  if (!edited.ok || !former || !isNew) return edited;
  const added = asNewItem(edited.value, former);
  return added.ok && thing.keepsAnswered ? restore(added.value, target.key) : added;
}

export function itemForm<Thing extends Editing>(owner: EditorOwner<Thing>): DeclaredForm<Targeted<Thing>> {
  return declareForm<Targeted<Thing>, string, string>({
    refusals: refusalsOf(owner),
    load: async (visit) => {
      const [thing, form] = [await loadKeyed(owner, visit), await visit.form()];
      const parent = form.text('parent') || null;
      const kind = (parent === null && kindNamed(form.text('kind'))) || 'question';
      return { ...thing, target: { kind, key: thing.key, parent }, posted: form };
    },
    revise: (thing) => (thing.posted ? withProposedAnswers(thing.posted, replacedItems(thing)) : null),
    form: ({ lang }, thing) => {
      const w = inLang(editorWords, lang);
      const { kind, key, parent } = thing.target;
      const held = locate(thing.questionnaire, key);
      const isChained = kind === 'question' && !held;
      return {
        path: thing.path,
        hidden: {
          act: 'item',
          kind,
          key,
          parent: parent ?? '',
        },
        questions: [
          ...replacedItems(thing).map((one) => followQuestion(one, editorWords.followHint, lang)),
          ...itemQuestions(thing.target, { ...thing, lang }),
        ],
        ...(held
          ? { saved: itemValues(held, { ...thing, lang }) }
          : { values: { required: 'yes', open: 'yes', grantLabel: grantLabel.fr } }),
        button: [
          { label: kind === 'rows' && !held ? w.saveAndAddColumns : w.save },
          ...(isChained
            ? [{ label: w.saveAndAdd, kind: 'secondary', name: 'next', value: 'add' } as const]
            : []),
        ],
        // Turbo drops the fragment of a redirection, which leads back to the item.
        data: { turbo: 'false' },
      };
    },
    act: async (visit, thing, sent) => {
      let key = thing.target.key;
      const done = await saveChecked(owner, visit, thing, sent, (questionnaire) => {
        const edited = withPostedItem(sent.form, { ...thing, questionnaire }, visit.lang);
        if (edited.ok && !locate(edited.value, key))
          key = allItems(edited.value).find((item) => !locate(questionnaire, item.key))?.key ?? key;
        return edited;
      });
      if (!done.ok) return done;
      const parent = thing.target.kind === 'rows' && !thing.target.key ? key : thing.target.parent;
      if (parent !== key && !sent.form.text('next')) return ok(`${thing.path}#item-${key}`);
      return ok(`${thing.path}?ajout=question${parent ? `&tableau=${parent}` : ''}&fait=ajout`);
    },
    next: (path) => path,
    back: (_, { path }) => path,
  });
}

export function ruleForm<Thing extends Editing>(owner: EditorOwner<Thing>): DeclaredForm<Keyed<Thing>> {
  return declareForm<Keyed<Thing>, string, unknown>({
    refusals: refusalsOf(owner),
    load: (visit) => loadKeyed(owner, visit),
    form: ({ lang }, { path, key, questionnaire, ownFields }) => {
      const w = inLang(editorWords, lang);
      const held = questionnaire.rules.find((one) => one.key === key);
      const fields = testableFields(questionnaire.items, ownFields);
      return {
        path,
        hidden: { act: 'rule', key },
        saved: held && {
          ...conditionValues(held.when, fields, lang),
          ...saidValues('message', held.message),
        },
        questions: [
          {
            kind: 'group',
            name: 'when',
            label: w.ineligibleIf,
            hint: w.ageHint,
            questions: conditionQuestions(held?.when, fields, lang, true),
          },
          { kind: 'said', name: 'message', label: w.message, hint: w.messageHint, lines: 2 },
        ],
        button: w.save,
        data: { turbo: 'false' },
      };
    },
    act: (visit, thing, sent) =>
      saveChecked(owner, visit, thing, sent, (current) => {
        if (thing.key && !current.rules.some(({ key }) => key === thing.key))
          return refuse({ field: null, code: 'ITEM_GONE' });
        const [read, keys] = [new EditorReader(sent.form, visit.lang), new Keys(current)];
        const when = readCondition(read, testableFields(current.items, thing.ownFields));
        if (!when) read.object('test1', 'REQUIRED');
        const rule = read.result({
          key: thing.key || keys.next(),
          message: read.said('message', limits.text),
        });
        if (!rule.ok) return rule;
        return ok(when ? withRule({ ...current, lastKey: keys.last }, { ...rule.value, when }) : current);
      }),
    back: (_, { path }) => `${path}#eligibilite`,
  });
}

/** The buttons of one row. The page gives them, as `button`. */
export function rowForm<Thing extends Editing>(owner: EditorOwner<Thing>): DeclaredForm<Keyed<Thing>> {
  return declareForm<Keyed<Thing>, string, unknown>({
    refusals: refusalsOf(owner),
    load: (visit) => loadKeyed(owner, visit),
    form: (_, { path, key }) => ({ path, hidden: { key }, button: [] }),
    act: (visit, thing, sent) => {
      const edit = rowActs[sent.form.text('act') as keyof typeof rowActs];
      return saveChecked(owner, visit, thing, sent, (current) => edit(current, thing.key));
    },
    back: (_, { path, key }) => `${path}#item-${encodeURIComponent(key.slice(0, 60).toWellFormed())}`,
  });
}

export function pasteForm<Thing extends Editing>(owner: EditorOwner<Thing>): DeclaredForm<Thing> {
  return declareForm<Thing, string, unknown>({
    refusals: refusalsOf(owner),
    load: (visit) => owner.load(visit),
    form: ({ lang }, { path }) => {
      const w = inLang(editorWords, lang);
      const choices = choicesOf(inLang(typeNames, lang), pastedTypes);
      return {
        path,
        hidden: { act: 'paste' },
        folded: w.paste,
        values: { type: 'long', required: 'yes' },
        questions: [
          { kind: 'long', name: 'list', label: w.pasted, hint: w.pastedHint, lines: 8 },
          { kind: 'choice', name: 'type', label: w.type, hint: w.pastedTypeHint, choices, prompt: false },
          { kind: 'tick', name: 'required', label: w.required },
        ],
        button: { label: w.addPasted, kind: 'secondary' },
      };
    },
    act: (visit, thing, sent) =>
      saveChecked(owner, visit, thing, sent, (current) => {
        const type = pastedTypes.find((one) => one === sent.form.text('type'));
        if (!type) return refuse({ field: 'type', code: 'NOT_OFFERED' });
        return withPasted(current, sent.form.text('list'), type, sent.form.text('required') !== '');
      }),
    back: (_, { path }) => `${path}?fait=ajout`,
  });
}

export async function withSources<Thing extends Editing>(
  owner: EditorOwner<Thing>,
  visit: Visit,
  thing: Thing,
): Promise<WithSources<Thing>> {
  const sources = (await owner.sources?.(visit, thing)) ?? [];
  return { ...thing, sources: sources.filter((one) => one.questionnaire.items.length > 0) };
}

export function copyForm<Thing extends Editing>(owner: EditorOwner<Thing>): DeclaredForm<WithSources<Thing>> {
  return declareForm<WithSources<Thing>, string, unknown>({
    refusals: refusalsOf(owner),
    load: async (visit) => withSources(owner, visit, await owner.load(visit)),
    form: ({ lang }, { path, sources }) => {
      const w = inLang(editorWords, lang);
      const choices = sources.map(({ id, name }) => ({ value: id, label: name }));
      return {
        path,
        hidden: { act: 'copy' },
        folded: w.copy,
        questions: [{ kind: 'picker', name: 'source', label: w.source, hint: w.sourceHint, choices }],
        button: { label: w.copyNow, kind: 'secondary' },
      };
    },
    act: async (visit, thing, sent) => {
      const source = thing.sources.find(({ id }) => id === sent.form.text('source'));
      if (!source) return refuse({ field: 'source', code: 'NOT_OFFERED' });
      // A condition on a field that differs here is copied too. The editor points it out, and it stops the publication.
      return owner.save(visit, thing, sent, (current) =>
        withinLimits(copyFrom(current, source.questionnaire)),
      );
    },
    back: (_, { path }) => `${path}?fait=ajout`,
  });
}

export async function withFilling<Thing extends Editing>(
  owner: EditorOwner<Thing>,
  visit: Visit,
  thing: Thing,
): Promise<Tried<Thing>> {
  const filling = await openFilling(visit, {
    questionnaire: thing.questionnaire,
    ownFields: thing.ownFields,
    lookUp: async (siret) => (await owner.lookUp?.(visit, siret)) ?? null,
    attachNote: editorWords.noFilesInPreview[visit.lang],
  });
  return { ...thing, filling };
}

/** Checks the answers and stores nothing. `passed` draws the page for answers without a fault. */
export function previewForm<Thing extends Editing>(
  owner: EditorOwner<Thing>,
  passed: (visit: Visit, thing: Tried<Thing>) => Response,
): DeclaredForm<Tried<Thing>> {
  return declareForm<Tried<Thing>, string, null>({
    refusals: refusalsOf(owner),
    load: async (visit) => withFilling(owner, visit, await owner.load(visit)),
    revise: ({ filling }) => filling.revision,
    form: ({ lang }, { path, filling }) => {
      const w = inLang(editorWords, lang);
      const own = filling.ownFields.flatMap((field) => [
        { ...fieldQuestion(field, lang), optional: false },
        ...(field.type === 'siret' ? [siretNote(filling, field.key)] : []),
      ]);
      return {
        path: `${path}?vue=apercu`,
        hidden: { act: 'try' },
        values: filling.values,
        questions: [
          ...(own.length > 0
            ? [
                {
                  kind: 'group',
                  name: 'own',
                  label: w.ownFields,
                  hint: w.ownFieldsHint,
                  folded: true,
                  questions: own,
                } as const,
              ]
            : []),
          fillingQuestion(filling),
        ],
        button: w.check,
        data: { turbo: 'false' },
      };
    },
    act: async (_, { filling }) => {
      const { faults } = evaluateFilling(filling);
      return faults.length > 0 ? { ok: false, refusals: faults } : ok(null);
    },
    next: (_, visit, thing) => passed(visit, thing),
    back: (_, { path }) => `${path}?vue=apercu`,
  });
}

/** Refuses a working copy other than the one that the page showed. */
function asSeen(sent: Sent, edit: Edit): Edit {
  return (current) =>
    sent.form.text('seen') === fingerprintOf(current)
      ? edit(current)
      : refuse({ field: null, code: 'COPY_CHANGED' });
}

export function publishForm<Thing extends Editing>(
  owner: EditorOwner<Thing>,
  publication: NonNullable<EditorOwner<Thing>['publication']>,
): DeclaredForm<Thing> {
  return declareForm<Thing, string, unknown>({
    refusals: refusalsOf(owner),
    load: (visit) => owner.load(visit),
    reloads: true,
    form: (visit, thing) => ({
      ...publication.form(visit, thing),
      path: thing.path,
      hidden: { act: 'publish', seen: fingerprintOf(thing.questionnaire) },
      button: editorWords.publish[visit.lang],
    }),
    act: (visit, thing, sent) =>
      publication.act(
        visit,
        thing,
        sent,
        asSeen(sent, (current) => publishable(current, thing.ownFields, visit.lang)),
      ),
    back: (_, thing) => publication.next(thing),
  });
}

export function discardForm<Thing extends Editing>(owner: EditorOwner<Thing>): DeclaredForm<Thing> {
  return declareForm<Thing, string, unknown>({
    refusals: refusalsOf(owner),
    load: (visit) => owner.load(visit),
    reloads: true,
    form: ({ lang }, { path, questionnaire }) => ({
      path,
      hidden: { act: 'discard', seen: fingerprintOf(questionnaire) },
      folded: editorWords.discard[lang],
      intro: editorWords.discardWarning[lang],
      button: { label: editorWords.discardNow[lang], kind: 'danger' },
    }),
    act: (visit, thing, sent) =>
      owner.save(
        visit,
        thing,
        sent,
        asSeen(sent, (current) => ok({ ...(thing.published ?? current), lastKey: current.lastKey })),
      ),
    back: (_, { path }) => path,
  });
}
