import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { ownedActor } from '../core/territory.queries.ts';
import { storeChange } from '../fields/history.actions.ts';
import { writeFields } from '../fields/values.actions.ts';
import { forgetHiders } from '../need-data/hiders.actions.ts';
import { hideNeeds } from '../need-data/store.actions.ts';
import { readHeldNeeds } from '../need-data/visibility.queries.ts';
import { hideFigures } from '../publishing/figures.actions.ts';
import { storedFigures } from '../publishing/queries.ts';
import { editors, openWriter, type Requester } from '../table/change.actions.ts';
import { readExposures } from './queries.ts';

type Done = Promise<Result<null, 'ALREADY_DONE' | Repeated>>;

const subject = 'register/exposures';

/** Hides these figures and needs for the side that had hidden them, and restores the newer of these texts. */
export function hideExposures(requester: Requester, ids: ReadonlySet<string>, once: string): Done {
  return runAction<null, 'ALREADY_DONE'>(requester.ctx, {
    allowed: editors,
    once,
    events: { event: 'exposures.hidden', subject },
    work: async (tx) => {
      const writer = await openWriter(tx, requester);
      const chosen = (await readExposures(writer)).filter((one) => ids.has(one.id));
      if (chosen.length === 0) return refuse('ALREADY_DONE');
      const author = { mandateId: writer.acting.id, at: writer.at };
      const sides = new Map(chosen.map((one) => [one.id, one.side]));
      const actorIds = chosen.map((one) => one.actorId);
      await forgetHiders(tx, [...sides.keys()]);
      const figures = (await storedFigures(writer, actorIds)).flatMap((figure) => {
        const side = sides.get(figure.id);
        return side ? [{ figure, side }] : [];
      });
      await hideFigures(tx, figures, author);
      const needs = [...(await readHeldNeeds(tx, actorIds)).values()].flatMap((row) => {
        const side = sides.get(row.id);
        return side ? [{ row, side }] : [];
      });
      await hideNeeds(tx, needs, author);
      const texts = chosen.flatMap(({ actorId, text }) =>
        text ? [{ actorId, key: text.key, value: text.before }] : [],
      );
      await storeChange(tx, writer, await writeFields(tx, writer, texts, writer), writer);
      return ok(null);
    },
  });
}

/** Ends the task. What it still listed stays public. */
export function closeExposures(requester: Requester, once: string): Done {
  return runAction<null, 'ALREADY_DONE'>(requester.ctx, {
    allowed: editors,
    once,
    events: { event: 'exposures.closed', subject },
    work: async (tx) => {
      const writer = await openWriter(tx, requester);
      const { numAffectedRows } = await sql`delete from register.hidden_item as h
        where h.exposed_by is not null and ${ownedActor(writer, 'h.actor_id')}`.execute(tx);
      return numAffectedRows ? ok(null) : refuse('ALREADY_DONE');
    },
  });
}
