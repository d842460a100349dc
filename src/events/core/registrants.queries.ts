import { sql } from 'kysely';
import type { Registrants } from '#register/public.ts';
import { registrationsPath } from './rules.ts';

const states = {
  attended: { fr: 'Présence notée', en: 'Attended' },
  registered: { fr: 'Inscription confirmée', en: 'Registered' },
  waiting: { fr: 'Liste d’attente', en: 'Waiting list' },
  cancelled: { fr: 'Inscription annulée', en: 'Registration cancelled' },
  calledOff: { fr: 'Événement annulé', en: 'Event cancelled' },
} as const;

interface Row {
  readonly id: string;
  readonly title: string;
  readonly startsAt: Date;
  readonly name: string | null;
  readonly state: keyof typeof states;
}

/** For a person's card, and for the search that finds it. */
export const registrants: Registrants = {
  rows: (territoryId) => sql`select r.id, r.email, r.name, r.organisation, r.attended, r.xmin
    from events.registration as r join events.event as e on e.id = r.event_id
    where e.territory_id = ${territoryId} and r.state <> 'removed' and coalesce(r.email, r.name) is not null`,
  eventsOf: async ({ db }, ids) => {
    const { rows } = await sql<Row>`select e.id, e.title, e.starts_at as "startsAt", r.name,
        case when r.attended then 'attended' when e.state = 'cancelled' then 'calledOff' else r.state end as state
      from events.registration as r join events.event as e on e.id = r.event_id
      where r.id = any(${ids}::uuid[]) order by e.starts_at desc, r.rank`.execute(db);
    return rows.map((row) => ({ ...row, path: registrationsPath(row), state: states[row.state] }));
  },
};
