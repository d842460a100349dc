// A form declared by its fields: they ask the questions, show the stored values, and give the action typed values.
import type { Lang } from '../base/i18n.ts';
import { ok, type Result, refuse } from '../base/result.ts';
import { civilDay } from '../dates/instant.ts';
import type { IncomingFile } from '../files/incoming-file.ts';
import { type Act, type ActPage, actScreens, type FormScreens } from '../forms/act-screens.tsx';
import {
  type DeclaredForm,
  declareForm,
  type FormDeclaration,
  type FormHandling,
  type Sent,
} from '../forms/declare-form.tsx';
import type { FormRefusal } from '../forms/faults.ts';
import type { FieldRefusal } from '../forms/form-reader.ts';
import type { FormContent, FormSpec, FormValues } from '../forms/form-spec.ts';
import { fieldsOf, type Question } from '../forms/questions.tsx';
import { contentHash, keyWithContent } from '../forms/submission-keys.ts';

import { postedForm } from '../forms/uploaded-form.ts';

import type { Visit } from '../http/visit.ts';
import { type FormField, postedName } from './form-field.ts';
import { asField, type FieldOrFields, type ValueOf } from './grouped-fields.ts';
import type { Changes, FaultAt } from './record.ts';
import { readValues, type Submitted } from './submitted.ts';

type NoFields = Record<never, never>;

/** What a form can show of these values: any of them, and a record where the action gets its changes. */
export type Shown<Values> =
  Values extends Changes<infer Stored>
    ? Partial<Stored>
    : {
        readonly [Key in keyof Values]?:
          | (Values[Key] extends Changes<infer Stored> ? Partial<Stored> : Values[Key])
          | null
          | undefined;
      };

interface Held<Values> {
  /** The stored values that the form edits. If they change before it is sent, the person is told and nothing is lost. */
  readonly saved?: Shown<Values> | null | undefined;
  /** Suggestions, such as today's date. With `saved`, only those of the keys that it lacks are used. */
  readonly values?: Shown<Values> | null | undefined;
  /** Both as the fields' texts, for a draft that is stored as it was typed. */
  readonly texts?: Pick<FormContent, 'saved' | 'values'> | undefined;
}

export type WithValues<Look, Values> = Omit<Look, 'questions' | 'saved' | 'values'> & Held<Values>;

/** The fields, or a function for those that depend on the request or on what `load` read. */
export type FieldsFor<F, Thing> = F | ((visit: Visit, thing: Thing) => F);

interface Handling<F, Thing, Code extends string, Done> {
  readonly fields?: FieldsFor<F, Thing>;
  /** Runs only if every field was read and every rule holds. A refusal may name a field by its key. */
  act(
    visit: Visit,
    thing: Thing,
    sent: Submitted<ValueOf<NoInfer<F>>>,
  ): Promise<Result<Done, FormRefusal<NoInfer<Code> | FieldRefusal> | FaultAt>>;
}

type Replaced = 'act' | 'fileField' | 'otherFileFields';

/** A page that is one form. */
export function fieldScreens<Thing, Code extends string, Done, F extends FieldOrFields = NoFields>(
  declaration: Omit<Act<Thing, Code, Done>, 'page' | Replaced> &
    Handling<F, Thing, Code, Done> & {
      page(visit: Visit, thing: Thing): WithValues<ActPage, ValueOf<NoInfer<F>>>;
    },
): FormScreens<Thing> {
  return actScreens<Thing, Code, Done>({
    ...declaration,
    ...handlingOf<F, Thing, Code, Done>(declaration),
    page: (visit, thing) => {
      const shown = declaration.page(visit, thing);
      return { ...shown, ...formContent(fieldFor(declaration.fields, visit, thing), shown, visit.lang) };
    },
  });
}

/** A form in a page that has other content or other forms, or a button on each row. */
export function fieldForm<Thing, Code extends string, Done, F extends FieldOrFields = NoFields>(
  declaration: Omit<FormDeclaration<Thing, Code, Done>, 'form' | Replaced> &
    Handling<F, Thing, Code, Done> & {
      form(visit: Visit, thing: Thing): WithValues<FormSpec, ValueOf<NoInfer<F>>>;
    },
): DeclaredForm<Thing> {
  return declareForm<Thing, Code, Done>({
    ...declaration,
    ...handlingOf<F, Thing, Code, Done>(declaration),
    form: (visit, thing) => {
      const shown = declaration.form(visit, thing);
      return { ...shown, ...formContent(fieldFor(declaration.fields, visit, thing), shown, visit.lang) };
    },
  });
}

/** In `load`, the hidden field that says which row a posted form is about. Before it is posted, the address's `parameter` says so. */
export async function hiddenField(visit: Visit, name: string, parameter?: string): Promise<string> {
  const posted = await postedForm(visit);
  if (posted) return posted.text(name);
  return (parameter && visit.url.searchParams.get(parameter)) ?? '';
}

export function fieldFor<F extends FieldOrFields, Thing>(
  fields: FieldsFor<F, Thing> | undefined,
  visit: Visit,
  thing: Thing,
): FormField<ValueOf<F>> {
  return asField((typeof fields === 'function' ? fields(visit, thing) : (fields ?? {})) as F);
}

export function formContent<Values>(
  { parts }: FormField<Values>,
  { saved, values, texts }: Held<NoInfer<Values>>,
  lang: Lang,
): { questions: readonly Question[]; saved: FormValues | undefined; values: FormValues | undefined } {
  const suggested =
    values && saved
      ? Object.fromEntries(Object.entries(values).filter(([key]) => !(key in (saved as object))))
      : values;
  const hasSuggestions = suggested && !(saved && Object.keys(suggested).length === 0);
  return {
    questions: parts.questions('', lang),
    saved: saved ? parts.texts('', saved as Values, lang) : texts?.saved,
    values: hasSuggestions ? parts.texts('', suggested as Values, lang) : texts?.values,
  };
}

function handlingOf<F extends FieldOrFields, Thing, Code extends string, Done>({
  fields,
  act,
}: Handling<F, Thing, Code, Done>): Pick<FormHandling<Thing, Code, Done>, 'act' | 'otherFileFields'> {
  return {
    otherFileFields: (thing, visit) =>
      fieldsOf(fieldFor(fields, visit, thing).parts.questions('', visit.lang), visit.lang)
        .filter(({ kind, name }) => kind === 'files' && name !== 'files')
        .map(({ name }) => name),
    act: async (visit, thing, sent) => {
      const field = fieldFor(fields, visit, thing);
      const read = await readSubmitted(field, visit, sent);
      if (!read.ok) return refuse(...(read.refusals as readonly FormRefusal<Code>[]));
      const done = await act(visit, thing, read.value);
      return done.ok ? done : refuse(...done.refusals.map((one) => withPostedName(field, one, visit.lang)));
    },
  };
}

/** What the action gets from a posted form, or the faults of its fields. */
export async function readSubmitted<Values>(
  field: FormField<Values>,
  { ctx, lang, site }: Visit,
  sent: Sent,
): Promise<Result<Submitted<Values>, FormRefusal<string>>> {
  const keys = keysOf(sent);
  const files = (name: string): readonly IncomingFile[] =>
    name === 'files' ? sent.files : (sent.otherFiles?.get(name) ?? []);
  const read = await readValues(field, { form: sent.form, files, lang, today: civilDay(ctx.now()) });
  if (read.ok) return ok({ ...keys, values: read.value });
  // A form sent twice may be refused for its own effect, such as a choice that is no longer offered.
  return (await site.wasSubmitted(ctx, keys)) ? refuse('ALREADY_DONE') : read;
}

/** An action's refusal, with the posted name of the field that it names by its key. */
export function withPostedName<Values, Code extends string>(
  { parts }: FormField<Values>,
  refusal: FormRefusal<Code> | FaultAt,
  lang: Lang,
): FormRefusal<Code> {
  if (typeof refusal === 'string') return refusal;
  const field = postedName(parts, refusal.field ?? null);
  return 'message' in refusal
    ? { code: refusal.code, field, sentence: refusal.message[lang] }
    : { ...refusal, field };
}

function keysOf(sent: Sent): Omit<Submitted<never>, 'values'> {
  const files = [...sent.files, ...[...(sent.otherFiles?.values() ?? [])].flat()];
  return { once: sent.once, key: keyWithContent(sent), content: contentHash({ ...sent, files }) };
}
