import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { hidden } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { storeChange } from '#register/actors/fields/history.actions.ts';
import type { FieldEdit } from '#register/actors/fields/queries.ts';
import { writeFields } from '#register/actors/fields/values.actions.ts';
import { declaredStageKey, type Stage } from '#register/actors/figures/data/stage.rules.ts';
import type { Need } from '#register/actors/needs/need.rules.ts';
import { readNeeds } from '#register/actors/needs/queries.ts';
import { storeNeeds } from '#register/actors/needs/store.actions.ts';
import { listFault } from '#register/actors/publishing/listed.rules.ts';
import { type CompanyVisit, companyPermissions } from '#register/community/companies/company.rules.ts';
import { type Requester, runChange, type Saved } from '#register/team-table/table/change.actions.ts';
import { editsOf, type NeedAnswer } from './answers.rules.ts';
import { type AudienceRefusal, audienceRefusals, readPrivateNeeds } from './visibility.queries.ts';

export interface OwnNeeds {
  readonly needs: readonly NeedAnswer[];
  readonly stage: Stage | null;
}

/** It is the company's to say, so it never waits for the team. */
export function saveOwnNeeds(
  { ctx, viewer, company }: CompanyVisit,
  { values, key }: Submitted<OwnNeeds>,
): Promise<Result<null, 'ALREADY_DONE' | AudienceRefusal | Repeated>> {
  const author = { acting: found(viewer.acting), at: ctx.now() };
  const actorId = company.id;
  return runAction<null, 'ALREADY_DONE' | AudienceRefusal>(ctx, {
    allowed: hidden(companyPermissions, 'company.read'),
    once: key,
    // The journal is public, and a need may not be.
    events: { event: 'needs.changed', subject: 'register/needs' },
    work: async (tx) => {
      await holdValues(tx);
      const stored = (await readNeeds({ db: tx }, [actorId])).get(actorId)?.needs ?? [];
      const edits = editsOf(values.needs, stored, civilDay(author.at)).map((one) => ({ actorId, ...one }));
      const refusals = await audienceRefusals(tx, edits, 'company', civilDay(author.at));
      if (refusals.length > 0) return refuse(...refusals);
      const cells = [
        ...(await storeNeeds(tx, edits, { mandateId: author.acting.id, at: author.at, side: 'company' })),
        ...(await writeFields(tx, ctx, [{ actorId, key: declaredStageKey, value: values.stage }], author)),
      ];
      return (await storeChange(tx, ctx, cells, author)) === null ? refuse('ALREADY_DONE') : ok(null);
    },
  });
}

/**
 * The team changes the needs of these actors of its territory, as one change that it can undo. Answers how many actors changed.
 * Publishing what a company hid is refused. In a `selection`, whose page lists them, such needs stay private instead.
 */
export async function saveNeeds(
  requester: Requester,
  actorIds: readonly string[],
  editsFor: (stored: readonly Need[], day: string) => readonly Omit<FieldEdit, 'actorId'>[],
  key: string,
  selection?: { readonly listed: string },
): Promise<Result<Saved<number>, AudienceRefusal | Repeated>> {
  let refusals: AudienceRefusal[] = [];
  const done = await runChange(requester, key, async (writer) => {
    const { db, acting, at } = writer;
    const stored = await readNeeds(writer, actorIds);
    const edits = actorIds.flatMap((actorId) =>
      editsFor(stored.get(actorId)?.needs ?? [], civilDay(at)).map((one) => ({ actorId, ...one })),
    );
    if (!selection) refusals = await audienceRefusals(db, edits, 'team', civilDay(at));
    else {
      const unseen = listFault(selection.listed, (await readPrivateNeeds(db, actorIds, civilDay(at))).listed);
      if (unseen) refusals = [{ field: null, code: unseen }];
    }
    if (refusals.length > 0) return { cells: [], detail: 0 };
    const cells = await storeNeeds(db, edits, { mandateId: acting.id, at });
    return { cells, detail: new Set(cells.map((cell) => cell.actorId)).size };
  });
  return refusals.length > 0 ? refuse(...refusals) : done;
}
