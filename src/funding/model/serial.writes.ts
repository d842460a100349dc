import { sql } from 'kysely';
import type { Obligation } from '#kit/context/obligations.ts';

const sequence = sql`pg_get_serial_sequence('funding.application', 'serial')::regclass`;

/** An application's serial is part of its number in the de minimis register, so a restore must not give it out again. */
export const serialObligation: Obligation = {
  name: 'funding.application.serial',
  kind: 'numbers',
  rows: () => sql`select pg_sequence_last_value(${sequence}) as last`,
  async apply(tx, recorded) {
    const { rows } =
      await sql`select setval(${sequence}, last) from jsonb_to_recordset(${recorded}) as issued (last bigint)
      where last > coalesce(pg_sequence_last_value(${sequence}), 0)`.execute(tx);
    return rows.length;
  },
};
