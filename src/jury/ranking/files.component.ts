import type { ZipEntry } from '#kit/files/zip-stream.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { exportList } from '#kit/lists/export.ts';
import type { JuryCall } from '../model/call.rules.ts';
import { ownApplicant } from '../panels/interest.queries.ts';
import { readJury } from '../panels/queries.ts';
import { withSecondRounds } from '../panels/second-round.queries.ts';
import { listOf } from './list.component.tsx';

/** Each round's ranking and comments, for the call's manager. One who is or was in an applicant's team gets none. */
export async function* rankingFiles(
  visit: Visit,
  call: JuryCall,
  folder: readonly string[],
): AsyncGenerator<ZipEntry> {
  const { ctx, viewer } = visit;
  if (!call.isManagedBy(viewer)) return;
  if ((await ownApplicant(ctx, await call.applications(ctx), found(viewer.personId))) !== null) return;
  for (const round of withSecondRounds([call])) {
    const jury = await readJury(ctx, round);
    if (!jury) continue;
    const file = await exportList(visit, listOf(visit, jury).list, 'xlsx');
    const name = round.firstRound ? 'classement-second-tour.xlsx' : 'classement.xlsx';
    yield { path: [...folder, name], content: file.body };
  }
}
