import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Plan } from '../../../model/plan.rules.ts';
import type { LocalTeam, TeamPost } from './rules.ts';

type Reader = Pick<Ctx, 'db'>;

interface Row extends Omit<LocalTeam, 'posts'> {
  readonly posts: readonly Omit<TeamPost, 'name' | 'portrait'>[];
  readonly holders: readonly (Pick<TeamPost, 'name' | 'portrait'> & { readonly postId: string })[];
}

export async function readLocalTeam(ctx: Reader, candidatureId: string): Promise<LocalTeam> {
  const { rows } = await sql<Row>`select posts, holders, place, building_slug as building
    from label.local_team where candidature_id = ${candidatureId}`.execute(ctx.db);
  const [row] = rows;
  if (!row) return { posts: [], place: null, building: null };
  const posts = row.posts.map((post) => {
    const holder = row.holders.find(({ postId }) => postId === post.id);
    return { ...post, name: holder?.name ?? null, portrait: holder?.portrait ?? null };
  });
  return { posts, place: row.place, building: row.building };
}

export async function readTeamAndPlace(
  ctx: Reader,
  candidatureId: string,
): Promise<Pick<Plan, 'posts' | 'place'>> {
  const { posts, place } = await readLocalTeam(ctx, candidatureId);
  return { posts: posts.map(({ isLeader: _isLeader, source: _source, ...post }) => post), place };
}
