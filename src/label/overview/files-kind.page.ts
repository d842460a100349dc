import { correctionReasons, type DeskKind } from '#intake/public.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Visit } from '#kit/http/visit.ts';
import { toTeams } from '../candidature/candidatures/mailed.component.ts';
import type { ActionInput } from '../core/action-input.rules.ts';
import { instructionWords } from '../core/office.messages.ts';
import { actionInput, deskOf } from '../examination/examination/access.page.ts';
import { acceptCompleteness, refuseCompleteness } from '../examination/examination/completeness.actions.ts';
import { requestRefusals } from '../examination/examination/messages.ts';
import { instructionKeep, instructionRead } from '../examination/examination/permissions.ts';
import { openRequest } from '../examination/examination/requests.actions.ts';
import { depositedPieces } from './answers.queries.ts';
import { filedDocuments } from './archive.page.ts';
import { contactField } from './bulk-contact.page.ts';
import { notedCandidature } from './files-desk.component.ts';
import { type FileRow, filesList } from './files-list.page.tsx';

function inputFor(visit: Visit, { slug }: FileRow, { once }: Submitted<unknown>): ActionInput {
  return { ...actionInput(visit, once), slug };
}

/** Label calls, for the desk. Mount its routes through `guarded`, which refuses a candidature's notes to its own team. */
export const labelDeskKind: DeskKind<FileRow> = {
  path: '/instruction',
  keyParameter: 'slug',
  readers: instructionRead,
  examiners: instructionKeep,
  list: filesList,
  mails: async ({ ctx }, rows, step) => ({
    to: (await toTeams(ctx, rows)).to + Number(step === 'completude'),
  }),
  noted: async (visit) => notedCandidature(await deskOf(visit), visit.lang),
  attachments: async (ctx, files) => {
    const pieces = await depositedPieces(
      ctx,
      files.map((one) => one.id),
    );
    return ({ id }) => pieces.get(id) ?? [];
  },
  documents: filedDocuments,
  outcomes: ['complete', 'incomplete'],
  contactField: (visit) => contactField(visit, instructionWords.contactHint),
  reasons: ['question', ...correctionReasons],
  check: (visit, file, sent) => {
    const input = inputFor(visit, file, sent);
    const { missing, contactId } = sent.values;
    return missing
      ? refuseCompleteness(visit.ctx, visit.viewer, { ...input, ...missing })
      : acceptCompleteness(visit.ctx, visit.viewer, { ...input, contactId: contactId ?? '' });
  },
  ask: (visit, file, sent) =>
    openRequest(visit.ctx, visit.viewer, {
      ...inputFor(visit, file, sent),
      request: { ...sent.values, item: null, clock: 'continue' },
    }),
  refusals: requestRefusals,
  faultFields: { CONTACT_NOT_OF_OFFICE: 'contact' },
};
