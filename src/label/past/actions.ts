import { commitmentsOf } from '#evidence/public.ts';
import { addCommitment, type NewCommitment, publishCommitments } from '#evidence/writes.ts';
import { runAction } from '#journal/action.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { present, type Result } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { listOrganisations } from '#people/public.ts';
import { lastEdition } from '../calls/queries.ts';
import { holdCandidature } from '../candidatures/locks.queries.ts';
import { candidatureConflicts } from '../candidatures/membership.queries.ts';
import { type Candidature, findCandidature, pastSources } from '../candidatures/queries.ts';
import { commitmentKinds } from '../commitments/commitment-form.rules.ts';
import { actorNames } from '../core/messages.ts';
import { officePermissions, onlyOffice } from '../core/office.permissions.ts';
import { callItems } from '../model/call-items.rules.ts';
import type { LifeTables } from '../model/label-life.tables.ts';
import {
  optionalDate,
  optionalSaid,
  type PastFault,
  type PastStep,
  readPastStep,
  sourceMarks,
} from '../model/past-step.rules.ts';
import type { LabelTables } from '../model/tables.ts';

export interface PastCandidature
  extends Pick<Candidature, 'id' | 'slug' | 'organisationId' | 'carrier' | 'title' | 'about'> {
  readonly editionId: string;
  readonly departments: readonly string[];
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
      standing: 'historical',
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

function sourcedColumns({ knownDate, dateWords, sources }: Sourced) {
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

/** Records a candidature or a label from before this instance, with its first known step. */
export async function recordPastCandidature(ctx: Ctx, viewer: Viewer, { form, once }: Sent): Recorded {
  onlyOffice(viewer);
  const at = ctx.now();
  const id = newId(at);
  const read = new FormReader<PastFault>(form);
  const title = read.said('title', 150);
  const slug = slugOf(title.fr);
  if (slug === '' || slug === 'nouvelle') read.object('titleFr', 'TITLE_TAKEN');
  const call = await lastEdition(ctx, read.text('call'));
  if (!call) read.object('call', 'NOT_OFFERED');
  const territories = (await listOrganisations(ctx)).filter((one) => one.kind === 'territory');
  // Without a territory it has no team: the office keeps the record.
  const organisationId = read.has('territory')
    ? read.choice(
        'territory',
        territories.map((one) => one.id),
      )
    : present(viewer.acting, 'the office has a mandate').organisationId;
  const departments = [
    ...new Set(
      form
        .text('departments')
        .toUpperCase()
        .match(/[^\s,;]+/g),
    ),
  ];
  if (departments.some((one) => !/^(\d\d|2[AB]|9[78]\d)$/.test(one)))
    read.object('departments', 'DEPARTMENT_INVALID');
  const carrier = read.optional('text', 'carrier') ?? '';
  const about = optionalSaid(read, 'about') ?? { fr: '', en: '' };
  const step = readPastStep(read, null, civilDay(at), []);
  const checked = read.result(slug);
  if (!checked.ok || !call || !step) return checked;
  return runAction<string, Refusal>(ctx, {
    allowed: those(officePermissions, 'instruction.keep'),
    once,
    events: { event: 'past_candidature.recorded', subject: `label/candidature/${id}` },
    work: async (tx) => {
      await storePastCandidature(tx, at, {
        id,
        slug,
        title,
        about,
        carrier,
        departments,
        organisationId,
        editionId: call.id,
      });
      const conflict = (await candidatureConflicts({ db: readOnly(tx), now: ctx.now }, viewer)).get(slug);
      if (conflict) throw new Stop('FORBIDDEN', conflictOfInterest(conflict));
      await storePastStep(tx, { id: newId(at), candidatureId: id, number: 1 }, step);
      return checked;
    },
    constraints,
  });
}

/** The past candidature at this address, for the office. One that is examined here is never edited this way. */
export async function pastCandidature(ctx: Ctx, viewer: Viewer, slug: string): Promise<Candidature> {
  onlyOffice(viewer);
  const candidature = await findCandidature(ctx, slug);
  return found(candidature?.standing === 'historical' ? candidature : null);
}

/** Adds the next known step of a past candidature. */
export async function recordPastStep(ctx: Ctx, viewer: Viewer, slug: string, { form, once }: Sent): Recorded {
  const { id: candidatureId, call } = await pastCandidature(ctx, viewer, slug);
  const at = ctx.now();
  return runAction<string, Refusal>(ctx, {
    allowed: those(officePermissions, 'instruction.keep'),
    once,
    events: { event: 'past_step.recorded', subject: `label/candidature/${candidatureId}` },
    work: async (tx) => {
      const { state } = await holdCandidature(tx, candidatureId);
      const before = await tx
        .withTables<LabelTables>()
        .selectFrom('label.candidature_transition')
        .select('known_date')
        .where('candidature_id', '=', candidatureId)
        .execute();
      const read = new FormReader<PastFault>(form);
      const step = readPastStep(
        read,
        state,
        civilDay(at),
        callItems(call.content).map((one) => one.key),
      );
      const day = step?.knownDate && lastDay(step.knownDate);
      if (day && before.some((one) => (one.known_date ?? '') > day)) read.object('date', 'DATE_ORDER');
      const checked = read.result(slug);
      if (!checked.ok || !step) return checked;
      await storePastStep(tx, { id: newId(at), candidatureId, number: before.length + 1 }, step);
      const { waiver: item, by: grantedBy = actorNames.mission } = step.details;
      if (item)
        await storePastWaiver(
          tx,
          { id: newId(at), candidatureId, at },
          { ...step, item, grantedBy, reason: step.basis },
        );
      return checked;
    },
    constraints,
  });
}

/** Adds a commitment that a source reports of a past candidature. */
export async function recordPastCommitment(
  ctx: Ctx,
  viewer: Viewer,
  slug: string,
  { form, once }: Sent,
): Recorded {
  const candidature = await pastCandidature(ctx, viewer, slug);
  const subject = `label/candidature/${candidature.id}`;
  const at = ctx.now();
  const read = new FormReader<PastFault>(form);
  const commitment: NewCommitment = {
    id: newId(at),
    subject,
    at,
    addedBy: `person/${viewer.personId}`,
    rank: (await commitmentsOf(ctx, subject)).length + 1,
    wording: read.said('wording', 1000),
    owner: read.text('owner', 200),
    kind: read.choice('kind', commitmentKinds),
    amountCents: read.optional('amount', 'amount'),
    amountReason: optionalSaid(read, 'amountReason'),
    due: optionalDate(read, 'due'),
    dueWords: optionalSaid(read, 'dueWords'),
    asOf: optionalDate(read, 'date'),
    note: optionalSaid(read, 'note'),
    sourceId: read.choice(
      'source',
      (await pastSources(ctx, candidature)).map((one) => one.id),
    ),
    mark: read.choice('mark', sourceMarks),
  };
  if (commitment.amountCents !== null && commitment.kind !== 'cash' && commitment.kind !== 'in_kind')
    read.object('amount', 'AMOUNT_NOT_FOR_KIND');
  const checked = read.result(slug);
  if (!checked.ok) return checked;
  return runAction<string, Refusal>(ctx, {
    allowed: those(officePermissions, 'instruction.keep'),
    once,
    events: {
      event: 'commitment.added',
      subject,
      data: { commitment: commitment.id, kind: commitment.kind },
    },
    work: async (tx) => {
      await addCommitment(tx, {
        ...commitment,
        amountReason: commitment.amountCents === null ? (commitment.amountReason ?? null) : null,
      });
      await publishCommitments(tx, { subject, at, by: commitment.addedBy });
      return checked;
    },
    constraints,
  });
}
