import { reasonNames } from '#intake/parts.tsx';
import { correctionReasons, type DeskKind } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { choicesOf } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { ActionInput } from '../core/action-input.rules.ts';
import { instructionWords } from '../core/office.messages.ts';
import { actionInput, deskOf } from '../examination/access.page.ts';
import { acceptCompleteness, refuseCompleteness } from '../examination/completeness.actions.ts';
import { requestRefusals } from '../examination/messages.ts';
import { instructionKeep, instructionRead } from '../examination/permissions.ts';
import { openRequest } from '../examination/requests.actions.ts';
import { depositedPieces } from './answers.queries.ts';
import { contactQuestion } from './bulk-contact.page.ts';
import { notedCandidature } from './files-desk.component.ts';
import { type FileRow, filesList } from './files-list.page.tsx';

function inputFor(visit: Visit, { slug }: FileRow, { once }: Sent): ActionInput {
  return { ...actionInput(visit, once), slug };
}

/** Label calls, for the desk. Mount its routes through `guarded`, which refuses a candidature's notes to its own team. */
export const labelDeskKind: DeskKind<FileRow> = {
  path: '/instruction',
  keyParameter: 'slug',
  readers: instructionRead,
  examiners: instructionKeep,
  list: filesList,
  noted: async (visit) => notedCandidature(await deskOf(visit), visit.lang),
  attachments: async (ctx, files) => {
    const pieces = await depositedPieces(
      ctx,
      files.map((one) => one.id),
    );
    return ({ id }) => pieces.get(id) ?? [];
  },
  outcomes: ['complete', 'incomplete'],
  completeQuestions: async (visit) => [
    { ...(await contactQuestion(visit)), hint: instructionWords.contactHint[visit.lang] },
  ],
  reasons: ({ lang }) => choicesOf(inLang(reasonNames, lang), ['question', ...correctionReasons]),
  check: (visit, file, check, sent) => {
    const input = inputFor(visit, file, sent);
    return check.outcome === 'incomplete'
      ? refuseCompleteness(visit.ctx, visit.viewer, { ...input, ...check.missing })
      : acceptCompleteness(visit.ctx, visit.viewer, { ...input, contactId: sent.form.text('contact') });
  },
  ask: (visit, file, request, sent) =>
    openRequest(visit.ctx, visit.viewer, {
      ...inputFor(visit, file, sent),
      request: { ...request, item: null, clock: 'continue' },
    }),
  refusals: requestRefusals,
  faultFields: { CONTACT_REQUIRED: 'contact', CONTACT_NOT_OF_OFFICE: 'contact' },
};
