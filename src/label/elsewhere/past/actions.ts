import { commitmentsOf } from '#evidence/public.ts';
import { addCommitment, type NewCommitment, publishCommitments } from '#evidence/writes.ts';
import { runAction } from '#journal/action.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { holdCandidature } from '../../candidature/candidatures/locks.queries.ts';
import { candidatureConflicts } from '../../candidature/candidatures/membership.queries.ts';
import {
  type Candidature,
  findCandidature,
  findKnownCandidature,
  publicEyes,
} from '../../candidature/candidatures/queries.ts';
import { actorNames } from '../../core/messages.ts';
import { officePermissions, onlyOffice } from '../../core/office.permissions.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import { emptyCall, noCallName, noCallSlug } from '../../model/no-call.rules.ts';
import type { PastFault, PastStep } from '../../model/past-step.rules.ts';
import type { LabelTables } from '../../model/tables.ts';
import { type CommitmentFacts, type IdentityAnswers, type NewStep, stepAfter } from './answers.rules.ts';
import { freeSlug } from './paths.rules.ts';
import type { LabelPlace } from './place.rules.ts';
import { readSteps, withdrawnSlugs } from './queries.ts';

export interface PastCandidature
  extends Pick<Candidature, 'id' | 'slug' | 'organisationId' | 'carrier' | 'title' | 'about'>,
    LabelPlace {
  readonly editionId: string;
  /** Only for the example's fictitious labels. */
  readonly standing?: 'rehearsal';
}

/** Adds a candidature of the past. The steps stored next give it its state. */
export async function storePastCandidature(tx: Tx, at: Date, past: PastCandidature): Promise<void> {
  const { id, slug, carrier, title, about } = past;
  const db = tx.withTables<LabelTables & LifeTables>();
  await db
    .insertInto('label.candidature')
    .values({
      id,
      slug,
      carrier,
      edition_id: past.editionId,
      organisation_id: past.organisationId,
      title_fr: title.fr,
      title_en: title.en,
      about_fr: about.fr,
      about_en: about.en,
      ...past.abroad,
      standing: past.standing ?? 'historical',
      state: 'draft',
      version: 0,
      added_at: at,
    })
    .execute();
  for (const department of past.departments)
    await db.insertInto('label.place').values({ candidature_id: id, department, mark: 'I' }).execute();
}

export async function storePastStep(
  tx: Tx,
  { id, candidatureId, number }: { id: string; candidatureId: string; number: number },
  step: PastStep,
): Promise<void> {
  const db = tx.withTables<LabelTables>();
  await db
    .insertInto('label.candidature_transition')
    .values({
      ...sourcedColumns(step),
      id,
      candidature_id: candidatureId,
      number,
      from_state: step.from,
      event: step.event,
      to_state: step.to,
      actor: step.actor,
      at: null,
      basis_fr: step.basis.fr,
      basis_en: step.basis.en,
      details: JSON.stringify(step.details),
      person_id: null,
      mandate_id: null,
    })
    .execute();
  await db.updateTable('label.candidature').set({ state: step.to }).where('id', '=', candidatureId).execute();
}

type Sourced = Pick<PastStep, 'knownDate' | 'dateWords' | 'sources'>;
export interface PastWaiver extends Sourced {
  readonly item: string;
  readonly grantedBy: Said;
  readonly reason: Said;
}

export async function storePastWaiver(
  tx: Tx,
  { id, candidatureId, at }: { id: string; candidatureId: string; at: Date },
  waiver: PastWaiver,
): Promise<void> {
  const { item, grantedBy, reason } = waiver;
  await tx
    .withTables<LabelTables>()
    .insertInto('label.waiver')
    .values({
      ...sourcedColumns(waiver),
      id,
      candidature_id: candidatureId,
      item,
      granted_by_fr: grantedBy.fr,
      granted_by_en: grantedBy.en,
      reason_fr: reason.fr,
      reason_en: reason.en,
      added_at: at,
    })
    .execute();
}

export function sourcedColumns({ knownDate, dateWords, sources }: Sourced) {
  return {
    known_date: knownDate,
    date_fr: dateWords?.fr ?? null,
    date_en: dateWords?.en ?? null,
    mark: sources[0]?.mark ?? null,
    sources: JSON.stringify(sources),
  };
}

type Refusal = Objection<PastFault | FieldRefusal>;
/** The slug of the candidature. */
type Recorded = Promise<Result<string, Refusal>>;

const constraints: Readonly<Record<string, Refusal>> = {
  candidature_slug: { field: 'titleFr', code: 'TITLE_TAKEN' },
  waiver_once: { field: 'item', code: 'WAIVED_TWICE' },
};

/** The edition that a past label cites, or the one that stands for none. */
export async function editionFor(tx: Tx, at: Date, callId: string | null): Promise<string> {
  if (callId !== null) return callId;
  const db = tx.withTables<LabelTables>();
  await db
    .insertInto('label.edition')
    .values({
      id: newId(at),
      slug: noCallSlug,
      version: 1,
      name_fr: noCallName.fr,
      name_en: noCallName.en,
      kind: 'dated',
      opens: null,
      closes: null,
      numerus_clausus: null,
      content: JSON.stringify(emptyCall),
      added_at: at,
    })
    .onConflict((conflict) => conflict.doNothing())
    .execute();
  const edition = db
    .selectFrom('label.edition')
    .select('id')
    .where('slug', '=', noCallSlug)
    .where('version', '=', 1);
  return (await edition.executeTakeFirstOrThrow()).id;
}

export interface PastIdentity extends Omit<PastCandidature, 'id' | 'slug' | 'editionId'> {
  readonly callId: string | null;
}

/** Without a territory it has no team: the office keeps the record. */
export function identityOf(answers: IdentityAnswers, viewer: Viewer): PastIdentity {
  const { title, about, carrier, departments, place, call, territory } = answers;
  return {
    title,
    about,
    carrier,
    departments: [...new Set([...departments, ...(place?.departments ?? [])])],
    ...(place && { abroad: place.abroad ?? null }),
    callId: call?.id ?? null,
    organisationId: territory?.id ?? present(viewer.acting, 'the office has a mandate').organisationId,
  };
}

/** Called after the write, so that it sees the territory that was just given. */
export async function stopIfInTeam(
  ctx: Ctx,
  tx: Tx,
  viewer: Viewer,
  slugs: readonly string[],
): Promise<void> {
  const conflicts = await candidatureConflicts({ db: readOnly(tx), now: ctx.now }, viewer);
  const conflict = slugs.map((slug) => conflicts.get(slug)).find(Boolean);
  if (conflict) throw new Stop('FORBIDDEN', conflictOfInterest(conflict));
}

/** Records a candidature or a label from before this instance, with its first known step. */
export async function recordPastCandidature(
  ctx: Ctx,
  viewer: Viewer,
  { values, once }: Submitted<IdentityAnswers & NewStep>,
): Recorded {
  onlyOffice(viewer);
  const at = ctx.now();
  const id = newId(at);
  const identity = identityOf(values, viewer);
  const slug = freeSlug(slugOf(identity.title.fr), await withdrawnSlugs(ctx));
  if (slug === '' || slug === 'nouvelle') return refuse({ field: 'titleFr', code: 'TITLE_TAKEN' });
  const step = present(stepAfter(null, values), 'the form offers only first steps');
  return runAction<string, Refusal>(ctx, {
    allowed: those(officePermissions, 'instruction.keep'),
    once,
    events: { event: 'past_candidature.recorded', subject: `label/candidature/${id}` },
    work: async (tx) => {
      const editionId = await editionFor(tx, at, identity.callId);
      await storePastCandidature(tx, at, { ...identity, id, slug, editionId });
      await stopIfInTeam(ctx, tx, viewer, [slug]);
      await storePastStep(tx, { id: newId(at), candidatureId: id, number: 1 }, step);
      return ok(slug);
    },
    constraints,
  });
}

/** The past candidature at this address, for the office. One that is examined here is never edited this way. */
export async function pastCandidature(
  ctx: Ctx,
  viewer: Viewer,
  slug: string,
  { withdrawn = false } = {},
): Promise<Candidature> {
  onlyOffice(viewer);
  const candidature = await (withdrawn
    ? findCandidature(ctx, slug)
    : findKnownCandidature(ctx, publicEyes, slug));
  return found(candidature?.standing === 'historical' ? candidature : null);
}

/** Adds the next known step of a past candidature. */
export async function recordPastStep(
  ctx: Ctx,
  viewer: Viewer,
  slug: string,
  { values, once }: Submitted<NewStep>,
): Recorded {
  const { id: candidatureId } = await pastCandidature(ctx, viewer, slug);
  const at = ctx.now();
  return runAction<string, Refusal>(ctx, {
    allowed: those(officePermissions, 'instruction.keep'),
    once,
    events: { event: 'past_step.recorded', subject: `label/candidature/${candidatureId}` },
    work: async (tx) => {
      const { state } = await holdCandidature(tx, candidatureId);
      const before = await readSteps({ db: readOnly(tx) }, candidatureId);
      const number = (await readSteps({ db: readOnly(tx) }, candidatureId, { withdrawn: true })).length + 1;
      const step = stepAfter(state, values);
      if (!step) return refuse({ field: 'event', code: 'NOT_OFFERED' });
      const day = step.knownDate && lastDay(step.knownDate);
      if (day && before.some((one) => (one.known_date ?? '') > day))
        return refuse({ field: 'date', code: 'DATE_ORDER' });
      await storePastStep(tx, { id: newId(at), candidatureId, number }, step);
      const { waiver: item, by: grantedBy = actorNames.mission } = step.details;
      if (item)
        await storePastWaiver(
          tx,
          { id: newId(at), candidatureId, at },
          { ...step, item, grantedBy, reason: step.basis },
        );
      return ok(slug);
    },
    constraints,
  });
}

/** Adds a commitment that a source reports of a past candidature. */
export async function recordPastCommitment(
  ctx: Ctx,
  viewer: Viewer,
  slug: string,
  { values, once }: Submitted<CommitmentFacts>,
): Recorded {
  const candidature = await pastCandidature(ctx, viewer, slug);
  const subject = `label/candidature/${candidature.id}`;
  const at = ctx.now();
  const commitment: NewCommitment = {
    id: newId(at),
    subject,
    at,
    addedBy: `person/${viewer.personId}`,
    rank: (await commitmentsOf(ctx, subject)).length + 1,
    ...values,
  };
  return runAction<string, Refusal>(ctx, {
    allowed: those(officePermissions, 'instruction.keep'),
    once,
    events: {
      event: 'commitment.added',
      subject,
      data: { commitment: commitment.id, kind: commitment.kind },
    },
    work: async (tx) => {
      await addCommitment(tx, commitment);
      await publishCommitments(tx, { subject, at, by: commitment.addedBy, only: commitment.id });
      return ok(slug);
    },
    constraints,
  });
}
