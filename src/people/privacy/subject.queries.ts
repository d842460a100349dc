import { type RawBuilder, sql } from 'kysely';
import { isId, sha256 } from '#kit/base/ids.ts';
import { bareAddress } from '#kit/base/pasted-address.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type NameGround, nameGrounds } from '#kit/context/declaration-shape.ts';
import { knownAddresses } from '#kit/context/declared-addresses.ts';
import { declaredTables } from '#kit/context/declared-tables.ts';
import { namePattern } from '#kit/db/mentions.ts';
import { demoAccount } from '../core/demo.queries.ts';
import { isDemoAddress } from '../core/demo.rules.ts';
import { mailboxOf } from '../mail-status/mailbox.rules.ts';

type Reader = Pick<Ctx, 'db' | 'data'>;

/** Whom personal data is about: a stored person, or the holder of an address without an account. */
export interface Subject {
  /** The person's id, else that of a row that holds the address: an address never stands in a path. */
  readonly id: string;
  readonly personId: string | null;
  readonly name: string | null;
  /** Without an account: a name recorded beside the address, for display only. */
  readonly recordedName?: string | null;
  readonly email: string | null;
  readonly erasedAt: Date | null;
}

const personColumns = sql`id, id as "personId", name, email, erased_at as "erasedAt"`;

/** `demoOnly`: a demo visitor never reaches a real person. */
function visible(demoOnly: boolean): RawBuilder<boolean> {
  return demoOnly ? demoAccount('person') : sql<boolean>`true`;
}

export async function findSubject(ctx: Reader, id: string, demoOnly: boolean): Promise<Subject | null> {
  if (!isId(id)) return null;
  const person = await sql<Subject>`
    select ${personColumns} from people.person as person where id = ${id} and ${visible(demoOnly)}`.execute(
    ctx.db,
  );
  return person.rows[0] ?? (await withoutAccount(ctx, sql`id = ${id}`, demoOnly))[0] ?? null;
}

async function withoutAccount(
  ctx: Reader,
  which: RawBuilder<unknown>,
  demoOnly: boolean,
): Promise<Subject[]> {
  const { rows } = await sql<{ id: string; email: string; recordedName: string | null }>`
    select distinct on (email) id, email, nullif(name, '') as "recordedName" from ${knownAddresses(ctx)}
    where ${which} and email <> '' and not exists (select from people.person where email = known.email)
    order by email, nullif(name, '') is null, id limit ${foundMax}`.execute(ctx.db);
  return rows
    .filter((row) => !demoOnly || isDemoAddress(row.email))
    .map((row) => ({ ...row, personId: null, name: null, erasedAt: null }));
}

export const foundMax = 50;

/** The name as typed, and with its first name at the other end. */
function eitherOrder(typed: string): string {
  const orders = [
    typed,
    typed.replace(/^(\S+)\s+(.+)$/, '$2 $1'),
    typed.replace(/^(.*\S)\s+(\S+)$/, '$2 $1'),
  ];
  return [...new Set(orders)].map(namePattern).join('|');
}

/** People by a part of their name or address. Somebody without an account is found only when either is typed in full. */
export async function searchSubjects(ctx: Reader, typed: string, demoOnly: boolean): Promise<Subject[]> {
  const name = eitherOrder(typed);
  const { rows } = await sql<Subject>`
    select ${personColumns} from people.person as person
    where (strpos(lower(name), lower(${typed})) > 0 or lower(name) ~ ${name}
      or strpos(email, ${bareAddress(typed).toLowerCase()}) > 0) and ${visible(demoOnly)}
    order by name, id limit ${foundMax}`.execute(ctx.db);
  const which = typed.includes('@')
    ? sql`email = ${bareAddress(typed).toLowerCase()}`
    : sql`(lower(name) = lower(${typed}) or lower(name) ~ ${`^(?:${name})$`})`;
  return [...(await withoutAccount(ctx, which, demoOnly)), ...rows];
}

/** Every value by which a column can refer to the subject. An erasure also gives their former addresses. */
export async function keysOf(
  ctx: Reader,
  { personId, email }: Subject,
  addresses: readonly string[] = email === null ? [] : [email],
): Promise<string[]> {
  const held = declaredTables(ctx.data)
    .filter((one) => one.standsForPerson)
    .map(({ table }) => sql`select id from ${sql.table(table)} where person_id = ${personId}`);
  const { rows } = await sql<{ id: string }>`${sql.join(held, sql` union all `)}`.execute(ctx.db);
  return [
    ...(personId === null ? [] : [personId, `person/${personId}`]),
    ...addresses.flatMap((address) => [address, sha256(mailboxOf(address))]),
    ...rows.map((row) => row.id),
  ];
}

/** Why this person's name must outlive an erasure. */
export async function groundsForName(
  ctx: Pick<Ctx, 'db' | 'now' | 'data'>,
  personId: string | null,
): Promise<NameGround[]> {
  const grounds = new Set<NameGround>();
  for (const ground of nameGrounds)
    for (const { keepsName } of ctx.data) if (await keepsName?.[ground]?.(ctx, personId)) grounds.add(ground);
  return [...grounds];
}
