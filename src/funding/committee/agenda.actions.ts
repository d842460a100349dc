import { convocationNotice } from '#council/public.ts';
import { draftAgenda, type KnownInterest, noteKnownInterests } from '#council/writes.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { momentOf } from '#kit/dates/calendar.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import { Stop } from '#kit/http/stop.ts';
import { teamOf } from '#people/public.ts';
import { endMandates, openMandate } from '#people/writes.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import { recordAct } from '../ledger/record.actions.ts';
import { partiesOf } from '../model/amendment.rules.ts';
import { type AgendaItem, proposalSubject } from '../model/committee.rules.ts';
import { type Envelope, managerOn } from '../model/envelope.rules.ts';
import { manages } from '../model/rights.rules.ts';
import { endSecretariat } from './members.actions.ts';
import { type CommitteeRefusal, committeeWords } from './messages.ts';
import {
  assemblyAt,
  type CommitteeFile,
  committeeFiles,
  committeeOf,
  draftOf,
  type InvestmentCommittee,
} from './queries.ts';
import type { CommitteeTables } from './tables.ts';

type ItemWriter = (hand: ActionContext, file: CommitteeFile) => Promise<AgendaItem>;
type Reader = FormReader<CommitteeRefusal>;
const moved = { field: null, code: 'AGENDA_MOVED' } as const;

/** Puts the ticked terms on the sitting being prepared, or on a new one. Whoever does so keeps the secretariat. */
export async function putOnSitting(
  outside: ActionContext,
  envelope: Envelope,
  sent: Sent,
  itemOf: ItemWriter,
) {
  if (!manages(outside, envelope)) throw new Stop('FORBIDDEN');
  const at = outside.ctx.now();
  return recordAct<CommitteeRefusal | FieldRefusal>(
    outside,
    'envelope.manage',
    sent,
    async (tx) => {
      await holdEnvelopes(tx, [envelope.id]);
      const hand = { ...outside, ctx: { ...outside.ctx, db: readOnly(tx) } };
      const committee = await committeeOf(hand.ctx, envelope);
      if (!committee) return refuse({ field: null, code: 'NO_COMMITTEE' });
      const read: Reader = new FormReader(sent.form);
      const ticked = Object.keys(sent.form.values).filter(
        (name) => name.startsWith('file-') && read.has(name),
      );
      const files = (await committeeFiles(hand, envelope, committee)).filter(
        (one) => one.hearing === 'waiting' && read.has(`file-${one.proposal.id}`),
      );
      const begun = draftOf(committee);
      if (ticked.length === 0) read.object(null, 'NO_FILE');
      if (files.length < ticked.length || sent.form.text('draft') !== (begun?.id ?? ''))
        read.object(null, moved.code);
      const interests = await interestsIn(hand, committee.organisationId, files, read);
      const plan = read.result({
        // Of a sitting already begun, the council ignores the plan.
        ...(begun ? { plannedAt: at, place: '' } : readMeeting(read, hand)),
        titleFr: committeeWords.title.fr,
        titleEn: committeeWords.title.en,
        venue: 'hall',
        notice: 'first',
        urgencyReason: null,
      } as const);
      if (!plan.ok) return plan;
      const items = await itemsOf(hand, committee, files, itemOf);
      await tx
        .withTables<CommitteeTables>()
        .insertInto('funding.referral')
        .values(
          items.map((one) => ({
            proposal_id: one.id,
            envelope_id: envelope.id,
            question: one.object,
            note: one.note,
          })),
        )
        .onConflict((conflict) => conflict.doNothing())
        .execute();
      const { assemblyId } = await assemblyAt(hand.ctx, committee, at);
      const draft = begun && { sittingId: begun.id, slug: begun.slug };
      const { sittingId } = await draftAgenda(tx, { assemblyId, draft, items, plan: plan.value }, at);
      await noteKnownInterests(tx, sittingId, interests, at);
      await takeSecretariat(tx, hand, committee.organisationId);
      for (const next of envelope.managements)
        if (next.since > hand.today && next === managerOn(envelope, next.since))
          await endSecretariat(tx, hand, envelope, next);
      return ok({ event: 'agenda.ordered', subject: `council/draft/${sittingId}` });
    },
    { AGENDA_FROZEN: moved, sitting_slug_key: moved },
  );
}

/** Terms that come back keep the note of their first referral, which `lastVote` looks for. */
async function itemsOf(
  hand: ActionContext,
  { questions }: InvestmentCommittee,
  files: readonly CommitteeFile[],
  itemOf: ItemWriter,
): Promise<(AgendaItem & { readonly id: string })[]> {
  const items = [];
  for (const file of files) {
    const item = await itemOf(hand, file);
    const first = questions.get(item.subject);
    items.push({ ...item, ...(first && { object: first.question, note: first.note }), id: file.proposal.id });
  }
  return items;
}

/** The notice of a committee's sitting, if it is sent today. */
export function committeeNotice(today: string, sitting = today): ReturnType<typeof convocationNotice> {
  return convocationNotice({ profile: 'association', notice: 'first', sent: today, sitting, newItems: 0 });
}

/** Refuses a day for which not even an urgent notice can be sent. */
function readMeeting(read: Reader, { ctx, today }: ActionContext) {
  const day = read.day('day');
  if (day < today) read.object('day', 'DAY_PAST');
  if (read.sound('day') && committeeNotice(today, day).urgencyWouldDo === 'no')
    read.object('day', 'DAY_TOO_CLOSE', { day: committeeNotice(today).earliest });
  const hour = read
    .text('hour')
    .replace(/\s*h\s*/i, ':')
    .replace(/:$/, ':00')
    .padStart(5, '0');
  const plannedAt = momentOf(read.sound('day') ? day : today, hour);
  if (!plannedAt) read.object('hour', 'HOUR_INVALID');
  return { plannedAt: plannedAt ?? ctx.now(), place: read.text('place') };
}

/** Whoever holds a mandate at an applicant's is kept out. Somebody must remain to proclaim the result (decision 0027). */
async function interestsIn(
  { ctx }: ActionContext,
  organisationId: string,
  files: readonly CommitteeFile[],
  read: Reader,
) {
  const presidents = (await teamOf(ctx, organisationId)).filter((one) => one.role === 'council_president');
  const interests: KnownInterest[] = [];
  for (const file of files) {
    const teams = await Promise.all(partiesOf(file).map((id) => teamOf(ctx, id)));
    const interested = [...new Set(teams.flat().map((one) => one.personId))];
    if (presidents.some((one) => interested.includes(one.personId)))
      read.object(`file-${file.proposal.id}`, 'PRESIDENT_INTERESTED');
    interests.push(
      ...interested.map((personId) => ({ personId, subject: proposalSubject(file.proposal.id) })),
    );
  }
  return interests;
}

/** Whoever has left the manager since loses it. */
async function takeSecretariat(tx: Tx, { ctx, viewer, today }: ActionContext, organisationId: string) {
  const acting = present(viewer.acting, 'a manager acts under a mandate');
  const colleagues = (await teamOf(ctx, acting.organisationId)).map((one) => one.personId);
  const role = 'council_secretariat';
  for (const one of await teamOf(ctx, organisationId))
    if (one.role === role && !colleagues.includes(one.personId))
      await endMandates(tx, { personId: one.personId, organisationId, roles: [role] }, today, today);
  const personId = present(viewer.personId, 'a manager is somebody');
  await openMandate(tx, { personId, organisationId, role, startsOn: today, grantedBy: acting.id }, ctx.now());
}
