import { sql } from 'kysely';
import { publishFiguresAgain } from '#evidence/writes.ts';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { found } from '#kit/http/stop.ts';
import { ownedActor } from '#register/actors/core/territory.queries.ts';
import { storeChange } from '#register/actors/fields/history.actions.ts';
import { writeFields } from '#register/actors/fields/values.actions.ts';
import { needCell } from '#register/actors/needs/cells.rules.ts';
import { storeNeeds } from '#register/actors/needs/store.actions.ts';
import { readHeldNeeds } from '#register/actors/needs/visibility.queries.ts';
import { publishFigures } from '#register/actors/publishing/figures.actions.ts';
import { storedFigures } from '#register/actors/publishing/queries.ts';
import { editors, openWriter, type Requester } from '../table/change.actions.ts';
import { exposuresSubject, readDossierFigures, readExposures } from './queries.ts';

type Done = Promise<Result<null, 'ALREADY_DONE' | Repeated>>;

/** Publishes these items again. What the company hid stays hidden. */
export function publishExposures(requester: Requester, ids: ReadonlySet<string>, once: string): Done {
  return runAction<null, 'ALREADY_DONE'>(requester.ctx, {
    allowed: editors,
    once,
    events: { event: 'exposures.published', subject: exposuresSubject },
    work: async (tx) => {
      const writer = await openWriter(tx, requester);
      const chosen = (await readExposures(writer)).filter((one) => ids.has(one.id));
      const typed = (await readDossierFigures(writer, found(writer.territory).id))
        .map((one) => one.figure.id)
        .filter((id) => ids.has(id));
      if (chosen.length + typed.length === 0) return refuse('ALREADY_DONE');
      const author = { mandateId: writer.acting.id, at: writer.at };
      const actorIds = chosen.map((one) => one.actorId);
      const isChosen = ({ id }: { readonly id: string }): boolean => chosen.some((one) => one.id === id);
      await publishFigures(tx, (await storedFigures(writer, actorIds)).filter(isChosen), 'team', author);
      const needs = [...(await readHeldNeeds(tx, actorIds)).values()]
        .filter(isChosen)
        .flatMap(({ actorId, key, need }) =>
          need ? { actorId, key, value: needCell({ ...need, isPublic: true }) } : [],
        );
      const texts = chosen.flatMap(({ actorId, text }) =>
        text ? { actorId, key: text.key, value: text.value } : [],
      );
      const cells = [
        ...(await storeNeeds(tx, needs, author)),
        ...(await writeFields(tx, writer, texts, writer)),
      ];
      await storeChange(tx, writer, cells, writer);
      await publishFiguresAgain(tx, typed, { at: writer.at, by: `person/${requester.viewer.personId}` });
      return ok(null);
    },
  });
}

/** Ends the task. What it still listed stays hidden. */
export function closeExposures(requester: Requester, once: string): Done {
  const territory = found(requester.ctx.territory).id;
  return runAction<null, 'ALREADY_DONE'>(requester.ctx, {
    allowed: editors,
    once,
    events: { event: 'exposures.closed', subject: exposuresSubject, data: { territory } },
    work: async (tx) => {
      const writer = await openWriter(tx, requester);
      const listed = [...(await readExposures(writer)), ...(await readDossierFigures(writer, territory))];
      if (listed.length === 0) return refuse('ALREADY_DONE');
      // A need's row also says who hid it.
      await sql`update register.hidden_item as h set exposed_by = null, hidden_at = null, texts = null
        where h.hidden_at is not null and ${ownedActor(writer, 'h.actor_id')}`.execute(tx);
      return ok(null);
    },
  });
}
