import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { bulkFieldForm } from '#kit/lists/bulk-form.tsx';
import type { List } from '#kit/lists/list.ts';
import { selectedRows } from '#kit/lists/rows.ts';
import { hashedAddress, mailStatusesOf } from '#people/public.ts';
import { contactWords } from '#register/community/contacts/messages.ts';
import { setMailStatus } from './actions.ts';
import { statusRefusals, statusWords as w } from './messages.ts';
import type { StatusChange } from './rules.ts';

export const statusFields: FormField<StatusChange> = ask.group<StatusChange>({
  status: ask.choice(w.status, { objected: w.objected, dead: w.dead, allowed: w.allowed }, { kind: 'radio' }),
  since: ask.day(w.since, { past: true, hint: w.sinceHint }).optional(),
});

/** …/selection/envois, on the list of contacts and on that of people. */
export function selectionStatusForm<Row extends { readonly email: string | null }>(
  readList: (visit: Visit) => Promise<List<Row>>,
): ActScreens {
  return bulkFieldForm<Row, StatusChange>({
    refusals: statusRefusals,
    load: async (visit) => {
      const { ctx, lang } = visit;
      const list = await readList(visit);
      const statuses = await mailStatusesOf(
        ctx,
        (await selectedRows(visit, list)).map((row) => row.email),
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
}
