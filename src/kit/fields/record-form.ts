// A form that is declared by its fields: they give its questions and saved values, and read what is sent.
import type { Lang } from '../base/i18n.ts';
import { type Result, refuse } from '../base/result.ts';
import { type Act, type ActPage, type ActScreens, actScreens } from '../forms/act-screens.tsx';
import {
  type DeclaredForm,
  declareForm,
  type FormDeclaration,
  type FormHandling,
  type Sent,
} from '../forms/declare-form.tsx';
import type { FormRefusal } from '../forms/faults.ts';
import type { FieldRefusal } from '../forms/form-reader.ts';
import type { FormSpec, FormValues } from '../forms/form-spec.ts';
import type { Question } from '../forms/questions.tsx';
import type { Form } from '../http/form.ts';
import type { Visit } from '../http/visit.ts';
import { faultOf } from './faults.ts';
import { isChoice } from './field.ts';
import { fieldQuestion, formName, formValue, readAnswer } from './form.ts';
import { type Changes, cellOf, type FaultAt, type Fields, readChanges, type ValuesOf } from './record.ts';

/** What a form holds, as typed values. */
interface Held<F> {
  /** The stored record that the form edits. */
  readonly saved?: ValuesOf<F> | null | undefined;
  /** Suggestions for a new record. */
  readonly values?: Partial<ValuesOf<F>>;
  /** Parts of a question that depend on the request. */
  readonly adjust?: { readonly [Key in keyof F]?: Partial<Pick<Question, 'label' | 'hint' | 'data'>> };
}

type WithFields<Shown, F> = Omit<Shown, 'questions' | 'saved' | 'values'> & Held<F>;

interface Handling<F, Thing, Code extends string, Done> {
  readonly fields: F;
  act(
    visit: Visit,
    thing: Thing,
    sent: Sent & { readonly changes: Changes<ValuesOf<F>> },
  ): Promise<Result<Done, FormRefusal<NoInfer<Code> | FieldRefusal> | FaultAt>>;
}

/** As `actScreens`, for a page that is one form. */
export function fieldScreens<F extends Fields, Thing, Code extends string, Done>(
  declaration: Omit<Act<Thing, Code, Done>, 'page' | 'act'> &
    Handling<F, Thing, Code, Done> & { page(visit: Visit, thing: Thing): WithFields<ActPage, NoInfer<F>> },
): ActScreens {
  return actScreens<Thing, Code, Done>({
    ...declaration,
    page: (visit, thing) => {
      const shown = declaration.page(visit, thing);
      return { ...shown, ...formContent(declaration.fields, shown, visit.lang) };
    },
    act: readingAct<F, Thing, Code, Done>(declaration),
  });
}

/** As `declareForm`, for a form among other content. */
export function fieldForm<F extends Fields, Thing, Code extends string, Done>(
  declaration: Omit<FormDeclaration<Thing, Code, Done>, 'form' | 'act'> &
    Handling<F, Thing, Code, Done> & { form(visit: Visit, thing: Thing): WithFields<FormSpec, NoInfer<F>> },
): DeclaredForm<Thing> {
  return declareForm<Thing, Code, Done>({
    ...declaration,
    form: (visit, thing) => {
      const shown = declaration.form(visit, thing);
      return { ...shown, ...formContent(declaration.fields, shown, visit.lang) };
    },
    act: readingAct<F, Thing, Code, Done>(declaration),
  });
}

export function formContent<F extends Fields>(
  fields: F,
  { saved, values, adjust }: Held<F>,
  lang: Lang,
): {
  readonly questions: readonly Question[];
  readonly saved: FormValues | undefined;
  readonly values: FormValues | undefined;
} {
  const asked = Object.values(fields).filter((field) => field.names?.form !== false);
  const texts = (record: object): FormValues =>
    Object.fromEntries(
      asked.map((field) => [formName(field), formValue(field, cellOf(field, record), lang)]),
    );
  return {
    questions: asked.map((field) => ({ ...fieldQuestion(field, lang), ...adjust?.[field.key] })),
    saved: saved ? texts(saved) : undefined,
    values: values && !saved ? texts(values) : undefined,
  };
}

/** A field that was not sent is untouched, except for tick boxes, which send nothing when they are empty. */
export function formChanges<F extends Fields>(fields: F, form: Form, lang: Lang): Changes<ValuesOf<F>> {
  return readChanges(fields, (field) => {
    const isBoxes = field.type === 'choices' || field.question?.kind === 'tick';
    if (field.names?.form === false || !(isBoxes || formName(field) in form.values)) return undefined;
    const read = readAnswer(field, form, lang);
    return !read.ok && isChoice(field) ? refuse(faultOf('NOT_OFFERED')) : read;
  });
}

function readingAct<F extends Fields, Thing, Code extends string, Done>({
  fields,
  act,
}: Handling<F, Thing, Code, Done>): FormHandling<Thing, Code, Done>['act'] {
  return async (visit, thing, sent) => {
    const done = await act(visit, thing, { ...sent, changes: formChanges(fields, sent.form, visit.lang) });
    if (done.ok) return done;
    const placed = done.refusals.map((refusal) => {
      if (typeof refusal === 'string') return refusal;
      const declared = fields[refusal.field ?? ''];
      const field = declared ? formName(declared) : refusal.field;
      return 'message' in refusal
        ? { code: refusal.code, field, sentence: refusal.message[visit.lang] }
        : { ...refusal, field };
    });
    return refuse(...placed);
  };
}
