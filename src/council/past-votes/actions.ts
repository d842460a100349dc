import type { CorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, correctRecord } from '#evidence/writes.ts';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import type { AssemblyDescribed } from '../assemblies/assembly.rules.ts';
import { deliberationPermissions } from '../core/permissions.ts';
import { lockRegister } from '../deliberations/numbering.queries.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import type { DeliberationTables } from '../model/deliberation.tables.ts';
import {
  type NewGroupsDescription,
  type PastDeliberation,
  type PastObjection,
  readGroupsDescription,
  readPastDeliberation,
} from './rules.ts';

/** Writes the groups as one source describes them. `idFor` gives each row its id, from a name of its own. */
export async function storeGroupsDescription(
  tx: Tx,
  assemblyId: string,
  { key, asOf, note, source, groups }: NewGroupsDescription,
  idFor: (name: string) => string,
): Promise<void> {
  const db = tx.withTables<DeliberationTables>();
  const id = idFor(`group-description/${key}`);
  await db
    .insertInto('council.group_description')
    .values({
      id,
      assembly_id: assemblyId,
      key,
      as_of: asOf,
      note_fr: note.fr,
      note_en: note.en,
      source: JSON.stringify(source),
    })
    .execute();
  const rows = groups.map(({ name, leaning, seats, mappedTo }, index) => ({
    id: idFor(`described-group/${key}/${name}`),
    description_id: id,
    rank: index + 1,
    name,
    leaning,
    seats,
    mapped_to: mappedTo,
    mapping_mark: mappedTo === null ? null : ('I' as const),
  }));
  await db.insertInto('council.described_group').values(rows).execute();
}

/** Adds the groups of the secretariat's assembly as one more source describes them. */
export async function describeGroups(
  ctx: Ctx,
  viewer: Viewer,
  assembly: AssemblyDescribed,
  { form, once }: Sent,
): Promise<Result<null, PastObjection>> {
  if (!may(viewer, deliberationPermissions, 'assembly.identify', assembly.organisationId))
    throw new Stop('NOT_FOUND');
  const at = ctx.now();
  const read = readGroupsDescription(form, assembly, civilDay(at));
  if (!read.ok) return read;
  return runAction<null, PastObjection>(ctx, {
    allowed: those(deliberationPermissions, 'assembly.identify'),
    once,
    work: async (tx) => {
      await storeGroupsDescription(tx, assembly.id, { ...read.value, key: newId(at) }, () => newId(at));
      return ok(null);
    },
    events: { event: 'assembly.described', subject: `council/assembly/${assembly.id}` },
  });
}

/** Withdraws or restores a description of the groups of the secretariat's assembly. */
export function withdrawDescription(
  ctx: Ctx,
  assemblyId: string,
  request: CorrectionRequest<object>,
): CorrectionResult {
  return correctRecord(ctx, request, {
    allowed: those(deliberationPermissions, 'assembly.identify'),
    subject: `council/assembly/${assemblyId}`,
  });
}

/** Writes a deliberation voted outside Totem. `idFor` gives each row its id, from a name of its own. */
export async function storePastDeliberation(
  tx: Tx,
  assemblyId: string,
  past: PastDeliberation & { readonly slug: string },
  idFor: (name: string) => string,
  at: Date,
): Promise<JournalEvent> {
  const db = tx.withTables<DeliberationTables>();
  const { slug, subject } = past;
  const id = idFor(`deliberation/${slug}`);
  await db
    .insertInto('council.deliberation')
    .values({ id, assembly_id: assemblyId, slug, standing: 'historical', subject, recorded_at: at })
    .execute();
  await storeFirstVersion(db, id, past, at);
  const positions = past.positions.map((one, index) => ({
    id: idFor(`group-position/${slug}/${index + 1}`),
    deliberation_id: id,
    rank: index + 1,
    group_name: one.group,
    described_group_id: one.described,
    position: one.position,
    objection: one.objection,
    mark: one.mark,
    source: JSON.stringify(past.sources[0]),
    at,
  }));
  if (positions.length > 0) await db.insertInto('council.group_position').values(positions).execute();
  return { event: 'deliberation.recorded', subject: `council/deliberation/${id}` };
}

async function storeFirstVersion(
  db: Tx<DeliberationTables>,
  id: string,
  past: PastDeliberation,
  at: Date,
): Promise<void> {
  const { title, rapporteur, wording, counts, note } = past;
  const undated = past.notBefore === null ? '?' : 'I';
  await db
    .insertInto('council.deliberation_version')
    .values({
      deliberation_id: id,
      version: 1,
      at,
      reason: null,
      title_fr: title.fr,
      title_en: title.en,
      object: past.object,
      rapporteur: rapporteur?.name ?? null,
      capacity_fr: rapporteur?.capacity?.fr ?? null,
      capacity_en: rapporteur?.capacity?.en ?? null,
      decided_on: past.date,
      not_before: past.notBefore,
      not_after: past.notAfter,
      date_mark: past.date === null ? undated : 'S',
      mode: null,
      outcome: past.outcome,
      wording_fr: wording.fr,
      wording_en: wording.en,
      presentation_min: past.presentationMin,
      total_min: past.totalMin,
      minutes_precision: 'about',
      in_office: counts.inOffice.value,
      in_office_mark: counts.inOffice.mark,
      present: counts.present.value,
      present_mark: counts.present.mark,
      represented: counts.represented.value,
      represented_mark: counts.represented.mark,
      votes_for: counts.for.value,
      votes_for_mark: counts.for.mark,
      votes_against: counts.against.value,
      votes_against_mark: counts.against.mark,
      abstentions: counts.abstain.value,
      abstentions_mark: counts.abstain.mark,
      note_fr: note?.fr ?? null,
      note_en: note?.en ?? null,
      sources: JSON.stringify(past.sources),
    })
    .execute();
}

/** Records a deliberation that the secretariat's assembly voted outside Totem. Answers its slug. */
export async function recordPastDeliberation(
  ctx: Ctx,
  viewer: Viewer,
  { assembly, subjects }: { readonly assembly: AssemblyDescribed; readonly subjects: readonly string[] },
  { form, once }: Sent,
): Promise<Result<string, PastObjection>> {
  if (!may(viewer, deliberationPermissions, 'deliberation.complete', assembly.organisationId))
    throw new Stop('NOT_FOUND');
  const at = ctx.now();
  const read = readPastDeliberation(form, assembly, subjects, civilDay(at));
  if (!read.ok) return read;
  // Titles recur, from year to year and between assemblies.
  const slug = `${slugOf(read.value.title.fr)}-${newId(at).slice(-8)}`;
  const done = await runAction<JournalEvent, PastObjection>(ctx, {
    allowed: those(deliberationPermissions, 'deliberation.complete'),
    once,
    work: async (tx) => {
      return ok(await storePastDeliberation(tx, assembly.id, { ...read.value, slug }, () => newId(at), at));
    },
    events: (event) => event,
  });
  return done.ok ? ok(slug) : done;
}

/** Withdraws a past resolution, which frees its number, or restores it with that number. */
export function withdrawPastDeliberation(
  ctx: Ctx,
  { id, assembly }: Deliberation,
  request: CorrectionRequest<object>,
): CorrectionResult<'NUMBER_TAKEN'> {
  return correctRecord<'NUMBER_TAKEN'>(ctx, request, {
    allowed: those(deliberationPermissions, 'deliberation.complete'),
    subject: `council/deliberation/${id}`,
    apply: async (tx, { action }) => {
      await lockRegister(tx, assembly.id);
      await tx
        .withTables<DeliberationTables>()
        .updateTable('council.register_number')
        .set({ series: action === 'withdrawn' ? 'withdrawn' : 'real' })
        .where('deliberation_id', '=', id)
        .execute();
      return undefined;
    },
    constraints: { register_number_once: { field: null, code: 'NUMBER_TAKEN' } },
  });
}
