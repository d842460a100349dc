// What a team or a company took out of the public site, which a restore hides again.

import { type RawBuilder, sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { changedNames, changedRows, type Obligation, recordedIds } from '#kit/context/obligations.ts';
import type { Scope } from '#kit/context/scope.ts';
import { type Mandate, nobody } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { storeVisibility } from '#register/actors/fields/visibility.actions.ts';
import { shownLogo } from '#register/actors/logos/queries.ts';
import { type HiddenItem, storeHiders } from '#register/actors/needs/hiders.actions.ts';
import { type Choice, storeChoices } from '#register/actors/publishing/choices.actions.ts';
import { hideFigures } from '#register/actors/publishing/figures.actions.ts';
import { storedFigures } from '#register/actors/publishing/queries.ts';
import { canBeHidden, type Side } from '#register/actors/publishing/rules.ts';
import { undoFactsImport } from '#register/imports/facts.actions.ts';
import { undoImport } from '#register/imports/undo.actions.ts';
import { removeBenchmark } from '#register/observatory/benchmark/actions.ts';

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
  label: { fr: 'Organisation réservée à l’équipe', en: 'Team-only organisation' },
  kind: 'hidden',
  rows: () => sql`select id from register.actor where visibility = 'team'`,
  async apply(tx, recorded, ctx) {
    const { rows } = await sql<{ id: string; name: string }>`
      select id, name from register.actor where visibility = 'public' and id in ${recordedIds(recorded)}`.execute(
      tx,
    );
    const edits = rows.map(({ id }) => ({ actorId: id, key: 'visibility', value: 'team' }));
    await storeVisibility(tx, edits, ctx.now());
    return rows.map(({ name }) => name);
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

interface AppliedImport {
  readonly id: string;
  readonly name: string;
  readonly holdsFacts: boolean;
  readonly territory: Scope;
  readonly acting: Mandate;
}

/** The latest first. If other work in the backup rests on one, it loses its national counts, and `withdrawnActors` hides what it created. */
const undoneImports: Obligation = {
  name: 'register.import',
  label: { fr: 'Import annulé', en: 'Undone import' },
  kind: 'hidden',
  rows: () => sql`select id, undone_by from register.import where state = 'undone'`,
  async apply(tx, recorded, ctx) {
    const { rows } = await sql<AppliedImport>`
      select i.id, i.file_name as name, i.id in (select id from register.company_fact_import) as "holdsFacts",
        jsonb_build_object('id', o.id, 'slug', o.slug, 'main', o.id = register.main_territory()) as territory,
        jsonb_build_object('id', m.id, 'role', m.role, 'organisationId', o.id, 'organisationSlug', o.slug, 'organisationName', o.name) as acting
      from jsonb_to_recordset(${recorded}) as undone (id uuid, undone_by uuid) join register.import as i using (id)
      join people.organisation as o on o.id = i.organisation_id
      join people.mandate as m on m.id = coalesce((select id from people.mandate where id = undone.undone_by), i.applied_by)
      where i.state = 'applied' order by i.number desc`.execute(tx);
    const names: string[] = [];
    for (const { id, name, holdsFacts, territory, acting } of rows) {
      const viewer = { ...nobody, acting };
      const done = holdsFacts
        ? await undoFactsImport({ ...ctx, territory }, viewer, id)
        : await undoImport({ ...ctx, territory }, viewer, { id, once: newId(ctx.now()) });
      if (done.ok) names.push(name);
      else await removeBenchmark(tx, id);
    }
    return names;
  },
};

/** With the profiles that were merged into one of them since. One that has merged profiles, or asked to leave, is archived. */
const withdrawnActors: Obligation = {
  name: 'register.actor.state',
  label: { fr: 'Organisation archivée ou retirée', en: 'Archived or withdrawn organisation' },
  kind: 'hidden',
  rows: () => sql`select one.id, kept.archive_reason is not null or kept.id in (select actor_id from register.actor_left) as archived
    from register.actor as kept join register.actor as one on kept.id = coalesce(one.survivor_id, one.id) where kept.state = 'withdrawn'`,
  apply: (tx, rows, ctx) =>
    changedNames(
      tx,
      sql`update register.actor as a set state = 'withdrawn', withdrawn_at = ${ctx.now()},
          archive_reason = case when archived or exists (select from register.actor where survivor_id = a.id) then '' end
        from jsonb_to_recordset(${rows}) as recorded (id uuid, archived boolean)
        where a.id = recorded.id and a.state = 'listed' returning a.name`,
    ),
};

const removedLogos: Obligation = {
  name: 'register.logo',
  label: { fr: 'Logo', en: 'Logo' },
  kind: 'hidden',
  rows: () => sql`select actor_id as id from register.logo as l where sha256 is null
    and not exists (select from register.logo where actor_id = l.actor_id and rank > l.rank)`,
  apply: (tx, rows, ctx) =>
    changedNames(
      tx,
      sql`insert into register.logo (actor_id, at) select a.id, ${ctx.now()} from register.actor as a ${shownLogo}
        where a.id in ${recordedIds(rows)} returning (select name from register.actor where id = actor_id)`,
    ),
};

export const hidingObligations: readonly Obligation[] = [
  withdrawnActors,
  undoneImports,
  removedLogos,
  hiddenFigures,
  confidentialSubjects,
  privateNeeds,
  teamOnlyActors,
  shownFounders,
];
