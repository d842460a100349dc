// Keeps a contact's phone number and job title from passing to the person who replaces them.
import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { updateRow } from '#kit/fields/sql.ts';
import { compareNames } from '#people/public.ts';
import type { ChangedCell } from '#register/actors/fields/change.rules.ts';
import type { ContactValues } from './fields.rules.ts';
import { withHistory } from './history.actions.ts';

type Details = Pick<ContactValues, 'phone' | 'jobTitle'>;
type RecentCell = ChangedCell & { readonly at: Date };

/** By organisation, its contacts' changes from an hour before `at`, oldest first: cells are typed in any order. */
export async function recentContactCells(
  tx: Tx,
  actorIds: readonly string[],
  at: Date,
): Promise<Map<string, RecentCell[]>> {
  if (actorIds.length === 0) return new Map();
  const { rows } = await sql<{ cell: ChangedCell; at: Date }>`select cell, c.at
    from register.actor_change as own join register.change as c on c.id = own.change_id, jsonb_array_elements(own.cells) as cell
    where ${among('own.actor_id', actorIds)} and c.undone_at is null and c.at > ${at}::timestamptz - interval '1 hour'
      and cell ->> 'key' like 'contact%' order by c.rank`.execute(tx);
  return Map.groupBy(
    rows.map((row) => ({ ...row.cell, at: row.at })),
    (cell) => cell.actorId,
  );
}

/** What a successor typed in the table would inherit. A number that has just replaced another is already theirs. */
export function inheritedDetails(
  before: ContactValues,
  after: ContactValues,
  recent: readonly RecentCell[] = [],
): Details | undefined {
  const emptied = recent.findLast(({ key }) => key === 'contact')?.before?.toString() ?? null;
  if (compareNames(before.name ?? emptied, after.name) !== 'other') return undefined;
  const namedAt = recent.findLast(({ key, value }) => key === 'contact' && value !== null)?.at;
  const isReplaced = recent.some(
    (cell) => cell.key === 'contact_phone' && cell.before !== null && (!namedAt || cell.at > namedAt),
  );
  const phone = isReplaced || after.phone !== before.phone ? null : before.phone;
  return (phone ?? before.jobTitle) === null ? undefined : { phone, jobTitle: before.jobTitle };
}

function enters({ key, before, value }: ChangedCell, text: string | null): boolean {
  if (key !== 'contactEdited') return value === text;
  const quoted = JSON.stringify(text);
  return String(value).includes(quoted) && !String(before).includes(quoted);
}

interface NewAddress {
  readonly recordId: string;
  readonly email: string | null;
  readonly at: Date;
}

/** Once the team says that an address is somebody else's, clears what was not entered with it or since. The history can undo it. */
export async function clearInherited(
  tx: Tx,
  ctx: Ctx,
  { recordId: id, email, at }: NewAddress,
): Promise<void> {
  const { rows } = await sql<Details & { actorId: string }>`
    select register.survivor(actor_id) as "actorId", phone, job_title as "jobTitle" from register.contact
    where id = ${id} and email = ${email} and deleted_at is null`.execute(tx);
  if (!rows[0]) return;
  const { actorId, phone, jobTitle } = rows[0];
  const recent = (await recentContactCells(tx, [actorId], at)).get(actorId) ?? [];
  const since = recent.find((cell) => cell.cleared && cell.at < at)?.at ?? at;
  const theirs = recent.filter((cell) => cell.at >= since || cell.before !== null);
  const kept = (text: string | null): string | null =>
    theirs.some((cell) => enters(cell, text)) ? text : null;
  await withHistory(tx, ctx, { kind: 'contact', id, actorId }, () =>
    updateRow(tx, 'register.contact', id, {
      phone: kept(phone),
      job_title: kept(jobTitle),
      founder_name: null,
    }),
  );
}
