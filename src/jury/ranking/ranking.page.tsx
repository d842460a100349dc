import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { List } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { juryPath } from '../model/call.rules.ts';
import type { Jury } from '../model/jury.rules.ts';
import { juryFrame } from '../panels/access.page.ts';
import { juryWords } from '../panels/messages.ts';
import { secondRoundOf, shortlistOf } from '../panels/second-round.queries.ts';
import { AbstentionNotice } from './abstentions.component.tsx';
import { rankingDefinition } from './columns.component.tsx';
import { isCalibrated, listOf } from './list.component.tsx';
import { rankingWords } from './messages.ts';
import { passMarksText } from './pass-mark.component.tsx';
import { hasPassMark, passMarksOf } from './pass-mark.rules.ts';
import type { RankedApplication } from './ranking.rules.ts';

export function rankingList(visit: Visit, jury: Jury): List<RankedApplication> {
  return listOf(visit, jury).list;
}

/** GET /jurys/:kind/:call/classement */
export async function showRanking(visit: Visit, jury: Jury): Promise<Response> {
  const w = inLang(rankingWords, visit.lang);
  const { list, rows, corrected } = listOf(visit, jury);
  const { call, panel } = jury;
  const marks = passMarksOf(jury);
  const hasSecondRound = !call.firstRound && (await shortlistOf(visit.ctx, call)).size > 0;
  return page(visit, {
    ...juryFrame(visit, { call, jury }),
    title: list.title,
    actions: [
      isCalibrated(visit)
        ? { path: list.path, label: w.uncalibrate }
        : { path: `${list.path}?calage=oui`, label: w.calibrate },
    ],
    notice: panel.closedAt === null && { kind: 'info', text: w.provisional },
    body: (
      <>
        {hasSecondRound && (
          <p>
            {w.secondDecides}{' '}
            <a href={visit.href(juryPath(secondRoundOf(call)))}>{juryWords.secondJury[visit.lang]}</a>
          </p>
        )}
        <AbstentionNotice visit={visit} call={call} rows={rows} />
        {corrected && (
          <Notice kind="info" text={w.calibratedMeans}>
            {corrected.ranks.size === 0 && <p>{w.groupsApart}</p>}
          </Notice>
        )}
        {await listView(visit, list)}
        <p class="muted">{rankingDefinition(visit.lang, panel.grid.scale)}</p>
        {hasPassMark(marks) && <p class="muted">{`${w.passMarks}. ${passMarksText(marks, visit.lang)}`}</p>}
      </>
    ),
  });
}
