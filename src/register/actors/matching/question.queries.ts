import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { findKnownUnits, type TellableUnit } from '#sirene/public.ts';
import { type ActorProfile, findActor } from '../actors/actor.queries.ts';
import type { ActorName } from '../core/actor.rules.ts';
import { teamReader } from '../core/visibility.queries.ts';
import { type Answer, type MatchState, type SeenCandidate, toldReasons } from '../model/match-state.rules.ts';
import { findLease, type Lease } from './lease.queries.ts';
import { answeredOnline, bearersOf, heardUnits, type OnlineAnswered } from './online.queries.ts';

/** What an actor is asked about, as it stands. */
export interface QuestionNow {
  readonly actorId: string;
  readonly slug: string;
  readonly state: MatchState;
  readonly links: number;
  /** The last asking; null before the first. */
  readonly asking: {
    readonly id: string;
    readonly nth: number;
    readonly method: 'identifier' | 'name';
    readonly candidates: readonly SeenCandidate[];
    readonly askedAt: Date;
    readonly edition: { readonly title: string; readonly publishedOn: string };
  } | null;
  /** The answer to it that stands. */
  readonly answer: Answer | null;
  readonly decisionId: string | null;
}

interface Row {
  readonly actor_id: string;
  readonly slug: string;
  readonly state: MatchState;
  readonly links: number;
  readonly question_id: string | null;
  readonly nth: number;
  readonly method: 'identifier' | 'name';
  readonly candidates: readonly SeenCandidate[];
  readonly asked_at: Date;
  readonly edition_title: string;
  readonly edition_day: string;
  readonly answer: Answer | null;
  readonly decision_id: string | null;
}

/** The question about a listed actor; null for an address that is nobody's. */
export async function findQuestion(db: ReadDb, slug: string): Promise<QuestionNow | null> {
  if (!/^[a-z0-9-]+$/.test(slug)) return null;
  const { rows } = await sql<Row>`
    select m.actor_id, a.slug, m.state, m.links, m.question_id, m.nth, m.method, m.candidates, m.asked_at, m.edition_title,
      m.edition_day::text as edition_day, m.answer, m.decision_id
    from register.actor_matching as m join register.actor as a on a.id = m.actor_id where a.slug = ${slug}`.execute(
    db,
  );
  const [row] = rows;
  if (row === undefined) return null;
  const { question_id: id } = row;
  return {
    actorId: row.actor_id,
    slug: row.slug,
    state: row.state,
    links: row.links,
    asking:
      id === null
        ? null
        : {
            id,
            nth: row.nth,
            method: row.method,
            candidates: row.candidates,
            askedAt: row.asked_at,
            edition: { title: row.edition_title, publishedOn: row.edition_day },
          },
    answer: row.answer,
    decisionId: row.decision_id,
  };
}

/** A candidate as a person judges it: what the matcher saw, and the unit as the reference has it now. */
export interface ShownCandidate extends SeenCandidate {
  /** Null when it may no longer be told, or is no longer here. */
  readonly unit: TellableUnit | null;
  /** Actors that are linked to it already. */
  readonly bearers: readonly ActorName[];
  /** The state that the online register tells of it; null where it was not told of. */
  readonly online: { readonly state: TellableUnit['state'] } | null;
}

export interface QuestionShown {
  readonly profile: ActorProfile;
  readonly question: QuestionNow;
  readonly candidates: readonly ShownCandidate[];
  /** Null while nothing it answered about this actor is kept. */
  readonly online: OnlineAnswered | null;
  /** Who looks at it now. */
  readonly lease: Lease | null;
  /** The answer that stands: by whom, when. */
  readonly decided: { readonly mandateId: string; readonly at: Date; readonly siren: string | null } | null;
}

/** The question about a listed actor with all that is needed to answer it; null for an address that is nobody's. */
export async function matchQuestion(
  ctx: Pick<Ctx, 'db' | 'now'>,
  slug: string,
): Promise<QuestionShown | null> {
  const question = await findQuestion(ctx.db, slug);
  const profile = question === null ? null : await findActor(teamReader(ctx), slug);
  if (question === null || profile === null) return null;
  const seen = question.asking?.candidates ?? [];
  const sirens = seen.map((one) => one.siren);
  const units = await findKnownUnits(ctx, sirens);
  const heard = await heardUnits(ctx, slug);
  const states = new Map((heard?.units ?? []).map(({ siren, unit }) => [siren, { state: unit.state }]));
  const bearers = await bearersOf(ctx, sirens);
  return {
    profile,
    question,
    candidates: seen.map((one) => {
      const unit = units.get(one.siren) ?? null;
      return {
        ...one,
        reasons: toldReasons(one.reasons, unit),
        unit,
        bearers: bearers.get(one.siren) ?? [],
        online: states.get(one.siren) ?? null,
      };
    }),
    online: heard === null ? null : await answeredOnline(ctx, heard, new Set(units.keys())),
    lease: await findLease(ctx.db, question.actorId, ctx.now()),
    decided: await lastDecision(ctx, question.actorId),
  };
}

async function lastDecision(ctx: Pick<Ctx, 'db'>, actorId: string): Promise<QuestionShown['decided']> {
  const { rows } = await sql<{ mandate_id: string; at: Date; siren: string | null }>`
    select d.mandate_id, d.at, d.siren from register.unit_decision as d
    join register.standing_unit_decision as s on s.decision_id = d.id
    where d.actor_id = ${actorId}::uuid order by d.rank desc limit 1`.execute(ctx.db);
  const [row] = rows;
  return row === undefined ? null : { mandateId: row.mandate_id, at: row.at, siren: row.siren };
}
