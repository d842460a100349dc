import { inLang, type Said } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { bulkFieldForm } from '#kit/lists/bulk-form.tsx';
import { teamOf } from '#people/public.ts';
import { toTeams } from '../candidature/candidatures/mailed.component.ts';
import { candidatureConflicts } from '../candidature/candidatures/membership.queries.ts';
import { instructionRefusals, instructionWords } from '../core/office.messages.ts';
import { actionInput } from '../examination/examination/access.page.ts';
import { changeEachContact } from './bulk-contact.actions.ts';
import { type FileRow, filesList } from './files-list.page.tsx';

/** Offers the whole office: the action refuses somebody who is in a candidature's team. */
export async function contactField({ ctx, viewer }: Visit, hint?: Said): Promise<FormField<string>> {
  const w = instructionWords;
  const team = await teamOf(ctx, present(viewer.acting, 'the gate asks for a mandate').organisationId);
  const office = team.filter((one) => one.role === 'programme_office');
  return ask
    .one(w.contact, office, (one, lang) => ({ value: one.personId, label: one.name ?? w.erased[lang] }), {
      kind: 'picker',
      prompt: w.chooseContact,
      hint,
    })
    .codes({ REQUIRED: 'CONTACT_REQUIRED', NOT_OFFERED: 'CONTACT_NOT_OF_OFFICE' })
    .map((one) => one.personId)
    .named('contact');
}

/** /instruction/selection/affectation */
export const bulkContactForm: ActScreens = bulkFieldForm<FileRow, string>({
  load: async (visit) => {
    const { ctx, lang, viewer } = visit;
    const w = inLang(instructionWords, lang);
    // The routes' guard finds a conflict of interest by the slug in the address, and this one has none.
    const conflicts = await candidatureConflicts(ctx, viewer);
    return {
      list: await filesList(visit),
      applies: (file) => file.contactId !== null && !conflicts.has(file.slug),
      fields: await contactField(visit),
      page: {
        title: w.changeContact,
        lead: instructionRefusals.NO_CONTACT_YET[lang],
        button: w.entrustSelected,
      },
      mails: async (rows) => ({ to: (await toTeams(ctx, rows)).to + 1, atMost: true }),
      act: (posted, files, sent) =>
        changeEachContact(posted.ctx, viewer, files, {
          ...actionInput(posted, sent.once),
          contactId: sent.values,
        }),
    };
  },
  refusals: instructionRefusals,
  faultFields: { CONTACT_NOT_OF_OFFICE: 'contact' },
});
