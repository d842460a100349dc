import type { z } from 'zod';
import { inLang, type Said } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { type DeclaredForm, declareForm, type Sent } from '#kit/forms/declare-form.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { readForm } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { resolutionNames, threadWords } from './messages.ts';
import {
  type AskedRequest,
  againForm,
  type Resolution,
  resolutionForm,
  resolutionsOf,
  saidMax,
} from './rules.ts';

type Done = Promise<Result<unknown, FormRefusal<string>>>;

interface FollowUp<Thing> {
  /** `path` is the request's own address. */
  load(visit: Visit): Promise<Thing>;
  back(thing: Thing): string;
  repeat(visit: Visit, thing: Thing, sent: Sent, typed: z.output<typeof againForm>): Done;
  resolve(visit: Visit, thing: Thing, sent: Sent, typed: { resolution: Resolution; said: string }): Done;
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
    refusals: desk.refusals,
    faultFields: { DUE_PAST: 'due', NOT_ANSWERED: 'resolution' },
    back: (_: Visit, thing: Thing) => desk.back(thing),
  };
  return {
    repetition: declareForm<Thing, string, unknown>({
      ...shared,
      form: ({ lang }, { path }) => ({
        path,
        questions: [
          { kind: 'long', name: 'said', label: desk.message[lang], lines: 4, maxlength: saidMax },
          { kind: 'day', name: 'due', label: threadWords.until[lang], optional: true },
        ],
        button: { label: threadWords.sendAgain[lang], kind: 'secondary' },
      }),
      act: async (visit, thing, sent) => {
        const read = readForm(sent.form, againForm);
        return read.ok ? desk.repeat(visit, thing, sent, read.value) : read;
      },
    }),
    closing: declareForm<Thing, string, unknown>({
      ...shared,
      form: ({ lang }, { path, request }) => {
        const w = inLang(threadWords, lang);
        const choices = resolutionsOf(request).map((value) => ({
          value,
          label: resolutionNames[value][lang],
        }));
        return {
          path: `${path}/cloture`,
          questions: [
            { kind: 'choice', name: 'resolution', label: w.how, width: 'medium', prompt: false, choices },
            {
              kind: 'long',
              name: 'closing',
              label: w.lastWord,
              optional: true,
              lines: 2,
              maxlength: saidMax,
            },
          ],
          button: w.closeNow,
        };
      },
      act: async (visit, thing, sent) => {
        const read = readForm(sent.form, resolutionForm);
        if (!read.ok) return read;
        return desk.resolve(visit, thing, sent, {
          resolution: read.value.resolution,
          said: read.value.closing,
        });
      },
    }),
  };
}
