import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { listedPeople } from '#kit/context/declared-addresses.ts';
import { isSamePerson, spellsName } from '#kit/imports/person-names.ts';
import { namesListedAt } from '#people/public.ts';

type Reader = Pick<Ctx, 'db' | 'data'>;

/** martin@ does not point to Paul Martin if it is listed under Zoé Martin. */
export function spellsSignatory(email: string, signatoryName: string, listed: readonly string[]): boolean {
  return spellsName(email, signatoryName) && !listed.some((name) => spellsName(email, name));
}

async function hasContactAt(ctx: Reader, addresses: readonly string[]): Promise<boolean> {
  const { rows } = await sql`select from ${listedPeople(ctx)}
    where kind = 'contact' and email = any(${addresses}::text[]) limit 1`.execute(ctx.db);
  return rows.length > 0;
}

/** `typed` and `pdf` came from the address. `entered`: the team gave the address as the signatory's. */
type Arrival = 'typed' | 'pdf' | 'entered';

/** The address if it is the signatory's, or else null: a contact, named or not, may send her director's letter. */
export async function ownAddress(
  ctx: Reader,
  email: string | null,
  signatoryName: string,
  arrival: Arrival,
): Promise<string | null> {
  if (email === null) return null;
  const names = await namesListedAt(ctx, [email]);
  if (spellsSignatory(email, signatoryName, names)) return email;
  if (names.length > 0) return names.some((name) => isSamePerson(name, signatoryName)) ? email : null;
  if (arrival === 'entered') return (await hasContactAt(ctx, [email])) ? null : email;
  return arrival === 'typed' ? email : null;
}

export interface Signatory {
  readonly letterId: string;
  readonly name: string | null;
  readonly email: string | null;
}

/** Who signed each version of a letter, the current one first. */
export async function readSignatories({ db }: Pick<Ctx, 'db'>, invitationId: string): Promise<Signatory[]> {
  const { rows } = await sql<Signatory>`select letter_id as "letterId", name, email
    from label.letter_signatory join label.letter on id = letter_id
    where invitation_id = ${invitationId} order by version desc`.execute(db);
  return rows;
}

export interface UnreachableSignatory {
  readonly name: string;
  /** The versions that they signed, the latest first. */
  readonly letterIds: string[];
}

/** The signatories of a letter whom no address leads to: they have none, or it is now listed under another name. */
export async function unreachableSignatories(
  ctx: Reader,
  invitationId: string,
): Promise<UnreachableSignatory[]> {
  const people: UnreachableSignatory[] = [];
  for (const { letterId, name, email } of await readSignatories(ctx, invitationId)) {
    if (name === null || (await ownAddress(ctx, email, name, 'typed')) !== null) continue;
    const same = people.find((one) => isSamePerson(one.name, name));
    if (same) same.letterIds.push(letterId);
    else people.push({ name, letterIds: [letterId] });
  }
  return people;
}
