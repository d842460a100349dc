import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ActPage, Sent } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { recordPermissions } from '../core/permissions.ts';
import { mentionWords } from '../minutes/correction-phrases.rules.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { issueCorrectedExtracts } from '../publication/publish.page.tsx';
import { correctionsPath, isCorrectable } from '../sittings/corrections.rules.ts';
import type { HeldSitting } from '../sittings/history.rules.ts';
import { withNames } from '../sittings/names.page.ts';
import { addressOf, sittingOf } from '../sittings/request.page.ts';
import { readSitting } from '../sittings/sitting.queries.ts';
import { recordCorrection } from './actions.ts';
import { correctionWords } from './messages.ts';
import { startOf } from './periods.rules.ts';
import { readCorrected } from './queries.ts';

export interface ClerkSitting extends HeldSitting {
  readonly start: Date;
}

/** The sitting as corrected so far, with its names, for its own clerk. */
export async function clerkSitting(visit: Visit): Promise<ClerkSitting> {
  const { ctx, viewer } = visit;
  const head = await sittingOf(visit);
  if (!isCorrectable(head) || !may(viewer, recordPermissions, 'minutes.write', head.assembly.organisationId))
    throw new Stop('NOT_FOUND');
  const recorded = await readSitting(ctx.db.withTables<CouncilTables>(), head.id, civilDay(ctx.now()));
  const { sitting, past } = await readCorrected(ctx.db, recorded);
  return { sitting: await withNames(visit, sitting), past, start: found(startOf(sitting)) };
}

/** What the three forms share: the reason, the button, the way back and the way to a new deliberation. */
export function correctionPage(
  visit: Visit,
  sitting: SittingNow,
  questions: readonly Question[],
): Pick<ActPage, 'questions' | 'button' | 'crumbs' | 'before'> {
  const w = inLang(correctionWords, visit.lang);
  return {
    button: w.save,
    crumbs: [
      { path: addressOf(sitting), label: sitting.title[visit.lang] },
      { path: correctionsPath(sitting.slug), label: mentionWords.link[visit.lang] },
    ],
    before: (
      <p>
        {w.limit} <a href={visit.href('/conseil/seances/nouvelle')}>{w.newDeliberation}</a>
      </p>
    ),
    questions: [
      ...questions,
      { kind: 'long', name: 'reason', label: w.reason, hint: w.reasonHint, maxlength: 500 },
    ],
  };
}

export function savedPath(sitting: SittingNow): string {
  return `${correctionsPath(sitting.slug)}?enregistre`;
}

/** Records a correction, then issues the corrected extracts that it calls for. */
export async function correct(
  visit: Visit,
  target: Parameters<typeof recordCorrection>[1],
  sent: Sent,
  work: Parameters<typeof recordCorrection>[3],
): ReturnType<typeof recordCorrection> {
  const done = await recordCorrection(visit, target, sent, work);
  if (done.ok) await issueCorrectedExtracts(visit, target.slug);
  return done;
}
