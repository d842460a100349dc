import { type RawBuilder, sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import { actorIndex } from '#register/actors/actors/finder.queries.ts';
import type { KnownActor } from '#register/actors/actors/known-actor.rules.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { actorFields } from '#register/actors/fields/queries.ts';
import { abroadFields } from '#register/actors/fields/town-question.rules.ts';
import type { Rate } from '#register/community/companies/settings.rules.ts';
import type { Values } from '../survey/questions.rules.ts';

/** What the form « Devenir adhérent » asks for. */
export interface AskedMembership {
  readonly year: number;
  readonly rate: Rate | null;
}

export interface Submission {
  readonly id: string;
  readonly profile: Values;
  readonly company: string;
  readonly membership: AskedMembership | null;
  readonly name: string;
  readonly email: string;
  readonly lang: Lang;
  readonly at: Date;
  readonly state: 'waiting' | 'accepted' | 'refused';
  /** The listed profile that it is attached to, or that accepting it added. */
  readonly actor: Pick<KnownActor, 'id' | 'slug' | 'name'> | null;
  /** That profile is known to the team only. */
  readonly isTeamOnly: boolean;
  readonly undo: {
    readonly decision: string;
    readonly changeId: string | null;
    readonly contactId: string | null;
    /** The person who was given access. */
    readonly invitedId?: string | null;
  } | null;
}

/** Those that wait come first, then the latest. */
export async function readSubmissions(ctx: Reader): Promise<Submission[]> {
  const { rows } = await sql<Submission>`
    select id, profile, profile ->> 'name' as company, name, email, lang, at, state, undo, membership,
      (select jsonb_build_object('id', a.id, 'slug', a.slug, 'name', a.name) from register.actor as a
        where a.id = register.survivor(s.actor_id) and a.state = 'listed') as actor,
      exists (select from register.actor where id = s.actor_id and state <> 'withdrawn' and visibility = 'team') as "isTeamOnly"
    from register.submission as s where ${owned(ctx)} order by state = 'waiting' desc, at desc, id`.execute(
    ctx.db,
  );
  return rows;
}

/** An SQL value. */
export function waitingSubmissionCount(ctx: Reader): RawBuilder<number> {
  return sql`(select count(*)::int from register.submission where state = 'waiting' and ${owned(ctx)})`;
}

export async function submissionFields(ctx: Reader): Promise<Field[]> {
  const fields = await actorFields(ctx);
  const keys = [
    'name',
    'kind',
    'siren',
    'commune',
    'website',
    'active_from',
    'summary_fr',
    'summary_en',
    'domains',
  ];
  return [...keys.flatMap((key) => fields.filter((one) => one.key === key)), ...abroadFields(fields)];
}

/** A first word that more profiles than this share, such as « Laboratoire », tells nothing. */
const namesakesMax = 3;

/** For each submission that waits, the listed or archived profiles that it may be, then those with the same first word. */
export async function likelyDuplicates(
  ctx: Reader,
  submissions: readonly Submission[],
): Promise<Map<string, KnownActor[]>> {
  const waiting = submissions.filter((one) => one.state === 'waiting');
  if (waiting.length === 0) return new Map();
  const index = await actorIndex(ctx);
  const { rows } = await sql<{ slugs: string[] }>`
    select array(select slug from register.actor where ${owned(ctx)} and length(word) > 3
      and (state = 'listed' or archive_reason is not null)
      and sort_name collate "C" >= word and sort_name collate "C" < word || '!' limit ${namesakesMax + 1}) as slugs
    from unnest(${waiting.map((one) => one.company)}::text[]) with ordinality as asked (name, rank),
      split_part(register.plain(asked.name), ' ', 1) as word order by asked.rank`.execute(ctx.db);
  return new Map(
    waiting.map(({ id, company: name, profile: { siren, website } }, at) => {
      const slugs = rows[at]?.slugs.sort() ?? [];
      const found = new Set([
        ...index.matching({ name, siren: siren?.toString(), website: website?.toString() }, true),
        ...(slugs.length > namesakesMax ? [] : slugs.flatMap((slug) => index.named(slug))),
      ]);
      return [id, [...found].filter(({ state }) => state === 'listed' || state === 'archived')];
    }),
  );
}

/** The listed organisations that a submission may be attached to; first the one that it is attached to. */
export async function attachableActors(
  ctx: Reader,
  submission: Submission,
): Promise<NonNullable<Submission['actor']>[]> {
  const { id, actor } = submission;
  const likely = (await likelyDuplicates(ctx, [submission])).get(id) ?? [];
  const others = likely.filter((one) => one.state === 'listed' && one.id !== actor?.id);
  return actor ? [actor, ...others] : others;
}
