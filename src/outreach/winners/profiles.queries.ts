import { sql } from 'kysely';
import { piecesOf } from '#evidence/public.ts';
import type { Visit } from '#kit/http/visit.ts';
import { tiedAnswers } from '#kit/questionnaire/company-fields.ts';
import { filesIn, slotOf } from '#kit/questionnaire/files.ts';
import { type LinkedApplication, type ProfileOffer, readProfileOffer } from '#register/public.ts';
import { addressesOfApplicants } from '../calls/addresses.queries.ts';
import { type Application, inState } from '../calls/application.rules.ts';
import {
  applicationSubject,
  type CallWithQuestions,
  editPath,
  type PlaceCall,
  questionsOf,
} from '../calls/call.rules.ts';

export interface WinnerOffer {
  readonly id: string;
  readonly application: LinkedApplication;
  readonly offer: ProfileOffer;
}

/** The form for all the winners, or for one application. */
export function profilesPath(call: PlaceCall, id?: string): string {
  return `${editPath(call)}?act=profiles&${id ? `ligne=${id}` : 'selection=tout'}`;
}

/** The last picture attached to the question that is tied to the logo. */
async function attachedLogo(
  { ctx }: Visit,
  call: CallWithQuestions,
  { id, version }: Application,
): Promise<LinkedApplication['logo']> {
  const question = questionsOf(call, version).items.find(
    (one) => one.kind === 'question' && one.companyField === 'logo',
  );
  if (!question) return null;
  const files = filesIn(await piecesOf(ctx, applicationSubject(id)), slotOf(question.key));
  const file = files.findLast((one) => !one.withdrawal && /\.(png|jpe?g|webp|gif|svg)$/i.test(one.filename));
  return file ? { sha256: file.sha256, filename: file.filename } : null;
}

/** What the winners among these would add to their profiles, up to `max` of them. Only a territory edits its directory. */
export async function winnerOffers(
  visit: Visit,
  call: CallWithQuestions,
  applications: readonly Application[],
  max: number = Infinity,
): Promise<WinnerOffer[]> {
  const winners = inState(applications, 'chosen').filter((one) => one.actor);
  if (call.owner.kind !== 'territory' || winners.length === 0) return [];
  const addressesOf = await addressesOfApplicants(visit.ctx, winners);
  // `actor` is the buyer of a company that was merged into it, so the stored link is read.
  const { rows } = await sql<{ id: string; actorId: string }>`
    select id, actor_id as "actorId" from outreach.application where id = any(${winners.map((one) => one.id)}::uuid[])`.execute(
    visit.ctx.db,
  );
  const actorIds = new Map(rows.map((row) => [row.id, row.actorId]));
  const offers: WinnerOffer[] = [];
  for (const one of winners) {
    const actorId = actorIds.get(one.id);
    if (!actorId || offers.length >= max) continue;
    const application = {
      actorId,
      organisationId: one.organisationId,
      answers: tiedAnswers(questionsOf(call, one.version), one.answers),
      logo: await attachedLogo(visit, call, one),
      filedAt: one.filedAt ?? one.changedAt,
      emails: addressesOf(one),
    };
    const offer = await readProfileOffer(visit, application);
    if (offer) offers.push({ id: one.id, application, offer });
  }
  return offers;
}
