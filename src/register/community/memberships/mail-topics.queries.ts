// What must still be true when mail about dues leaves.
import { sql } from 'kysely';
import { type MailAbout, type MailTopic, mailAbout } from '#kit/context/mail-topic.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { findScope } from '#people/public.ts';
import { findMembership, readMemberships } from './queries.ts';
import { type Membership, owesDues, surplusOf, withoutDuplicates } from './rules.ts';

/** Null once it is deleted, or a merge has made it a duplicate. */
async function countedMembership(db: ReadDb, id: string): Promise<Membership | null> {
  const { rows } = await sql<{
    id: string;
  }>`select territory_id as id from register.membership where id = ${id}`.execute(db);
  const territory = rows[0] && (await findScope({ db }, 'territory', rows[0].id));
  if (!territory) return null;
  const row = await findMembership({ db, territory }, id);
  if (!row?.actorId) return row;
  return (
    withoutDuplicates(await readMemberships({ db, territory }, [row.actorId])).find((one) => one.id === id) ??
    null
  );
}

export const duesTopic: MailTopic = {
  name: 'membership.dues',
  holds: async ({ db }, { id, version }) => {
    const row = await countedMembership(db, id);
    // A message that gave no amount stays true once one is entered.
    return (
      row !== null &&
      [row, { ...row, duesCents: row.duesCents && null }].some((one) => stated(one) === version)
    );
  },
};

function stated(row: Membership): string {
  const balance = row.partPaidCents ?? surplusOf(row);
  const part = balance ? ` ${balance}` : '';
  return `${row.year} ${row.duesCents} ${owesDues(row) ? 'owed' : 'settled'}${part}`;
}

/** For a request, a reminder or a receipt: it is dropped if the year, the amount or the payment changes while it waits. */
export function aboutDues(row: Membership): MailAbout {
  return mailAbout(duesTopic, row.id, stated(row));
}

/** What mail about a membership announces. */
export function membershipKey(id: string): string {
  return `register/membership/${id}`;
}
