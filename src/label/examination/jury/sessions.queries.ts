import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type CallContent, wholeContent } from '../../model/call-content.rules.ts';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import type { ExpertsTables, JuryTables, ReviewTables } from '../../model/jury.tables.ts';
import type { LabelTables } from '../../model/tables.ts';

/** A session of the committee. `sitsOn` is null while its day is not chosen. */
export interface JurySession {
  readonly id: string;
  readonly slug: string;
  readonly title: Said;
  readonly call: { readonly id: string; readonly slug: string; readonly name: Said };
  readonly standing: 'rehearsal' | 'real';
  readonly sitsOn: string | null;
}

type Db = Pick<Ctx, 'db'>;

/** Every session, the next one first; those without a day before all. */
export async function listSessions(ctx: Db): Promise<JurySession[]> {
  const rows = await sessions(ctx).execute();
  return rows.map(sessionOf);
}

/** The session at this address, or null. */
export async function findSession(ctx: Db, slug: string): Promise<JurySession | null> {
  const row = await sessions(ctx).where('session.slug', '=', slug).executeTakeFirst();
  return row ? sessionOf(row) : null;
}

/** The session that looks at this candidature now, or null. */
export async function sessionOfCandidature(ctx: Db, candidatureId: string): Promise<JurySession | null> {
  const row = await sessions(ctx)
    .innerJoin('label.session_candidature as place', 'place.session_id', 'session.id')
    .where('place.candidature_id', '=', candidatureId)
    .where('place.ended_at', 'is', null)
    .executeTakeFirst();
  return row ? sessionOf(row) : null;
}

function sessions(ctx: Db) {
  return ctx.db
    .withTables<JuryTables & LabelTables>()
    .selectFrom('label.session as session')
    .innerJoin('label.edition as edition', 'edition.id', 'session.edition_id')
    .selectAll('session')
    .select(['edition.slug as callSlug', 'edition.name_fr as callFr', 'edition.name_en as callEn'])
    .orderBy('session.sits_on', (order) => order.desc().nullsFirst())
    .orderBy('session.at', 'desc');
}

function sessionOf(row: Awaited<ReturnType<ReturnType<typeof sessions>['execute']>>[number]): JurySession {
  return {
    id: row.id,
    slug: row.slug,
    title: { fr: row.title_fr, en: row.title_en },
    call: { id: row.edition_id, slug: row.callSlug, name: { fr: row.callFr, en: row.callEn } },
    standing: row.standing,
    sitsOn: row.sits_on,
  };
}

/** A dossier that a session looks at now, and what its experts must know between them. */
export interface SessionDossier {
  readonly placeId: string;
  readonly candidatureId: string;
  readonly slug: string;
  readonly title: Said;
  readonly state: CandidatureState;
  readonly needs: readonly string[];
}

/** What a session looks at, by title; of every session when none is given. */
export async function sessionDossiers(ctx: Db, sessionId: string | null): Promise<SessionDossier[]> {
  const rows = await ctx.db
    .withTables<JuryTables & LabelTables & ExpertsTables>()
    .selectFrom('label.session_candidature as place')
    .innerJoin('label.candidature as candidature', 'candidature.id', 'place.candidature_id')
    .leftJoin('label.session_need as need', 'need.session_candidature_id', 'place.id')
    .select([
      'place.id as placeId',
      'candidature.id as candidatureId',
      'candidature.slug',
      'candidature.title_fr',
      'candidature.title_en',
      'candidature.state',
      'need.expertises',
    ])
    .where('place.ended_at', 'is', null)
    .$if(sessionId !== null, (query) => query.where('place.session_id', '=', sessionId ?? ''))
    .orderBy('candidature.title_fr')
    .orderBy('candidature.slug')
    .execute();
  return rows.map(({ title_fr, title_en, expertises, ...row }) => ({
    ...row,
    title: { fr: title_fr, en: title_en },
    needs: expertises ?? [],
  }));
}

/** What a message says of a session: its title and its day, in both languages. */
export function toldSession({ title, sitsOn }: JurySession): { title: Said; day: Said | null } {
  const day = sitsOn && { fr: formatPartialDate(sitsOn, 'fr'), en: formatPartialDate(sitsOn, 'en') };
  return { title, day: day || null };
}

export interface JuryDossier {
  readonly id: string;
  readonly slug: string;
  readonly title: Said;
  readonly state: CandidatureState;
}

/** A session of the committee, with the grid of its edition and what it looks at. */
export interface ReviewedJurySession {
  readonly id: string;
  readonly slug: string;
  readonly title: Said;
  readonly content: CallContent;
  readonly dossiers: readonly JuryDossier[];
}

/** The session whose `by` is this value, with the dossiers that were not taken off it; null when there is none. */
export async function findJury(
  ctx: Pick<Ctx, 'db'>,
  by: 'slug' | 'id',
  value: string,
): Promise<ReviewedJurySession | null> {
  const db = ctx.db.withTables<ReviewTables>();
  const session = await db
    .selectFrom('label.session as session')
    .innerJoin('label.edition as edition', 'edition.id', 'session.edition_id')
    .select(['session.id', 'session.slug', 'title_fr', 'title_en', 'content'])
    .where(`session.${by}`, '=', value)
    .executeTakeFirst();
  if (!session) return null;
  const dossiers = await db
    .selectFrom('label.session_candidature as seat')
    .innerJoin('label.candidature as candidature', 'candidature.id', 'seat.candidature_id')
    .select(['candidature.id', 'candidature.slug', 'title_fr', 'title_en', 'state'])
    .distinct()
    .where('seat.session_id', '=', session.id)
    .where((seat) => seat.or([seat('ended_why', 'is', null), seat('ended_why', '=', 'advised')]))
    .orderBy('candidature.slug')
    .execute();
  return {
    ...{ id: session.id, slug: session.slug, content: wholeContent(session.content) },
    title: { fr: session.title_fr, en: session.title_en },
    dossiers: dossiers.map(({ id, slug, title_fr, title_en, state }) => ({
      ...{ id, slug, state, title: { fr: title_fr, en: title_en } },
    })),
  };
}

/** The last session that has this candidature, or advised on it. */
export async function lastJuryOf(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<ReviewedJurySession | null> {
  const row = await ctx.db
    .withTables<ReviewTables>()
    .selectFrom('label.session_candidature')
    .select('session_id')
    .where('candidature_id', '=', candidatureId)
    .where((seat) => seat.or([seat('ended_why', 'is', null), seat('ended_why', '=', 'advised')]))
    .orderBy('at', 'desc')
    .orderBy('id', 'desc')
    .executeTakeFirst();
  return row ? findJury(ctx, 'id', row.session_id) : null;
}
