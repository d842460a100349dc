import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { keptDuringEdits } from '../core/cache.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { indicatorType, keptConfidential } from '../figures/data/figures.queries.ts';
import { readChoices, storedFigures } from '../publishing/queries.ts';
import { aboutFact, asCorrectionOf, hiderOf, keeps, type Side } from '../publishing/rules.ts';
import type { FactRequest } from './requests.queries.ts';
import type { YearVisibility } from './visibility.rules.ts';

/** For each year's headcounts, turnovers and rounds, whether the territory holds public ones, confidential ones or both. */
export const yearVisibilities: (ctx: Reader) => Promise<readonly YearVisibility[]> = keptDuringEdits(
  async (ctx: Reader) => {
    const { rows } = await sql<YearVisibility>`select * from (
      select f.type, left(f.date, 4) as year, f.confidential
      from register.actor as a join register.standing_company_fact as f on f.actor_id = a.id where ${owned(ctx, 'a')}
      union
      select ${indicatorType}, left(f.period, 4), ${keptConfidential}
      from register.actor as a join register.actor_figure as f on f.actor_id = a.id
      join register.indicator as i on i.id = f.indicator_id
      where ${owned(ctx, 'a')} and not exists (select from register.figure_withdrawal as w where w.figure_id = f.id)
        and not exists (select from register.actor_figure as c where c.replaces = f.id
          and not exists (select from register.figure_withdrawal as w where w.figure_id = c.id))
      ) as one where type in ('headcount', 'turnover', 'round')`.execute(ctx.db);
    return rows;
  },
);

/** Who would hide the fact that a company proposes. Its subject, or the fact that it disputes, may have been hidden since. */
export async function hiderOfRequest(
  db: ReadDb,
  { actorId, proposed, disputes }: FactRequest,
): Promise<Side | null> {
  if (proposed === null) return null;
  const choices = (await readChoices(db, [actorId])).get(actorId);
  if (proposed.confidential || keeps('company', aboutFact(proposed), choices)) return 'company';
  const disputed = (await storedFigures({ db }, [actorId])).find((one) => one.id === disputes);
  return (
    (disputed && hiderOf(disputed, choices)) ??
    hiderOf(asCorrectionOf(aboutFact(proposed), disputed), choices)
  );
}
