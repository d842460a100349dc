import type { Said } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { Mails } from '#kit/forms/mailed.ts';
import type { Visit } from '#kit/http/visit.ts';
import { threadRefusals, messageWords as w } from './messages.ts';
import { saidMax } from './rules.ts';

interface MessageForm<Thing> {
  /** Throws `Stop` for whoever may not. */
  load(visit: Visit): Promise<Thing>;
  /** Where the form is sent, with which hidden fields. */
  target(thing: Thing): { readonly path: string; readonly hidden?: Readonly<Record<string, string>> };
  back(thing: Thing): string;
  readonly mails: Mails<[Visit, Thing]>;
  act(
    visit: Visit,
    thing: Thing,
    sent: Submitted<{ readonly said: string }>,
  ): Promise<Result<unknown, FormRefusal<string>>>;
}

const refusals: Readonly<Record<string, Said>> = threadRefusals;

/** The applicant writes to those who manage the call. */
export function writingForm<Thing>({
  load,
  target,
  back,
  act,
  mails,
}: MessageForm<Thing>): DeclaredForm<Thing> {
  return fieldForm({
    load,
    mails,
    refusals,
    fields: { said: ask.long(w.yourMessage, { lines: 4, max: saidMax }) },
    form: ({ lang }, thing: Thing) => ({
      ...target(thing),
      button: { label: w.send[lang], kind: 'secondary' },
    }),
    act,
    back: (_: Visit, thing: Thing) => back(thing),
  });
}

/** The manager's reply, which closes the thread. */
export function replyForm<Thing>({
  load,
  target,
  back,
  act,
  mails,
}: MessageForm<Thing>): DeclaredForm<Thing> {
  return fieldForm({
    load,
    mails,
    refusals,
    fields: { said: ask.long(w.reply, { lines: 4, max: saidMax, hint: w.replyHint }).or('') },
    form: ({ lang }, thing: Thing) => ({ ...target(thing), button: w.replyAndClose[lang] }),
    act,
    back: (_: Visit, thing: Thing) => back(thing),
  });
}
