// One organisation as its territory's team sees it, in the panel and on its page.

import type { Visit } from '#kit/http/visit.ts';
import { type MailStatus, mailStatusesOf } from '#people/public.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { actorFields } from '#register/actors/fields/queries.ts';
import { readFollowUps, readTeam } from '#register/community/contacts/follow-up.queries.ts';
import type { Colleague, FollowUp } from '#register/community/contacts/follow-up.rules.ts';
import { type Contact, readContacts } from '#register/community/contacts/queries.ts';
import { tableFields } from '#register/team-table/table/columns.rules.ts';
import { linkKeyType } from '#register/team-table/table/links/rules.ts';
import { readTableYears } from '#register/team-table/table/rows.queries.ts';
import type { HistoryEntry, HistorySubject } from './history.rules.ts';
import type { Profiles } from './queries.ts';

export interface TeamRecord extends HistorySubject, Profiles {
  readonly contacts: readonly Contact[];
  readonly mailStatuses: ReadonlyMap<string, MailStatus>;
  readonly team: readonly Colleague[];
  readonly followUps: readonly FollowUp[];
  /** The table's columns. */
  readonly fields: readonly Field[];
}

/**
 * What a module knows of an organisation's past: its latest `limit` entries at least, in any order. It is asked for the territory's team,
 * and for the organisation's own people (`subject.reader`). It must itself leave out what this reader may not see. `app/` passes the sources of the modules above this one.
 */
export type HistorySource = (
  visit: Visit,
  subject: HistorySubject,
  limit: number,
) => Promise<readonly HistoryEntry[]>;

export async function readTeamRecord({ ctx }: Visit, profiles: Profiles): Promise<TeamRecord> {
  const [contacts, declared] = await Promise.all([readContacts(ctx, [profiles.id]), actorFields(ctx)]);
  const fields = tableFields(declared, { ...(await readTableYears(ctx)), members: [] }).filter(
    ({ key }) => !linkKeyType(key),
  );
  const [team, followUps] = await Promise.all([readTeam(ctx), readFollowUps(ctx, [profiles.id])]);
  const addresses = contacts.flatMap((one) => one.email ?? []);
  return {
    ...profiles,
    contacts,
    team,
    followUps,
    fields,
    addresses,
    mailStatuses: await mailStatusesOf(ctx, addresses),
  };
}
