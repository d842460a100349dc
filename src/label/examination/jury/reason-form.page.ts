import type { Said } from '#kit/base/i18n.ts';
import { type Result, refuse } from '#kit/base/result.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { Mailed } from '#kit/forms/mailed.ts';
import type { Fault } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { reasonFaults } from './declaration-form.rules.ts';
import { juryRefusals, juryWords } from './messages.ts';

/** Where the form is sent, and the row it is about when the address does not say. */
export interface ReasonTarget {
  readonly path: string;
  readonly id?: string;
}

interface Removal {
  readonly words: { readonly folded: Said; readonly intro: Said; readonly button: Said };
  readonly refusals?: Readonly<Record<string, Said>>;
  readonly mails?: Mailed;
  act(visit: Visit, reason: string, id: string): Promise<Result<unknown, string>>;
  back(visit: Visit): string;
}

/** A folded form that removes something and asks for the reason. */
export function reasonForm({ words, refusals, mails, act, back }: Removal): DeclaredForm<ReasonTarget> {
  return declareForm<ReasonTarget, string, unknown>({
    load: async (visit) => ({ path: visit.path, id: (await visit.form()).text('id') }),
    form: ({ lang }, { path, id }) => ({
      path,
      hidden: id ? { id } : undefined,
      folded: words.folded[lang],
      intro: words.intro[lang],
      questions: [{ kind: 'long', name: 'reason', label: juryWords.reason[lang], lines: 2, maxlength: 1500 }],
      button: { label: words.button[lang], kind: 'danger' },
    }),
    mails,
    act: async (visit, { id = '' }, { form }) => {
      const faults = reasonFaults(form.text('reason'));
      return faults.length > 0 ? refuse(...faults) : act(visit, form.text('reason'), id);
    },
    refusals: { ...juryRefusals, ...refusals },
    back,
  });
}

/** Puts an action's refusals beside a field: all of them, or those with one of these codes. */
export function atField<Done>(
  field: string,
  done: Result<Done, string>,
  codes?: RegExp,
): Result<Done, Fault> {
  if (done.ok) return done;
  return refuse(...done.refusals.map((code) => ({ field: !codes || codes.test(code) ? field : null, code })));
}
