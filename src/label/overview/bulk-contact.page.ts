import { inLang } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { bulkForm } from '#kit/lists/bulk-form.tsx';
import { teamOf } from '#people/public.ts';
import { candidatureConflicts } from '../candidatures/membership.queries.ts';
import { instructionRefusals, instructionWords } from '../core/office.messages.ts';
import { actionInput } from '../examination/access.page.ts';
import { changeEachContact } from './bulk-contact.actions.ts';
import { type FileRow, filesList } from './files-list.page.tsx';

/** Offers the whole office: the action refuses somebody who is in a candidature's team. */
export async function contactQuestion({ ctx, lang, viewer }: Visit): Promise<Question> {
  const w = inLang(instructionWords, lang);
  const team = await teamOf(ctx, present(viewer.acting, 'the gate asks for a mandate').organisationId);
  const choices = team
    .filter((one) => one.role === 'programme_office')
    .map((one) => ({ value: one.personId, label: one.name ?? w.erased }));
  return { kind: 'picker', name: 'contact', label: w.contact, prompt: w.chooseContact, choices };
}

/** /instruction/selection/affectation */
export const bulkContactForm: ActScreens = bulkForm<FileRow>({
  load: async (visit) => {
    const { ctx, lang, viewer } = visit;
    const w = inLang(instructionWords, lang);
    // The routes' guard finds a conflict of interest by the slug in the address, and this one has none.
    const conflicts = await candidatureConflicts(ctx, viewer);
    return {
      list: await filesList(visit),
      applies: (file) => file.contactId !== null && !conflicts.has(file.slug),
      page: {
        title: w.changeContact,
        lead: instructionRefusals.NO_CONTACT_YET[lang],
        questions: [await contactQuestion(visit)],
        button: w.entrustSelected,
      },
      act: (posted, files, sent) =>
        changeEachContact(posted.ctx, viewer, files, {
          ...actionInput(posted, sent.once),
          contactId: sent.form.text('contact'),
        }),
    };
  },
  refusals: instructionRefusals,
  faultFields: { CONTACT_REQUIRED: 'contact', CONTACT_NOT_OF_OFFICE: 'contact' },
});
