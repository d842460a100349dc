import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { findScope, listOrganisations } from '#people/public.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { writeFields } from '#register/actors/fields/values.actions.ts';
import { forgetHiders } from '#register/actors/needs/hiders.actions.ts';
import { hideNeeds } from '#register/actors/needs/store.actions.ts';
import { readHeldNeeds } from '#register/actors/needs/visibility.queries.ts';
import { hideFigures } from '#register/actors/publishing/figures.actions.ts';
import { storedFigures } from '#register/actors/publishing/queries.ts';
import { canBeHidden } from '#register/actors/publishing/rules.ts';
import { type Exposure, exposuresSubject } from './queries.ts';
import { readOpenLeaks } from './upgrade.queries.ts';

/** Hides what earlier releases published by mistake, for the side that had hidden it. The rows are sealed, so a migration cannot do it. */
export async function hideExposures(ctx: Ctx): Promise<void> {
  if ((await readOpenLeaks(ctx.db)).length === 0) return;
  await record<null, 'ALREADY_DONE'>(
    { ...ctx, author: { kind: 'system', id: 'upgrade', mandateId: null } },
    { event: 'exposures.hidden', subject: exposuresSubject },
    async (tx) => {
      await holdValues(tx);
      const leaks = await readOpenLeaks(tx);
      if (leaks.length === 0) return refuse('ALREADY_DONE');
      const at = ctx.now();
      await forgetHiders(
        tx,
        leaks.map((one) => one.id),
      );
      await noteHidden(
        tx,
        [...(await hideValues(tx, leaks, at)), ...(await restoreTexts(tx, leaks, at))],
        at,
      );
      return ok(null);
    },
  );
}

/** Answers those that were still public. */
async function hideValues(tx: Tx, leaks: readonly Exposure[], at: Date): Promise<Exposure[]> {
  const byId = new Map(leaks.map((one) => [one.id, one]));
  const actorIds = leaks.map((one) => one.actorId);
  const figures = (await storedFigures({ db: tx }, actorIds)).flatMap((figure) => {
    const leak = byId.get(figure.id);
    return leak && canBeHidden(figure) ? { figure, ...leak } : [];
  });
  await hideFigures(tx, figures, { mandateId: null, at });
  const needs = [...(await readHeldNeeds(tx, actorIds)).values()].flatMap((row) => {
    const leak = byId.get(row.id);
    return leak && row.need?.isPublic ? { row, ...leak } : [];
  });
  await hideNeeds(tx, needs, { mandateId: null, at });
  return [...figures, ...needs].flatMap(({ id }) => byId.get(id) ?? []);
}

/** Puts back the texts that a late answer had replaced. */
async function restoreTexts(tx: Tx, leaks: readonly Exposure[], at: Date): Promise<Exposure[]> {
  const texts = leaks.filter((one) => one.text);
  for (const { id, name } of await listOrganisations({ db: tx })) {
    const edits = texts.flatMap(({ territoryId, actorId, text }) =>
      text && territoryId === id ? { actorId, key: text.key, value: text.before } : [],
    );
    if (edits.length === 0) continue;
    const territory = present(await findScope({ db: tx }, 'territory', id), 'an actor has a territory');
    await writeFields(tx, { territory }, edits, { acting: { id: null, organisationName: name }, at });
  }
  return texts;
}

/** A hidden fact is a copy, with its own id. */
async function noteHidden(tx: Tx, hidden: readonly Exposure[], at: Date): Promise<void> {
  await sql`insert into register.hidden_item (id, actor_id, kind, side, subject, exposed_by, texts, hidden_at)
    select coalesce(copy.id, one.id), "actorId", one.kind, side, text ->> 'key', cause, text - 'key', ${at}::timestamptz
    from jsonb_to_recordset(${JSON.stringify(hidden)}::jsonb) as one (id uuid, "actorId" uuid, kind text, side text, cause text, text jsonb)
    left join register.company_fact as copy on copy.replaces = one.id
    on conflict (id) do update set exposed_by = excluded.exposed_by, hidden_at = excluded.hidden_at`.execute(
    tx,
  );
}
