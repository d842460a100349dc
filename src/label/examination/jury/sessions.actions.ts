import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { holdSession } from '../../candidature/candidatures/locks.queries.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { signature } from '../../core/permissions.ts';
import type { ExpertsTables, JuryTables } from '../../model/jury.tables.ts';
import type { LabelTables } from '../../model/tables.ts';
import { type Refreshed, refreshConflicts } from './conflict-refresh.actions.ts';
import { endAssignments, withdrawnEvents } from './end-assignments.actions.ts';
import { sessionSlug } from './session-slug.rules.ts';

export interface SessionDraft {
  readonly title: Said;
  readonly call: string;
  readonly sitsOn: string | null;
  readonly standing: 'rehearsal' | 'real';
}

export type CreateSessionRefusal = 'TITLE_TAKEN' | 'CALL_UNKNOWN';

/** Opens a session of the committee, its day chosen or not (F1.13). Answers the word of its address. */
export async function createSession(
  ctx: Ctx,
  viewer: Viewer,
  draft: SessionDraft,
  preset?: { readonly id: string; readonly slug: string },
): Promise<Result<string, CreateSessionRefusal>> {
  const at = ctx.now();
  const { id, slug } = preset ?? { id: newId(at), slug: sessionSlug(draft.title.fr) };
  return runAction<string, CreateSessionRefusal>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: null,
    events: { event: 'session.created', subject: `label/session/${id}` },
    work: async (tx) => {
      const db = tx.withTables<JuryTables & LabelTables>();
      const call = await db
        .selectFrom('label.edition')
        .select('id')
        .where('slug', '=', draft.call)
        .where('organisation_id', 'is', null)
        .orderBy('version', 'desc')
        .executeTakeFirst();
      if (!call) return refuse('CALL_UNKNOWN');
      await db
        .insertInto('label.session')
        .values({
          ...{ id, slug, title_fr: draft.title.fr, title_en: draft.title.en, edition_id: call.id },
          ...{ standing: draft.standing, sits_on: draft.sitsOn },
          ...signature(viewer, at),
        })
        .execute();
      return ok(slug);
    },
    constraints: { session_slug: 'TITLE_TAKEN' },
  });
}

export interface DossierPlace {
  readonly session: string;
  readonly candidature: string;
  readonly sirens: readonly string[];
  readonly territories: readonly string[];
  readonly needs: readonly string[];
}

/** `NOT_PROPOSED`: only what the office deemed mature goes before a committee (T11). `ON_ANOTHER_SESSION`: one at a time. */
export type PlaceDossierRefusal =
  'NOT_PROPOSED' | 'ON_ANOTHER_SESSION' | 'OTHER_STANDING' | 'OTHER_GRID' | 'JUST_CHANGED';

/**
 * Puts a candidature among what a session looks at, or corrects what is known of one that is there: who carries it, where it lies, what
 * its experts must know. Conflicts are looked for again in the same act.
 */
export async function placeDossier(
  ctx: Ctx,
  viewer: Viewer,
  place: DossierPlace,
): Promise<Result<Refreshed, PlaceDossierRefusal>> {
  const at = ctx.now();
  const session = { id: '' };
  return runAction<Refreshed, PlaceDossierRefusal>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: null,
    events: ({ withdrawn }) => [
      { event: 'session.dossier_placed', subject: `label/session/${session.id}` },
      ...withdrawnEvents(withdrawn),
    ],
    work: async (tx) => {
      session.id = (await holdSession(tx, place.session)).id;
      const db = tx.withTables<JuryTables & LabelTables & ExpertsTables>();
      const candidature = await db
        .selectFrom('label.candidature as candidature')
        .innerJoin('label.session as session', (on) => on.on('session.id', '=', session.id))
        .select(['candidature.id', 'candidature.state', 'candidature.standing', 'session.standing as held'])
        .where('candidature.slug', '=', place.candidature)
        .forUpdate('candidature')
        .executeTakeFirst();
      if (!candidature) throw new Stop('NOT_FOUND');
      const known = await db
        .selectFrom('label.session_candidature')
        .select('id')
        .where('candidature_id', '=', candidature.id)
        .where('session_id', '=', session.id)
        .where('ended_at', 'is', null)
        .executeTakeFirst();
      const refusals: PlaceDossierRefusal[] = [];
      if (!known && candidature.state !== 'proposed') refusals.push('NOT_PROPOSED');
      if (candidature.standing !== candidature.held) refusals.push('OTHER_STANDING');
      if (!known && !(await sharesGrid(tx, session.id, candidature.id))) refusals.push('OTHER_GRID');
      if (refusals.length > 0) return refuse(...refusals);
      const placeId = known?.id ?? newId(at);
      if (!known)
        await db
          .insertInto('label.session_candidature')
          .values({
            ...{ id: placeId, session_id: session.id, candidature_id: candidature.id },
            ...{ ended_at: null, ended_why: null },
            ...signature(viewer, at),
          })
          .execute();
      await describe(tx, at, viewer, { ...place, placeId, candidatureId: candidature.id });
      return ok(await refreshConflicts(tx, at));
    },
    constraints: {
      session_candidature_once: 'ON_ANOTHER_SESSION',
      candidature_identity_version: 'JUST_CHANGED',
    },
  });
}

/** Experts score on the grid of the session's call: a dossier answers that call, or one that has the very same criteria. */
async function sharesGrid(tx: Tx, sessionId: string, candidatureId: string): Promise<boolean> {
  const { rows } = await sql`
    select 1 from label.session as session
    join label.edition as held on held.id = session.edition_id
    join label.candidature as candidature on candidature.id = ${candidatureId}
    join label.edition as answered on answered.id = candidature.edition_id
    where session.id = ${sessionId}
      and (held.slug = answered.slug or held.content -> 'criteria' = answered.content -> 'criteria')`.execute(
    tx,
  );
  return rows.length > 0;
}

/** Records the SIRENs and territories in which experts' conflicts are looked for, if they changed. */
export async function storeIdentity(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  one: Pick<DossierPlace, 'sirens' | 'territories'> & { readonly candidatureId: string },
): Promise<void> {
  const db = tx.withTables<ExpertsTables>();
  const last = await db
    .selectFrom('label.candidature_identity')
    .select(['version', 'sirens', 'territories'])
    .where('candidature_id', '=', one.candidatureId)
    .orderBy('version', 'desc')
    .executeTakeFirst();
  const [sirens, territories] = [[...one.sirens], [...one.territories]];
  if (!last || `${last.sirens} ${last.territories}` !== `${sirens} ${territories}`)
    await db
      .insertInto('label.candidature_identity')
      .values({
        ...{ candidature_id: one.candidatureId, version: (last?.version ?? 0) + 1, sirens, territories },
        ...signature(viewer, at),
      })
      .execute();
}

async function describe(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  one: DossierPlace & { readonly placeId: string; readonly candidatureId: string },
): Promise<void> {
  await storeIdentity(tx, at, viewer, one);
  await tx
    .withTables<ExpertsTables>()
    .insertInto('label.session_need')
    .values({ session_candidature_id: one.placeId, expertises: [...one.needs] })
    .onConflict((known) => known.column('session_candidature_id').doUpdateSet({ expertises: [...one.needs] }))
    .execute();
}

/** `BEFORE_COMMITTEE`: the committee has it, so it is no longer the office's to take back. */
export type RemoveDossierRefusal = 'BEFORE_COMMITTEE';

/** Takes a dossier off a session, with the assignments it had there: another session may look at it. */
export async function removeDossier(
  ctx: Ctx,
  input: { readonly session: string; readonly candidature: string; readonly reason: string },
): Promise<Result<readonly string[], RemoveDossierRefusal>> {
  const at = ctx.now();
  const session = { id: '' };
  return runAction<readonly string[], RemoveDossierRefusal>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: null,
    events: (ended) => [
      { event: 'session.dossier_removed', subject: `label/session/${session.id}` },
      ...withdrawnEvents(ended),
    ],
    work: async (tx) => {
      session.id = (await holdSession(tx, input.session)).id;
      const db = tx.withTables<JuryTables & LabelTables>();
      const place = await db
        .selectFrom('label.session_candidature as place')
        .innerJoin('label.candidature as candidature', 'candidature.id', 'place.candidature_id')
        .select(['place.id', 'candidature.id as candidatureId', 'candidature.state'])
        .where('place.session_id', '=', session.id)
        .where('place.ended_at', 'is', null)
        .where('candidature.slug', '=', input.candidature)
        .forUpdate()
        .executeTakeFirst();
      if (!place) throw new Stop('NOT_FOUND');
      if (place.state === 'in_committee') return refuse('BEFORE_COMMITTEE');
      await db
        .updateTable('label.session_candidature')
        .set({ ended_at: at, ended_why: 'removed' })
        .where('id', '=', place.id)
        .execute();
      const which = { sessionId: session.id, candidatureId: place.candidatureId };
      return ok(await endAssignments(tx, at, which, input.reason));
    },
  });
}
