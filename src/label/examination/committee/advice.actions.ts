import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { assert, ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { hidden } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { holdCandidature, holdJury } from '../../candidature/candidatures/locks.queries.ts';
import { fileOnDesk } from '../../candidature/candidatures/progress.queries.ts';
import { type Candidature, findCandidature } from '../../candidature/candidatures/queries.ts';
import { takeStep } from '../../candidature/candidatures/steps.actions.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { type outsideAdviceRefusals, outsideAdviceWords } from '../../core/outside-advice.messages.ts';
import { signature } from '../../core/permissions.ts';
import {
  type AdviceContent,
  type AdviceDecision,
  type AdviceFault,
  type AdviceText,
  adviceHash,
  adviceLacks,
  adviceOutcomes,
  expertsNamed,
} from '../../model/advice.rules.ts';
import { documentVersion } from '../../model/document-version.rules.ts';
import { withoutNames } from '../../model/expert-names.rules.ts';
import type { CommitteeTables, OutsideAdviceTables } from '../../model/jury.tables.ts';
import type { LabelTables } from '../../model/tables.ts';
import { type CommitteeDossier, committeeDossiers } from '../jury/committee.queries.ts';
import { knownExperts } from '../jury/identities.queries.ts';
import { findSession, type JurySession } from '../jury/sessions.queries.ts';
import { advisedAtMeeting, invitedNames, takesOutsideAdvice } from './advice.queries.ts';
import { agendaWords } from './messages.ts';

export interface AdviceTyped {
  readonly session: string;
  /** The candidature. */
  readonly slug: string;
  readonly text: AdviceText;
  /** The version that the page showed: 0 before the first. */
  readonly basedOn: number;
  /** `give`: final from now on (T13). */
  readonly act: 'save' | 'give';
  readonly once: string;
}

/**
 * Keeps another version of the advice on a dossier, or gives it: then it is frozen with how the committee decided, the dossier
 * leaves the session, and nothing of it ever changes. Everything missing is told at once, and nothing is kept of a refusal.
 */
export async function writeAdvice(
  ctx: Ctx,
  viewer: Viewer,
  typed: AdviceTyped,
): Promise<Result<JournalEvent, AdviceFault>> {
  const session = found(await findSession(ctx, typed.session));
  const dossiers = await committeeDossiers(ctx, session.id);
  const dossier = found(dossiers.find((one) => one.slug === typed.slug));
  const candidature = found(await findCandidature(ctx, typed.slug));
  const names = (await knownExperts(ctx)).flatMap((one) => one.name ?? []);
  const lacks =
    typed.act === 'give'
      ? [...adviceLacks(typed.text, dossier.hearing), ...expertsNamed(typed.text, names)]
      : [];
  if (lacks.length > 0) return refuse(...lacks);
  const at = ctx.now();
  const content =
    typed.act === 'give' ? contentOf(at, { session, dossier, candidature, text: typed.text }) : null;
  // Everybody reads the journal: that an advice is being written on this very candidature is not theirs to know.
  const subject = `label/advice/${dossier.placeId}`;
  return runAction<JournalEvent, AdviceFault>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: typed.once,
    events: (event) => event,
    work: async (tx) => {
      const version = typed.basedOn + 1;
      await storeVersion(tx, at, viewer, dossier, typed.text, version);
      if (content === null) return ok({ event: 'advice.written', subject, data: { version } });
      const sha256 = adviceHash(content);
      const db = tx.withTables<CommitteeTables>();
      await db
        .insertInto('label.advice')
        .values({
          id: newId(at),
          session_candidature_id: dossier.placeId,
          version,
          sha256,
          content: JSON.stringify(content),
          document_version: documentVersion,
          ...signature(viewer, at),
        })
        .execute();
      await db
        .updateTable('label.session_candidature')
        .set({ ended_at: at, ended_why: 'advised' })
        .where('id', '=', dossier.placeId)
        .execute();
      const { candidatureId } = dossier;
      const basis = agendaWords.adviceBasis;
      const step = await takeStep(tx, at, viewer, { candidatureId, event: 'advice_given', basis });
      if (!step.ok) return refuse<AdviceFault>({ field: null, code: 'LEFT_COMMITTEE' });
      return ok({ event: 'advice.given', subject, data: { sha256 } });
    },
    constraints: {
      advice_version_once: { field: null, code: 'CHANGED_MEANWHILE' },
      ADVICE_FINAL: { field: null, code: 'ALREADY_FINAL' },
      advice_once: { field: null, code: 'ALREADY_FINAL' },
    },
  });
}

async function storeVersion(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  { placeId }: CommitteeDossier,
  text: AdviceText,
  version: number,
): Promise<void> {
  await tx
    .withTables<CommitteeTables>()
    .insertInto('label.advice_version')
    .values({
      session_candidature_id: placeId,
      version,
      outcome: text.outcome,
      synthesis: text.synthesis,
      points: JSON.stringify(text.points),
      ...signature(viewer, at),
    })
    .execute();
}

function contentOf(
  at: Date,
  given: {
    readonly session: JurySession;
    readonly dossier: CommitteeDossier;
    readonly candidature: Candidature;
    readonly text: AdviceText;
  },
): AdviceContent {
  const { session, dossier, candidature, text } = given;
  const { call, title, carrier } = candidature;
  const nameOf = (key: string) => call.content.criteria.find((one) => one.key === key)?.name;
  return {
    format: 'totem-advice-1',
    candidature: { slug: candidature.slug, title, carrier },
    call: { slug: call.slug, version: call.version, name: call.name },
    session: { slug: session.slug, title: session.title },
    at: at.toISOString(),
    outcome: present(text.outcome, 'an advice without an outcome is refused'),
    synthesis: text.synthesis,
    points: text.points.map((point) => ({ ...point, name: nameOf(point.criterion) ?? { fr: '', en: '' } })),
    decision: decisionOf(dossier),
  };
}

function decisionOf({ deliberation }: CommitteeDossier): AdviceDecision {
  const made = present(deliberation, 'an advice without a deliberation is refused');
  const { quorum, counts, wording, slug, date: on } = made;
  const vote = made.outcome !== 'noted';
  return {
    manner: vote ? 'vote' : 'consensus',
    on,
    deliberation: slug,
    wording,
    counts: vote
      ? { for: counts.for.value, against: counts.against.value, abstain: counts.abstain.value }
      : null,
    quorum: quorum && { present: quorum.present, required: quorum.required },
  };
}

type Code = keyof typeof outsideAdviceRefusals;
type Refusal = Objection<Code | FieldRefusal>;

/** Records the advice of a committee that met outside Totem: T12 and T13 in one act. */
export async function recordOutsideAdvice(
  ctx: Ctx,
  viewer: Viewer,
  slug: string,
  { form, once }: Sent,
): Promise<Result<null, Refusal>> {
  const { id: candidatureId } = found(await fileOnDesk(ctx, slug));
  const at = ctx.now();
  const read = new FormReader<Code>(form);
  const invited = await invitedNames(ctx, candidatureId);
  // Without a session, any expert may have sat.
  const names = invited.length > 0 ? invited : (await knownExperts(ctx)).flatMap((one) => one.name ?? []);
  const advice = {
    held_on: read.day('heldOn', civilDay(at)),
    outcome: read.choice('outcome', adviceOutcomes),
    synthesis: withoutNames(read.text('synthesis', 5000), names),
    minutes: withoutNames(read.text('minutes'), names),
  };
  read.choice('attest', ['yes']);
  const filed = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.deposit')
    .select('at')
    .where('candidature_id', '=', candidatureId)
    .orderBy('number', 'desc')
    .executeTakeFirst();
  if (filed && advice.held_on < civilDay(filed.at))
    read.object('heldOn', 'BEFORE_FILING', { day: civilDay(filed.at) });
  const checked = read.result(null);
  if (!checked.ok) return checked;
  return runAction<null, Refusal>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once,
    events: { event: 'advice.given', subject: `label/candidature/${candidatureId}` },
    work: async (tx) => {
      await holdJury(tx);
      await holdCandidature(tx, candidatureId);
      if (!(await takesOutsideAdvice({ db: readOnly(tx) }, slug)))
        return refuse({ field: null, code: 'NOT_NOW' });
      await storeOutsideAdvice(tx, at, viewer, candidatureId, advice);
      return ok(null);
    },
  });
}

export type OutsideOpinion = Pick<
  OutsideAdviceTables['label.outside_advice'],
  'held_on' | 'outcome' | 'synthesis' | 'minutes'
>;

/** The caller holds the jury and the application, which is proposed. */
export async function storeOutsideAdvice(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  candidatureId: string,
  advice: OutsideOpinion,
): Promise<void> {
  const isAtMeeting = (await advisedAtMeeting({ db: readOnly(tx) }, candidatureId)) !== null;
  await takeStep(tx, at, viewer, {
    candidatureId,
    event: 'put_on_session',
    basis: isAtMeeting ? outsideAdviceWords.metOnRecord : outsideAdviceWords.met,
  });
  const step = await takeStep(tx, at, viewer, {
    candidatureId,
    event: 'advice_given',
    basis: outsideAdviceWords.recorded,
  });
  assert(step.ok, 'a locked, proposed file can be advised on');
  await tx
    .withTables<CommitteeTables>()
    .updateTable('label.session_candidature')
    .set({ ended_at: at, ended_why: 'advised' })
    .where('candidature_id', '=', candidatureId)
    .where('ended_at', 'is', null)
    .execute();
  await tx
    .withTables<OutsideAdviceTables>()
    .insertInto('label.outside_advice')
    .values({
      candidature_id: candidatureId,
      step: step.value.number,
      ...advice,
      ...signature(viewer, at),
    })
    .execute();
}
