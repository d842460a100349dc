import { addCorrection } from '#evidence/writes.ts';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { those } from '#kit/http/route-line.ts';
import type { ImportResult, ImportWrite } from '#kit/imports/spec.ts';
import { reportProgress } from '#kit/jobs/progress.ts';
import { readTerritories } from '../../candidature/territories/queries.ts';
import { hasCycle } from '../../candidature/territories/rules.ts';
import {
  addTerritoryLink,
  forgetImportedLinks,
  lockTerritories,
} from '../../candidature/territories/writes.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { pastMoves } from '../../model/past-step.rules.ts';
import { editionFor, stopIfInTeam, storePastCandidature, storePastStep } from './actions.ts';
import { standingLabels } from './import.queries.ts';
import { basisOf, type PlannedLabel } from './import.rules.ts';
import { correctionPath } from './paths.rules.ts';
import { enterTerritories } from './territories.writes.ts';

export type ImportEvent = JournalEvent;

export function writeImport(
  { ctx }: ActionContext,
  { id, event, once, work }: ImportWrite<JournalEvent>,
): ImportResult<unknown> {
  return runAction<readonly JournalEvent[], FormRefusal<string>>(ctx, {
    allowed: those(officePermissions, 'instruction.keep'),
    once,
    work: async (tx) => {
      await lockTerritories(tx);
      return work(tx);
    },
    events: (events) => [...events, { event: `past_import.${event}`, subject: `label/import/${id}` }],
    constraints: {
      organisation_slug_key: 'IMPORT_CHANGED',
      candidature_slug: 'IMPORT_CHANGED',
      territory_name_pkey: 'IMPORT_CHANGED',
      correction_number: 'IMPORT_CHANGED',
    },
  });
}

export async function applyImport(
  tx: Tx,
  { ctx, viewer }: ActionContext,
  labels: readonly PlannedLabel[],
): ImportResult<{ added: string[]; events: JournalEvent[] }> {
  const { events, idOf } = await enterTerritories(tx, labels, ctx.now());
  for (const [rank, label] of labels.entries()) {
    reportProgress(ctx, 'writing', rank, labels.length);
    await storeLabel(tx, ctx.now(), viewer, {
      ...label,
      territoryId: label.territoryId ?? idOf(label.territory),
    });
  }
  for (const { slug, links = [] } of labels)
    for (const { territory, other, ...link } of links) {
      const [territoryId, otherId] = [idOf(territory), idOf(other)];
      if (territoryId && otherId)
        events.push(await addTerritoryLink(tx, { ...link, territoryId, otherId }, slug));
    }
  if (hasCycle(await readTerritories({ db: readOnly(tx) }))) return refuse('TERRITORY_CYCLE');
  const added = labels.map((one) => one.slug);
  await stopIfInTeam(ctx, tx, viewer, added);
  return ok({ added, events });
}

async function storeLabel(tx: Tx, at: Date, viewer: Viewer, label: PlannedLabel): Promise<void> {
  const { slug, title, carrier, departments, abroad, until } = label;
  const id = newId(at);
  await storePastCandidature(tx, at, {
    id,
    slug,
    carrier,
    departments,
    abroad,
    title: { fr: title, en: title },
    about: { fr: '', en: '' },
    organisationId: label.territoryId ?? present(viewer.acting, 'the office has a mandate').organisationId,
    editionId: await editionFor(tx, at, label.callId),
  });
  const move = present(
    pastMoves(null).find((one) => one.event === 'labelled'),
    'a label can be a first known step',
  );
  await storePastStep(
    tx,
    { id: newId(at), candidatureId: id, number: 1 },
    {
      ...move,
      knownDate: label.date,
      dateWords: null,
      basis: basisOf(label),
      sources: [label.source],
      details: { ...(until && { until }), ...(label.kind && { labelKind: label.kind }) },
    },
  );
}

/** Withdraws the labels that an import added. Each can be restored on its own. */
export async function undoImport(
  tx: Tx,
  { ctx, viewer }: ActionContext,
  added: readonly string[],
): ImportResult<never[]> {
  const labels = (await standingLabels({ db: readOnly(tx), now: ctx.now })).filter((one) =>
    added.includes(one.slug),
  );
  await stopIfInTeam(
    ctx,
    tx,
    viewer,
    labels.map((one) => one.slug),
  );
  for (const [rank, label] of labels.entries()) {
    reportProgress(ctx, 'undoing', rank, labels.length);
    await addCorrection(tx, {
      record: {
        kind: 'label/candidature',
        id: label.id,
        title: label.title,
        listedOn: `/candidatures/${label.slug}`,
      },
      action: 'withdrawn',
      reason: 'Import annulé / Import undone',
      formPath: correctionPath(label.slug),
      at: ctx.now(),
    });
  }
  await forgetImportedLinks(tx, added);
  return ok([]);
}
