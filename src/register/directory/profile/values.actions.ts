import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { listedActor } from '#register/actors/actors/lookup.queries.ts';
import { showValues, withdrawValues } from '#register/actors/actors/values.actions.ts';
import { holdValues, standingValues } from '#register/actors/actors/values.queries.ts';
import { addsUp } from '#register/actors/actors/values.rules.ts';
import { importPermissions } from '#register/actors/core/permissions.ts';
import { type ActorField, actorFields } from '#register/actors/model/actor-fields.rules.ts';
import type { ImportTables } from '#register/actors/model/tables.ts';

export type ChooseRefusal = Repeated | 'FIELD_ADDS_UP' | 'VALUE_GONE' | 'MISTAKE_SHOWN';

export interface GivenChoice {
  readonly slug: string;
  readonly field: string;
  /** The value to show; null leaves it to the rule again. */
  readonly valueId: string | null;
  /** Values to withdraw, by their text. */
  readonly mistakes?: readonly string[];
  readonly once: string;
}

/** Says which of the values of a field is shown: the choice comes before the rule, and holds until another one. */
export async function chooseValue(
  ctx: Ctx,
  viewer: Viewer,
  given: GivenChoice,
): Promise<Result<string, ChooseRefusal>> {
  const { acting } = viewer;
  if (acting === null || !may(viewer, importPermissions, 'value.choose')) throw new Stop('NOT_FOUND');
  const field = found(actorFields.find((one) => one === given.field));
  if (addsUp(field)) return refuse('FIELD_ADDS_UP');
  const at = ctx.now();
  return runAction<string, ChooseRefusal>(ctx, {
    allowed: those(importPermissions, 'value.choose'),
    once: given.once,
    events: (actorId) => eventOf(actorId, field, given.valueId),
    work: async (tx) => {
      await holdValues(tx);
      const actor = found(await listedActor(tx, given.slug));
      const values = (await standingValues(tx, [actor.id])).get(actor.id)?.values ?? [];
      const chosen = values.find((one) => one.id === given.valueId && one.field === field);
      if (given.valueId !== null && chosen === undefined) return refuse('VALUE_GONE');
      const own = values.filter((one) => one.field === field);
      const wrong = own.filter(
        ({ content }) => typeof content === 'string' && given.mistakes?.includes(content),
      );
      if ((wrong.length === own.length && wrong.length > 0) || (chosen && wrong.includes(chosen)))
        return refuse('MISTAKE_SHOWN');
      await withdrawValues(
        tx,
        wrong.map((one) => one.id),
        acting.id,
        at,
      );
      await tx
        .withTables<ImportTables>()
        .insertInto('register.value_choice')
        .values({
          id: newId(at),
          actor_id: actor.id,
          field,
          value_id: chosen?.id ?? null,
          at,
          mandate_id: acting.id,
        })
        .execute();
      await showValues(tx, [actor.id]);
      return ok(actor.id);
    },
  });
}

function eventOf(actorId: string, field: ActorField, valueId: string | null) {
  return { event: 'value.chosen', subject: `register/actor/${actorId}`, data: { field, value: valueId } };
}
