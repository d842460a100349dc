import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { bulkFieldForm } from '#kit/lists/bulk-form.tsx';
import { hashedAddress, mailStatusesOf } from '#people/public.ts';
import { contactList } from '../contacts/list.page.tsx';
import { contactWords } from '../contacts/messages.ts';
import type { Contact } from '../contacts/queries.ts';
import { setMailStatus } from './actions.ts';
import { statusRefusals, statusWords as w } from './messages.ts';
import type { StatusChange } from './rules.ts';

export const statusFields: FormField<StatusChange> = ask.group<StatusChange>({
  status: ask.choice(w.status, { objected: w.objected, dead: w.dead, allowed: w.allowed }, { kind: 'radio' }),
  since: ask.day(w.since, { past: true, hint: w.sinceHint }).optional(),
});

/** /territoire/contacts/selection/envois */
export const selectionStatusForm: ActScreens = bulkFieldForm<Contact, StatusChange>({
  refusals: statusRefusals,
  load: async (visit) => {
    const { ctx, lang } = visit;
    const list = await contactList(visit);
    const statuses = await mailStatusesOf(
      ctx,
      list.rows.map((row) => row.email),
    );
    return {
      list,
      fields: statusFields,
      applies: ({ email }) => email !== null && statuses.get(email)?.status !== 'unsubscribed',
      page: {
        title: contactWords.mailStatus[lang],
        lead: w.lead[lang],
        values: { status: 'objected' },
        button: contactWords.save[lang],
      },
      act: (posted, rows, { values }) => {
        const addresses = rows.flatMap((row) => row.email ?? []).map(hashedAddress);
        return setMailStatus(posted.ctx, addresses, { ...values, source: 'team' });
      },
    };
  },
});
