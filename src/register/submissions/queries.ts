import { type RawBuilder, sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import { plainText } from '#kit/base/text.ts';
import { NumbersByKey } from '#kit/cache/numbers-by-key.ts';
import { PackedList } from '#kit/cache/packed-list.ts';
import { compareTexts } from '#kit/cache/sorted-rows.ts';
import { ownHost } from '#sirene/public.ts';
import { nameKey } from '../actors/identity-names.rules.ts';
import { knownActors, leavingTables } from '../actors/lookup.queries.ts';
import type { KnownActor } from '../actors/name-index.rules.ts';
import type { Rate } from '../companies/settings.rules.ts';
import { cachedByActor, type Those, thoseActors, thoseInBatches } from '../core/cache.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import type { Field } from '../fields/field.rules.ts';
import { actorFields } from '../fields/queries.ts';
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
  return keys.flatMap((key) => fields.filter((one) => one.key === key));
}

function keysOf(names: readonly string[], sirens: readonly string[], website: string | null): string[] {
  const host = website && ownHost(website);
  const firstWords = names
    .map((name) => plainText(name).split(' ')[0] ?? '')
    .filter((word) => word.length > 3);
  return [
    ...names.map(nameKey),
    ...sirens,
    ...(host ? [host] : []),
    ...firstWords.map((word) => `word ${word}`),
  ];
}

/** A first word that more profiles than this share, such as « Laboratoire », tells nothing. */
const namesakesMax = 3;

type KeyedActor = KnownActor & { readonly keys: readonly string[] };

interface KeyIndex {
  readonly actors: PackedList<KeyedActor>;
  readonly byId: NumbersByKey;
  readonly byKey: NumbersByKey;
}

const keyIndex = cachedByActor({
  reloadOn: leavingTables,
  load: async (ctx): Promise<KeyIndex> => {
    const index = {
      actors: new PackedList<KeyedActor>(),
      byId: new NumbersByKey(),
      byKey: new NumbersByKey(),
    };
    for await (const those of thoseInBatches(ctx)) addActors(index, await readKeyedActors(ctx, those));
    return index;
  },
  update: async (index, changed, ctx) => {
    const fresh = changed.size === 0 ? [] : await readKeyedActors(ctx, thoseActors(changed));
    for (const id of changed)
      for (const position of index.byId.get(id)) {
        index.byId.remove(id, position);
        for (const key of index.actors.at(position)?.keys ?? []) index.byKey.remove(key, position);
      }
    addActors(index, fresh);
    return index;
  },
});

function addActors(index: KeyIndex, actors: readonly KeyedActor[]): void {
  for (const actor of actors) {
    const position = index.actors.add(actor);
    index.byId.add(actor.id, position);
    for (const key of actor.keys) index.byKey.add(key, position);
  }
}

async function readKeyedActors(ctx: Reader, those: Those): Promise<KeyedActor[]> {
  const { rows } = await sql<{ id: string; website: string }>`
    select id, website from register.actor where website is not null and ${owned(ctx)} and ${those('id')}`.execute(
    ctx.db,
  );
  const websites = new Map(rows.map((row) => [row.id, row.website]));
  return (await knownActors(ctx, those))
    .filter((one) => one.state === 'listed' || one.state === 'archived')
    .map((one) => ({
      ...one,
      keys: [...new Set(keysOf(one.names, one.sirens, websites.get(one.id) ?? null))],
    }));
}

function keysOfSubmission({ company, profile: { siren, website } }: Submission): string[] {
  return keysOf([company], siren ? [String(siren)] : [], website ? String(website) : null);
}

/** For each submission that waits, the listed or archived profiles with the same name, first word, SIREN or website. */
export async function likelyDuplicates(
  ctx: Reader,
  submissions: readonly Submission[],
): Promise<Map<string, KnownActor[]>> {
  const waiting = submissions.filter((one) => one.state === 'waiting');
  if (waiting.length === 0) return new Map();
  const { actors, byKey } = await keyIndex(ctx);
  return new Map(
    waiting.map((submission) => {
      const found = keysOfSubmission(submission).flatMap((key) => {
        if (key.startsWith('word ') && byKey.count(key) > namesakesMax) return [];
        const same = byKey.get(key).flatMap((position) => actors.shared(position) ?? []);
        return same.sort((a, b) => compareTexts(a.slug, b.slug));
      });
      return [submission.id, [...new Set(found)]];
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
