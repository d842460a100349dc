import { readFile } from 'node:fs/promises';
import { addCorrection } from '#evidence/writes.ts';
import { runAction } from '#journal/action.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import { those } from '#kit/http/route-line.ts';
import type { Choices } from '#kit/imports/target.ts';
import { sheetFaultSentence } from '#kit/tables/messages.ts';
import { lookAtSheets } from '#kit/tables/read-sheets.ts';
import { SheetFault } from '#kit/tables/sheet.ts';
import { officePermissions } from '../core/office.permissions.ts';
import { type PastFault, pastMoves, readSource } from '../model/past-step.rules.ts';
import { editionFor, stopIfInTeam, storePastCandidature, storePastStep } from './actions.ts';
import type { importRefusals } from './import.messages.ts';
import { type PastImport, planOf, standingLabels } from './import.queries.ts';
import { basisOf, type ImportPlan, type PlannedLabel } from './import.rules.ts';
import { correctionPath } from './paths.rules.ts';
import type { ImportTables } from './tables.ts';

type Refusal = FormRefusal<keyof typeof importRefusals | PastFault | FieldRefusal>;
/** The import's id. */
type Done = Promise<Result<string, Refusal>>;

const allowed = those(officePermissions, 'instruction.keep');
const draftMs = 7 * 24 * 3600 * 1000;

/** Keeps the file as a draft. Drafts left for a week are discarded then, since a file may have columns that name people. */
export async function startImport(ctx: Ctx, { form, files: [file], once }: Sent, lang: Lang): Done {
  const read = new FormReader<PastFault>(form);
  const source = read.result(readSource(read, ''));
  if (!file)
    return refuse<Refusal>({ field: 'file', code: 'FILE_MISSING' }, ...(source.ok ? [] : source.refusals));
  if (!source.ok) return source;
  const bytes = await readFile(file.path);
  try {
    await lookAtSheets(bytes);
  } catch (error) {
    if (!(error instanceof SheetFault)) throw error;
    return refuse({ field: 'file', code: error.code, sentence: sheetFaultSentence(error, lang) });
  }
  const at = ctx.now();
  const id = newId(at);
  return runAction<string, Refusal>(ctx, {
    allowed,
    once: `${once}/${file.sha256}`,
    events: { event: 'past_import.started', subject: `label/import/${id}` },
    work: async (tx) => {
      const db = tx.withTables<ImportTables>();
      await db
        .updateTable('label.past_import')
        .set({ state: 'abandoned', file: null })
        .where('state', '=', 'draft')
        .where('at', '<', new Date(at.getTime() - draftMs))
        .execute();
      await db
        .insertInto('label.past_import')
        .values({
          id,
          state: 'draft',
          file_name: file.name,
          file_sha256: file.sha256,
          file: bytes.toString('base64'),
          source: JSON.stringify(source.value),
          choices: 'null',
          added: '[]',
          at,
        })
        .execute();
      return ok(id);
    },
  });
}

interface Step {
  readonly from: PastImport['state'];
  readonly to: PastImport['state'];
  readonly event: string;
  readonly once: string | null;
  /** Answers the columns to change besides the state, or null to refuse. */
  work?(tx: Tx): Promise<{ choices?: string; added?: string } | null>;
}

function changeImport(ctx: Ctx, id: string, { from, to, event, once, work }: Step): Done {
  return runAction<string, Refusal>(ctx, {
    allowed,
    once,
    events: { event: `past_import.${event}`, subject: `label/import/${id}` },
    work: async (tx) => {
      const db = tx.withTables<ImportTables>();
      const held = await db
        .selectFrom('label.past_import')
        .select('state')
        .where('id', '=', id)
        .forUpdate()
        .executeTakeFirst();
      const columns = held?.state === from && (work ? await work(tx) : {});
      if (!columns) return refuse('IMPORT_CHANGED');
      await db
        .updateTable('label.past_import')
        .set({ ...columns, state: to, ...(to !== 'draft' && { file: null }) })
        .where('id', '=', id)
        .execute();
      return ok(id);
    },
    constraints: { candidature_slug: 'IMPORT_CHANGED', correction_number: 'IMPORT_CHANGED' },
  });
}

export function saveChoices(ctx: Ctx, id: string, choices: Choices): Done {
  return changeImport(ctx, id, {
    from: 'draft',
    to: 'draft',
    event: 'previewed',
    once: null,
    work: async () => ({ choices: JSON.stringify(choices) }),
  });
}

export function abandonImport(ctx: Ctx, id: string, { once }: Sent): Done {
  return changeImport(ctx, id, { from: 'draft', to: 'abandoned', event: 'abandoned', once });
}

/** Sent with the button, so that what is imported is what was previewed. */
export function planHash({ labels }: ImportPlan): string {
  return sha256(JSON.stringify(labels));
}

/** Adds every label of the preview, or none. */
export async function applyImport(ctx: Ctx, viewer: Viewer, draft: PastImport, { form, once }: Sent): Done {
  const plan = await planOf(ctx, viewer, draft);
  return changeImport(ctx, draft.id, {
    from: 'draft',
    to: 'applied',
    event: 'applied',
    once,
    work: async (tx) => {
      if (!plan || plan.labels.length === 0 || planHash(plan) !== form.text('seen')) return null;
      for (const label of plan.labels) await storeLabel(tx, ctx.now(), viewer, label);
      const slugs = plan.labels.map((one) => one.slug);
      await stopIfInTeam(ctx, tx, viewer, slugs);
      return { added: JSON.stringify(slugs) };
    },
  });
}

async function storeLabel(tx: Tx, at: Date, viewer: Viewer, label: PlannedLabel): Promise<void> {
  const { slug, title, carrier, departments, until } = label;
  const id = newId(at);
  await storePastCandidature(tx, at, {
    id,
    slug,
    carrier,
    departments,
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
      details: until ? { until } : {},
    },
  );
}

/** Withdraws the labels that an import added. Each can be restored on its own. */
export function undoImport(ctx: Ctx, viewer: Viewer, { id, added }: PastImport, { once }: Sent): Done {
  return changeImport(ctx, id, {
    from: 'applied',
    to: 'undone',
    event: 'undone',
    once,
    work: async (tx) => {
      const labels = (await standingLabels({ db: readOnly(tx), now: ctx.now })).filter((one) =>
        added.includes(one.slug),
      );
      await stopIfInTeam(
        ctx,
        tx,
        viewer,
        labels.map((one) => one.slug),
      );
      for (const label of labels)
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
      return {};
    },
  });
}
