// Reads inside an open transaction that do not see its writes: docs/decisions/0052-reads-during-a-long-transaction.md.
// A cursor keeps the snapshot of its declaration, and each row fetched from this one opens a statement with that snapshot.
import type { Connection } from './connection.ts';
import type { PreparedStatements } from './pglite-statements.ts';

export const takeSnapshot = `declare snapshot no scroll cursor for
  select totem.open_snapshot_rows() as opened from (select generate_series(1, 2147483647)) as endless`;
export const dropSnapshot = 'close snapshot';

/** Texts, quoted names and comments are matched so that a `$1` inside them is left alone. */
const parameter = /'[^']*'|"[^"]*"|--.*|\/\*[\s\S]*?\*\/|\$(\d+)/g;

function literal(text: string | null): string {
  return text === null ? 'null' : `E'${text.replace(/['\\]/g, '$&$&')}'`;
}

/** Runs a select on the snapshot. Whatever happens, the transaction is left as it was. */
export async function querySnapshot(
  statements: PreparedStatements,
  sql: string,
  parameters: readonly unknown[],
): ReturnType<Connection['query']> {
  await statements.exec(
    'savepoint snapshot_read; set local transaction_read_only = on; set local cursor_tuple_fraction = 1',
  );
  try {
    // The function cannot be given parameters of any number and type, so they are written into the statement.
    const values = await statements.typedValues(sql, parameters);
    const text = sql.replace(parameter, (whole: string, number?: string) => {
      const value = values[Number(number) - 1];
      return value ? `(${literal(value.text)}::${value.type})` : whole;
    });
    await statements.query(`select from set_config('totem.snapshot_query', $1, true)`, [text]);
    const [fetched] = (await statements.queryOnce('fetch snapshot')).rows as { opened: boolean }[];
    if (!fetched?.opened) throw new Error('this statement cannot run on the snapshot');
    return await statements.queryOnce('fetch all from snapshot_rows');
  } finally {
    await statements.exec('rollback to savepoint snapshot_read; release savepoint snapshot_read');
  }
}
