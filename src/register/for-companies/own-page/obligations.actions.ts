// What a team or a company took out of the public site, which a restore hides again.

import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { changedRows, type Obligation, recordedIds } from '#kit/context/obligations.ts';
import type { Tx } from '#kit/db/database.ts';
import { storeVisibility } from '#register/actors/fields/visibility.actions.ts';
import { type HiddenItem, storeHiders } from '#register/actors/needs/hiders.actions.ts';
import { type Choice, storeChoices } from '#register/actors/publishing/choices.actions.ts';
import { hideFigures } from '#register/actors/publishing/figures.actions.ts';
import { storedFigures } from '#register/actors/publishing/queries.ts';
import { canBeHidden, type Side } from '#register/actors/publishing/rules.ts';

interface HiddenFigure {
  readonly id: string;
  readonly actorId: string;
  readonly side: Side;
  readonly mandateId: string;
}

/** Under the mandate that hid each one. An administrator's stands in for one that was granted after the backup. */
async function hideFiguresAgain(tx: Tx, recorded: RawBuilder<unknown>, ctx: Ctx): Promise<number> {
  const { rows } = await sql<HiddenFigure>`
    select hidden.id, actor_id as "actorId", coalesce(side, 'team') as side,
      coalesce(mandate.id, (select id from people.mandate order by role <> 'administrator', ends_on desc limit 1)) as "mandateId"
    from jsonb_to_recordset(${recorded}) as hidden (id uuid, actor_id uuid, side text, mandate_id uuid)
    left join people.mandate on mandate.id = hidden.mandate_id`.execute(tx);
  let count = 0;
  for (const [mandateId, hidden] of Map.groupBy(rows, (row) => row.mandateId)) {
    const sides = new Map(hidden.map(({ id, side }) => [id, side]));
    const figures = await storedFigures(ctx, [...new Set(hidden.map((one) => one.actorId))]);
    const hidings = figures.filter(canBeHidden).flatMap((figure) => {
      const side = sides.get(figure.id);
      return side ? { figure, side } : [];
    });
    await hideFigures(tx, hidings, { mandateId, at: ctx.now() });
    count += hidings.length;
  }
  return count;
}

/** Hiding a fact withdraws it, and it may have been corrected first: it is found by its type and year. */
const hiddenFigures: Obligation = {
  name: 'register.figures',
  kind: 'hidden',
  rows: () => sql`
    (select distinct on (was.id) was.id, was.actor_id, h.side, f.mandate_id
      from register.company_fact_withdrawal as w join register.company_fact as was on was.id = w.fact_id and not was.confidential
      join register.company_fact as f on f.actor_id = was.actor_id and f.confidential and f.rank > was.rank
        and (f.replaces = was.id or f.type = was.type and left(f.date, 4) = left(was.date, 4))
      left join register.figure_choice as h on h.value_id = f.id
      where not exists (select from register.company_fact where replaces = f.id)
      order by was.id, f.replaces = was.id desc nulls last, f.rank desc)
    union all
    select v.figure_id, v.actor_id, h.side, v.mandate_id
    from register.figure_visibility as v left join register.figure_choice as h on h.value_id = v.figure_id
    where v.confidential and v.at_entry is not true
      and not exists (select from register.figure_visibility where figure_id = v.figure_id and rank > v.rank)`,
  apply: hideFiguresAgain,
};

const confidentialSubjects: Obligation = {
  name: 'register.figure_choices',
  kind: 'hidden',
  rows: () => sql`select actor_id as id, side, jsonb_object_agg(subject, 'confidential') as choices from register.figure_choice
    where confidential and value_id is null and import_id is null group by actor_id, side`,
  async apply(tx, recorded) {
    // Earlier releases recorded only the company's groups, without a side.
    const { rows } =
      await sql<Choice>`select id as "profileId", coalesce(side, 'company') as side, jsonb_object_keys(choices) as subject
      from jsonb_to_recordset(${recorded}) as chosen (id uuid, side text, choices jsonb) join register.actor using (id)`.execute(
        tx,
      );
    return storeChoices(tx, rows);
  },
};

const privateNeeds: Obligation = {
  name: 'register.need',
  kind: 'hidden',
  rows: () =>
    sql`select id, side from register.need left join register.hidden_item using (id) where not public`,
  async apply(tx, recorded) {
    const { rows } = await sql<HiddenItem>`update register.need set public = false, public_since = null
      from jsonb_to_recordset(${recorded}) as hidden (id uuid, side text) where need.id = hidden.id and public
      returning need.id, actor_id as "profileId", coalesce(side, 'team') as side`.execute(tx);
    await storeHiders(tx, rows);
    return rows.length;
  },
};

const teamOnlyActors: Obligation = {
  name: 'register.actor',
  kind: 'hidden',
  rows: () => sql`select id from register.actor where visibility = 'team'`,
  async apply(tx, recorded, ctx) {
    const { rows } = await sql<{ id: string }>`
      select id from register.actor where visibility = 'public' and id in ${recordedIds(recorded)}`.execute(
      tx,
    );
    const edits = rows.map(({ id }) => ({ actorId: id, key: 'visibility', value: 'team' }));
    await storeVisibility(tx, edits, ctx.now());
    return rows.length;
  },
};

const shownFounders: Obligation = {
  name: 'register.contact.founder_name',
  kind: 'hidden',
  listsWhatRemains: true,
  rows: () => sql`select id from register.contact where founder_name is not null`,
  apply: (tx, rows) =>
    changedRows(
      tx,
      sql`update register.contact set founder_name = null where founder_name is not null and id not in ${recordedIds(rows)}`,
    ),
};

export const hidingObligations: readonly Obligation[] = [
  hiddenFigures,
  confidentialSubjects,
  privateNeeds,
  teamOnlyActors,
  shownFounders,
];
