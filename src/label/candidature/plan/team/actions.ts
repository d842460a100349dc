import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { namedInRecords } from '#journal/public.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import { siteMay } from '#kit/context/site-mode.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { mentionsPerson } from '#kit/db/mentions.ts';
import { isStored } from '#kit/files/file-store.ts';
import { those } from '#kit/http/route-line.ts';
import { lifePermissions } from '../../../core/permissions.ts';
import { holdCandidature } from '../../candidatures/locks.queries.ts';
import { readLocalTeam } from './queries.ts';
import { type LocalTeam, postsMax, type TeamPost, withPost } from './rules.ts';

/** Also notes the portraits that it takes out, and clears the columns in which release 0.11 kept the leader. */
export async function storeLocalTeam(tx: Tx, candidatureId: string, team: LocalTeam): Promise<void> {
  const posts = team.posts.map(({ name: _name, portrait: _portrait, ...post }) => post);
  const holders = team.posts.flatMap(({ id, name, portrait }) =>
    name === null ? [] : { postId: id, name, portrait },
  );
  await sql`insert into label.local_team as team (candidature_id, posts, holders, place, building_slug)
    values (${candidatureId}, ${JSON.stringify(posts)}::text::jsonb, ${JSON.stringify(holders)}::text::jsonb,
      ${team.place && JSON.stringify(team.place)}::text::jsonb, ${team.building})
    on conflict (candidature_id) do update set posts = excluded.posts, holders = excluded.holders, place = excluded.place,
      building_slug = excluded.building_slug, leader_name = null, leader_title = null, leader_since = null, source = null,
      former_portraits = (
        select coalesce(jsonb_agg(distinct hash), '[]')
        from jsonb_array_elements(team.former_portraits || jsonb_path_query_array(team.holders, '$[*].portrait.sha256')) as hash
        where not jsonb_path_query_array(excluded.holders, '$[*].portrait.sha256') @> hash)`.execute(tx);
}

/** Deletes the bytes of the portraits that were taken out, unless a filed version or another record has them. */
export async function removeFormerPortraits(ctx: Ctx): Promise<void> {
  const { rows } = await sql<{ hash: string }>`
    select jsonb_array_elements_text(former_portraits) as hash from label.local_team
    except select jsonb_path_query(jsonb_build_array(holders, place), 'strict $.**.sha256') #>> '{}'
    from label.local_team`.execute(ctx.db);
  const hashes: string[] = [];
  for (const { hash } of rows) if (await isStored(ctx.files, hash)) hashes.push(hash);
  if (hashes.length === 0 || !(await siteMay(ctx, 'delete'))) return;
  const used = await namedInRecords(ctx, hashes, ['label.local_team']);
  for (const hash of hashes) if (!used.has(hash)) await ctx.files.remove(hash);
}

export interface TeamEdit {
  /** The caller has checked that the author may edit this candidature's team. */
  readonly candidatureId: string;
  readonly once: string;
}

async function changeTeam<Code extends string>(
  ctx: Ctx,
  { candidatureId, once }: TeamEdit,
  data: Readonly<Record<string, string | boolean>>,
  change: (team: LocalTeam) => Result<LocalTeam, Code>,
): Promise<Result<null, Code | Repeated>> {
  const done = await runAction<null, Code>(ctx, {
    allowed: those(lifePermissions, 'follow-up.write'),
    once,
    events: { event: 'local_team.saved', subject: `label/draft/${candidatureId}`, data },
    work: async (tx) => {
      await holdCandidature(tx, candidatureId);
      const changed = change(await readLocalTeam({ db: readOnly(tx) }, candidatureId));
      if (!changed.ok) return changed;
      await storeLocalTeam(tx, candidatureId, changed.value);
      return ok(null);
    },
  });
  if (done.ok) await removeFormerPortraits(ctx);
  return done;
}

/** The journal records that the author attested the holder's agreement. */
export function savePost(
  ctx: Ctx,
  edit: TeamEdit,
  post: TeamPost,
  hasAgreed: boolean,
): Promise<Result<null, 'TOO_MANY_POSTS' | Repeated>> {
  return changeTeam<'TOO_MANY_POSTS'>(ctx, edit, { post: post.id, hasAgreed }, (team) => {
    const posts = withPost(team.posts, post);
    return posts.length > postsMax ? refuse('TOO_MANY_POSTS') : ok({ ...team, posts });
  });
}

export function removePost(ctx: Ctx, edit: TeamEdit, postId: string): Promise<Result<null, Repeated>> {
  return changeTeam<never>(ctx, edit, { removedPost: postId }, (team) =>
    ok({ ...team, posts: team.posts.filter(({ id }) => id !== postId) }),
  );
}

export function savePlace(
  ctx: Ctx,
  edit: TeamEdit,
  { place, building }: Omit<LocalTeam, 'posts'>,
): Promise<Result<null, Repeated>> {
  return changeTeam<never>(ctx, edit, { hasPlace: place !== null }, (team) =>
    ok({ ...team, place, building }),
  );
}

/** The post stays. So do the name and the portrait, where a namesake belongs to the territory's team. */
export async function eraseHolders(tx: Tx, person: ErasedPerson): Promise<void> {
  const isNamesakes = sql`candidature_id in (
    select c.id from label.candidature as c join people.mandate as m using (organisation_id)
    join people.person as p on p.id = m.person_id where p.email = any(${person.namesakes}::text[]))`;
  const { rows } = await sql<{ candidatureId: string; postId: string }>`
    select candidature_id as "candidatureId", holder ->> 'postId' as "postId"
    from label.local_team, jsonb_array_elements(holders) as holder
    where ${mentionsPerson(sql`holder ->> 'name'`, person, isNamesakes)}`.execute(tx);
  for (const { candidatureId, postId } of rows) {
    await holdCandidature(tx, candidatureId);
    const team = await readLocalTeam({ db: readOnly(tx) }, candidatureId);
    const posts = team.posts.map((one) => (one.id === postId ? { ...one, name: null, portrait: null } : one));
    await storeLocalTeam(tx, candidatureId, { ...team, posts });
  }
}
