import type { Said } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { Mails } from '#kit/forms/mailed.ts';
import type { Visit } from '#kit/http/visit.ts';
import { resolutionNames, threadWords as w } from './messages.ts';
import {
  type AskedRequest,
  type RequestClosing,
  type RequestMessage,
  type Resolution,
  resolutions,
  resolutionsOf,
  saidMax,
} from './rules.ts';

export function messageField(label: Said, lines: number): FormField<string> {
  return ask.long(label, { lines, max: saidMax }).codes({ REQUIRED: 'MESSAGE_REQUIRED' });
}

export function dueField(label: Said = w.until): FormField<string | null> {
  return ask
    .day(label)
    .check((due, { today }) => due < today && 'DUE_PAST')
    .optional();
}

function resolutionField(among: readonly Resolution[]): FormField<Resolution> {
  return ask
    .choice(w.how, resolutionNames, { among, width: 'medium', prompt: false })
    .codes({ default: 'RESOLUTION_REQUIRED' });
}

type Done = Promise<Result<unknown, FormRefusal<string>>>;

interface FollowUp<Thing> {
  /** Throws `Stop` for whoever may not. `path` is the request's own address. */
  load(visit: Visit): Promise<Thing>;
  back(thing: Thing): string;
  readonly mails: Mails<[Visit, NoInfer<Thing>]>;
  repeat(visit: Visit, thing: Thing, sent: Submitted<RequestMessage>): Done;
  resolve(visit: Visit, thing: Thing, sent: Submitted<RequestClosing>): Done;
  /** The label of the message field. */
  readonly message: Said;
  readonly refusals: Readonly<Record<string, Said>>;
}

/** The reviewer's two forms on a request: ask again, sent to its path, and close, sent to `<path>/cloture`. */
export function followUpForms<Thing extends { readonly path: string; readonly request: AskedRequest }>(
  desk: FollowUp<Thing>,
): Record<'repetition' | 'closing', DeclaredForm<Thing>> {
  const shared = {
    load: desk.load,
    mails: desk.mails,
    refusals: desk.refusals,
    back: (_: Visit, thing: Thing) => desk.back(thing),
  };
  return {
    repetition: fieldForm({
      ...shared,
      fields: { said: messageField(desk.message, 4), due: dueField() },
      form: ({ lang }, { path }) => ({ path, button: { label: w.sendAgain[lang], kind: 'secondary' } }),
      act: desk.repeat,
    }),
    closing: fieldForm({
      ...shared,
      fields: (_: Visit, { request }: Thing) => ({
        // The action says why one that is not offered does not apply.
        resolution: resolutionField(resolutions).askedAs(resolutionField(resolutionsOf(request))),
        said: ask.long(w.lastWord, { lines: 2, max: saidMax }).or('').named('closing'),
      }),
      form: ({ lang }, { path }) => ({ path: `${path}/cloture`, button: w.closeNow[lang] }),
      act: desk.resolve,
      faultFields: { NOT_ANSWERED: 'resolution' },
    }),
  };
}
