// The date of what a world's clock does not reach, so that no test of `npm test` depends on the day on which it runs.
import type { Connection } from '#kit/db/connection.ts';

/** Some weeks after the start of a world's clock. */
export const fixedDate = new Date('2026-12-31T12:00:00Z');

/** Variables for a started program, whose clock then runs from that date. */
export const fromFixedDate: Readonly<Record<string, string>> = {
  NODE_OPTIONS: `--import=${new URL('../journey/later-clock.mjs', import.meta.url).href}`,
  CLOCK_START: fixedDate.toISOString(),
};

function withFixedNow(sql: string): string {
  return sql.includes('now()')
    ? sql.replace(/(?<![.\w])now\(\)/g, `'${fixedDate.toISOString()}'::timestamptz`)
    : sql;
}

/** Stories date the rows that they insert with SQL's `now()`. The program's own statements never read the database's clock. */
export function atFixedDate(connection: Connection): Connection {
  return {
    ...connection,
    query: (sql, parameters) => connection.query(withFixedNow(sql), parameters),
    exec: (sql) => connection.exec(withFixedNow(sql)),
  };
}
