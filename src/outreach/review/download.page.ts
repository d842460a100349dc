import { listNotes, listRequests } from '#intake/public.ts';
import { rankingFiles } from '#jury/parts.tsx';
import type { ZipEntry } from '#kit/files/zip-stream.ts';
import { jsonText } from '#kit/http/answers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { exportList } from '#kit/lists/export.ts';
import { notedOf } from '../applications/answers.component.tsx';
import { juryCallOf } from '../applications/queries.ts';
import { examines, placeRequests } from '../applications/rules.ts';
import { type CallWithQuestions, manages } from '../calls/call.rules.ts';
import { filedApplications, listCalls } from '../calls/queries.ts';
import { applicationList } from './list.page.tsx';

/** What was written about each application that the viewer may examine. */
async function reviewRecords({ ctx, viewer }: Visit, call: CallWithQuestions): Promise<object[]> {
  const records: object[] = [];
  for (const application of await filedApplications(ctx, call)) {
    if (!examines(viewer, call, application)) continue;
    const { id, number, name, state, reason } = application;
    const notes = await listNotes(ctx, notedOf(call, application));
    records.push({
      number,
      name,
      state,
      reason,
      notes: notes.map(({ at, by, said }) => ({ at, by, said })),
      requests: await listRequests(ctx, placeRequests, id),
    });
  }
  return records;
}

/** The applications to each of the territory's calls and their review, for its team's download of all its data. */
export async function* placeFiles(visit: Visit): AsyncGenerator<ZipEntry> {
  for (const call of await listCalls(visit.ctx)) {
    if (call.state === 'draft' || !manages(visit.viewer, call)) continue;
    const list = await applicationList({ ...visit, params: { slug: call.slug } });
    yield { path: ['appels', `${call.slug}.xlsx`], content: (await exportList(visit, list, 'xlsx')).body };
    const folder = ['appels', call.slug];
    yield { path: [...folder, 'suivi.json'], content: jsonText(await reviewRecords(visit, list.call)) };
    yield* rankingFiles(visit, juryCallOf(call), folder);
  }
}
