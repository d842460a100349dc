import { type Repeated, runAction } from '#journal/action.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { readOnly } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { those } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { invitePeople } from '#register/community/companies/access.writes.ts';
import type { ListedCompany } from '#register/community/companies/company.rules.ts';
import { readPeople } from '#register/community/companies/people.queries.ts';
import { recordSentMail } from '#register/community/contacts/sent-mail.actions.ts';
import { tablePath } from '#register/team-table/table/change.rules.ts';
import { type InvitationChoice, invitedAmong, invitedMax } from './invitation.rules.ts';
import type { invitationRefusals } from './messages.ts';

type Refusal = keyof typeof invitationRefusals;

export interface InvitationValues extends InvitationChoice {
  readonly note: string | null;
}

/** Invites contacts of the territory's companies, and answers how many. */
export function inviteContacts(
  { ctx, site }: Visit,
  {
    companies,
    barred,
  }: { readonly companies: readonly ListedCompany[]; readonly barred: ReadonlySet<string> },
  { values, key }: Submitted<InvitationValues>,
): Promise<Result<number, Refusal | Repeated>> {
  return runAction<number, Refusal>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once: key,
    events: (count) => ({ event: 'company.invited', subject: 'register/contacts', data: { count } }),
    work: async (tx) => {
      await holdValues(tx);
      const people = await readPeople({ ...ctx, db: readOnly(tx) }, companies);
      const guests = companies.flatMap((company) =>
        invitedAmong(people.get(company.id) ?? [], values, barred).map((one) => ({ ...one, company })),
      );
      if (!guests[0]) return refuse('NOBODY');
      if (guests.length > invitedMax) return refuse('TOO_MANY');
      const inviter = { name: guests[0].company.territory.name, note: values.note, site, at: ctx.now() };
      const messages = (await invitePeople(tx, guests, inviter)).map((messageId, rank) => ({
        messageId,
        actorId: present(guests[rank], 'each message has its guest').company.id,
      }));
      await recordSentMail(tx, ctx, { address: tablePath, messages });
      return ok(guests.length);
    },
  });
}
