import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { addressesOf, addressesOfRole, teamOf } from '#people/public.ts';
import { addMessage, type Message } from '#people/writes.ts';
import type { FileNow } from './progress.queries.ts';

export interface MailSaid extends Pick<Message, 'from' | 'about' | 'announces'> {
  readonly subject: string;
  readonly body: string;
}

/** Tells the team that carries a candidature, inside the act: those who may open its file. */
export async function tellTeam(
  tx: Tx,
  at: Date,
  file: Pick<FileNow, 'organisationId'>,
  mail: MailSaid,
): Promise<void> {
  const team = await teamOf({ db: readOnly(tx), now: () => at }, file.organisationId);
  const readers = team.filter(({ role }) => role === 'territory_lead' || role === 'territory_editor');
  await tellPeople(
    tx,
    at,
    readers.map((one) => one.personId),
    mail,
  );
}

/** Tells the whole office, of what has no contact yet. */
export async function tellOffice(tx: Tx, at: Date, mail: MailSaid): Promise<void> {
  for (const recipient of await addressesOfRole({ db: readOnly(tx), now: () => at }, 'programme_office'))
    await addMessage(tx, { recipient, ...mail }, at);
}

/** Tells these people, once each; who has no address is told by the pages alone. */
export async function tellPeople(
  tx: Tx,
  at: Date,
  people: readonly (string | null)[],
  mail: MailSaid,
): Promise<void> {
  const ids = people.flatMap((id) => (id === null ? [] : [id]));
  for (const recipient of (await addressesOf({ db: readOnly(tx) }, ids)).values())
    if (recipient !== null) await addMessage(tx, { recipient, ...mail }, at);
}

/** Writes to whoever holds the mandate to decide today, inside the act that concerns them. */
export async function tellAuthority(
  { now }: Pick<Ctx, 'now'>,
  tx: Tx,
  message: { readonly subject: string; readonly body: string },
): Promise<void> {
  for (const recipient of await addressesOfRole({ db: readOnly(tx), now }, 'deciding_authority'))
    await addMessage(tx, { recipient, ...message }, now());
}
