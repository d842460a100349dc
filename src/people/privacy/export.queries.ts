import { sql } from 'kysely';
import { isClosedDebate, withholdsAuthor } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { columnsIn, declaredReferences, type Reference } from '#kit/context/declared-tables.ts';
import { refersTo } from '#kit/db/refers-to.ts';
import { keysOf, type Subject } from './subject.queries.ts';

/** Columns that no export holds: with them, one could sign in or test a guess against a hash. */
const secretColumn = /hash$|token|secret|salt|public_key|challenge/;

type Row = Readonly<Record<string, unknown>>;

/** The records of one table that refer to the person through one column. `rows` is null where only their number is given. */
export interface Holding {
  readonly kind: Reference['kind'];
  readonly table: string;
  readonly column: string;
  readonly count: number;
  readonly rows: readonly Row[] | null;
}

interface Action {
  readonly seq: number;
  readonly at: Date;
  readonly event: string;
  readonly subject: string;
  readonly mandateId: string | null;
}

export interface PersonalData {
  readonly person: {
    readonly id: string | null;
    readonly name: string | null;
    readonly email: string | null;
  };
  readonly records: readonly Holding[];
  readonly journal: readonly Action[];
}

/** Everything stored about the subject (GDPR art. 15 and 20), without what would disclose somebody else's (art. 15(4)). */
export async function readPersonalData(
  ctx: Pick<Ctx, 'db' | 'data'>,
  subject: Subject,
  reader: 'self' | 'administrator',
): Promise<PersonalData> {
  const keys = await keysOf(ctx, subject);
  const references = declaredReferences(ctx.data);
  const records: Holding[] = [];
  for (const reference of references) {
    const { kind, table, column, exported } = reference;
    if (exported === 'withheld') continue;
    const from = sql`from ${sql.table(table)} as record where ${refersTo(reference, keys)}`;
    if (exported === 'rows' || (exported === 'own_rows' && reader === 'self')) {
      const whole =
        table === 'people.outbox_message'
          ? sql`jsonb_build_object('kept_text', people.whole_text(kept_text, mailing_id))`
          : sql`'{}'`;
      const { rows } = await sql<{
        row: Row;
      }>`select to_jsonb(record) || ${whole} as row ${from} order by record::text`.execute(ctx.db);
      records.push({
        kind,
        table,
        column,
        count: rows.length,
        rows: rows.map(({ row }) => shown(references, reference, row)),
      });
    } else {
      const { rows } = await sql<{ count: number }>`select count(*)::int ${from}`.execute(ctx.db);
      records.push({ kind, table, column, count: rows[0]?.count ?? 0, rows: null });
    }
  }
  return {
    person: { id: subject.personId, name: subject.name, email: subject.email },
    records: records.filter((one) => one.count > 0),
    journal: await actionsOf(ctx, subject.personId, reader),
  };
}

function shown(references: readonly Reference[], reference: Reference, row: Row): Row {
  const others = references
    .filter((one) => one.table === reference.table && one.column !== reference.column && !one.through)
    .map((one) => one.column);
  const hidden = new Set([...(reference.through ? [] : others), ...columnsIn(reference.omit)]);
  return Object.fromEntries(
    Object.entries(row).filter(([name]) => !hidden.has(name) && !secretColumn.test(name)),
  );
}

/** An administrator does not get the entries whose author the journal hides. */
async function actionsOf(
  ctx: Pick<Ctx, 'db'>,
  personId: string | null,
  reader: 'self' | 'administrator',
): Promise<Action[]> {
  const { rows } = await sql<Action & { hidden: boolean }>`
    select seq::int, at, event, subject, mandate_id as "mandateId",
      data -> 'veil' is not null or ${isClosedDebate} as hidden
    from journal.entry where author_kind = 'person' and author_id = ${personId} order by seq`.execute(ctx.db);
  return rows
    .filter((row) => reader === 'self' || !(row.hidden || withholdsAuthor(row.subject)))
    .map(({ hidden: _, ...action }) => action);
}
