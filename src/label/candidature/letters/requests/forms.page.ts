import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { signatureOf } from '#people/parts.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import { supportedCandidature } from '../access.page.ts';
import { letterDeadline } from '../deadline/queries.ts';
import type { LetterDeadline } from '../deadline/rules.ts';
import { mergedText } from '../model/fields.component.ts';
import { lettersPath } from '../paths.rules.ts';
import { type Recipient, readRecipients } from '../recipient.queries.ts';
import { remindRequests, withdrawRequests } from './actions.ts';
import type { Mailing } from './mail.actions.ts';
import { requestRefusals, requestWords as w } from './messages.ts';
import { visibleLetters } from './queries.ts';
import { hasReached, isAwaited, isUnsigned, type TeamLetter } from './rules.ts';

export interface Requests {
  readonly candidature: Candidature;
  readonly letters: readonly TeamLetter[];
  /** For each request that is not answered. */
  readonly recipients: ReadonlyMap<string, Recipient>;
  /** Those who have not answered, and to whom the team may write. */
  readonly remindable: readonly TeamLetter[];
  /** Those of them who were reminded today, and have nothing new to learn. */
  readonly justReminded: readonly TeamLetter[];
  readonly deadline: LetterDeadline | null;
}

export async function loadRequests(visit: Visit): Promise<Requests> {
  const candidature = await supportedCandidature(visit);
  const { compare } = new Intl.Collator(visit.lang, { numeric: true });
  const letters = (await visibleLetters(visit, candidature.id)).sort((a, b) =>
    compare(a.structureName, b.structureName),
  );
  const recipients = await readRecipients(
    visit.ctx,
    letters.filter(isAwaited).map((one) => one.invitationId),
  );
  const remindable = letters.filter((one) => one.email !== null && recipients.get(one.invitationId)?.email);
  const deadline = await letterDeadline(visit.ctx, candidature.id);
  const today = civilDay(visit.ctx.now());
  const justReminded = remindable.filter(
    (one) =>
      one.remindedAt &&
      civilDay(one.remindedAt) === today &&
      hasReached(one, one.email ?? '') &&
      one.announcedDay === (deadline?.day ?? null),
  );
  return { candidature, letters, recipients, remindable, justReminded, deadline };
}

export const messageField: FormField<string> = mergedText(w.message, { hint: w.messageHint, lines: 4 }).or(
  '',
);

export async function mailingOf(visit: Visit, message: string): Promise<Mailing> {
  return { message, signature: await signatureOf(visit), publicUrl: visit.site.publicUrl };
}

export function requestsField(
  letters: readonly TeamLetter[],
  label: Label = w.organisations,
  hint?: Label,
): FormField<readonly TeamLetter[]> {
  return ask.several(label, letters, (one) => ({ value: one.invitationId, label: one.structureName }), {
    hint,
  });
}

export const bulkReminder: DeclaredForm<Requests> = fieldForm({
  load: loadRequests,
  // Somebody who signed since the page was drawn is skipped, not refused.
  fields: (_: Visit, { letters, remindable }: Requests) =>
    ask
      .group({ reminder: messageField, reminded: requestsField(letters).askedAs(requestsField(remindable)) })
      .folding(w.reminderOptions, ['reminder', 'reminded']),
  form: ({ lang }, { candidature, remindable, justReminded }) => ({
    intro: justReminded.length > 0 && w.justReminded[lang](justReminded.length),
    path: `${lettersPath(candidature.slug)}/relance`,
    values: { reminded: remindable.filter((one) => !justReminded.includes(one)) },
    button: { label: w.remindAll[lang], kind: 'secondary' },
  }),
  mails: (_, { remindable }) => ({ to: remindable.length, atMost: true }),
  act: async (visit, { candidature, remindable }, { values, once }) => {
    const ids = values.reminded.filter((one) => remindable.includes(one)).map((one) => one.invitationId);
    return remindRequests(
      visit.ctx,
      candidature,
      new Set(ids),
      await mailingOf(visit, values.reminder),
      once,
    );
  },
  refusals: requestRefusals,
  back: (_, { candidature }) => lettersPath(candidature.slug),
});

export const bulkWithdrawal: DeclaredForm<Requests> = fieldForm({
  load: loadRequests,
  fields: (_: Visit, { letters }: Requests) => ({
    withdrawn: requestsField(letters).askedAs(requestsField(letters.filter(isUnsigned))),
  }),
  form: ({ lang }, { candidature }) => ({
    path: `${lettersPath(candidature.slug)}/retrait`,
    folded: w.withdrawSeveral[lang],
    button: { label: w.withdraw[lang], kind: 'danger' },
  }),
  act: ({ ctx, viewer }, { candidature }, { values }) =>
    withdrawRequests(
      ctx,
      viewer,
      candidature.slug,
      values.withdrawn.filter(isUnsigned).map((one) => one.invitationId),
    ),
  refusals: requestRefusals,
  back: (_, { candidature }) => lettersPath(candidature.slug),
});
