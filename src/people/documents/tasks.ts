import { journalPosition } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import { declaredDocuments } from '#kit/context/declared-tables.ts';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { storeFile } from './actions.ts';
import { discardErasedDocuments } from './erasure.actions.ts';
import { type MissingFile, missingFiles } from './queries.ts';

/** A run ends after this long, so that a new document never waits behind those of an upgrade. */
const runMs = 50_000;
/** More than one run can render. */
const filesOfKind = 1000;
/** A document that cannot be rendered may cost a minute each time. */
const retryMs = 3_600_000;

interface Missing {
  readonly kind: IssuedKind;
  readonly file: MissingFile;
  readonly id: string;
}

interface Failure {
  readonly at: number;
  /** Undefined if the record turned out to have no such document. */
  readonly cause: unknown;
}

/** Stores the files of issued documents that have none, one at a time: after an issue, an upgrade, a restore or an erasure. */
export function documentsTask({ isDemo }: { readonly isDemo: boolean }): RecurringTask {
  const failures = new Map<string, Failure>();
  /** The journal's last row when nothing was missing. */
  let completeAt: string | null = null;
  return {
    name: 'documents',
    every: { minutes: 1 },
    // Whoever tries the example does not wait behind its documents.
    firstAfterMinutes: isDemo ? 5 : 0,
    run: async (ctx, { signal }) => {
      const began = performance.now();
      await discardErasedDocuments(ctx);
      const position = `${(await journalPosition(ctx)).hash} ${Math.floor(ctx.now().getTime() / retryMs)}`;
      if (position === completeAt) return;
      const missing = await allMissing(ctx, filesOfKind + failures.size);
      const ids = new Set(missing.map(({ id }) => id));
      for (const [id, { at }] of failures)
        if (!ids.has(id) || ctx.now().getTime() - at >= retryMs) failures.delete(id);
      const due = missing.filter(({ id }) => !failures.has(id));
      for (const { kind, file, id } of due) {
        if (signal.aborted || performance.now() - began > runMs) break;
        const storing = await storeFile(ctx, kind, file).catch((failure: unknown) => ({ failure }));
        if (storing === null || storing.failure)
          failures.set(id, { at: ctx.now().getTime(), cause: storing?.failure });
      }
      // Site status shows only the last run, so each run fails until the file is stored.
      for (const [id, { cause }] of failures) if (cause) throw new Error(`${id} was not stored`, { cause });
      if (due.length === 0) completeAt = position;
    },
  };
}

/** The latest document first. */
async function allMissing(ctx: Ctx, limit: number): Promise<Missing[]> {
  const all: Missing[] = [];
  for (const kind of declaredDocuments(ctx.data))
    for (const file of await missingFiles(ctx, kind, limit))
      all.push({ kind, file, id: [kind.name, file.record, file.variant, file.lang, file.format].join(' ') });
  const timeOf = ({ file }: Missing): number => file.at?.getTime() ?? 0;
  return all.sort((a, b) => timeOf(b) - timeOf(a));
}
