// An import's steps as jobs: the import's page shows them to the whole team.

import type { Visit } from '#kit/http/visit.ts';
import type { Progress } from '#kit/jobs/job.ts';
import { type JobOnRecord, jobOn, takeTurn, workOn } from '#kit/jobs/progress.ts';
import { progressPage } from '#kit/jobs/progress-page.tsx';
import { importWords } from '#register/actors/sources/messages.ts';
import { importCrumbs } from '../layout.page.tsx';
import type { ImportNow } from '../queries.ts';

/** Another request's job on the import at this address. */
export function jobOnImport({ ctx, params }: Visit): JobOnRecord | null {
  return jobOn(ctx, `import/${params['id']}`);
}

/** Waits for the other large jobs, if this import is large. Answers whether it is. A form's work then shows on the import's page. */
export function takeImportTurn(
  { ctx, request }: Visit,
  { id, seen, judged, source }: ImportNow,
): Promise<boolean> {
  if (request.method === 'POST') workOn(ctx, `import/${id}`, source.title);
  const inFile = seen.sheets.reduce((sum, sheet) => sum + sheet.rowCount, 0);
  // The sheets of a file that named people are forgotten once it is imported.
  const previewed = Object.values(judged?.counts ?? {}).reduce((sum, count) => sum + count, 0);
  return takeTurn(ctx, { rows: Math.max(inFile, previewed) });
}

export function importProgressPage(visit: Visit, one: ImportNow, progress: Progress): Response {
  return progressPage(visit, progress, {
    title: importWords.number[visit.lang](one.number),
    heading: { kicker: one.source.title },
    crumbs: importCrumbs(visit),
  });
}
