import type { ImageFile } from '#kit/files/stored-image.ts';
import type { PlanPlace, PlanPost } from '../../../model/plan.rules.ts';
import { type ShownFile, shownFile } from '../../../model/rich-answer.rules.ts';

export const postsMax = 30;

/** In a post's address, it stands for one that does not exist yet. */
export const newPostId = 'nouveau';

export interface TeamPost extends PlanPost {
  /** At most one post leads the team. The label's public page shows it, with its `source`. */
  readonly isLeader: boolean;
  readonly source: { readonly name: string; readonly url: string | null } | null;
}

export interface LocalTeam {
  /** The leader's comes first. */
  readonly posts: readonly TeamPost[];
  readonly place: PlanPlace | null;
  /** The slug of the place's profile in the directory. */
  readonly building: string | null;
}

export function teamPath(slug: string, postId?: string): string {
  return `/candidatures/${slug}/dossier/plan/equipe${postId ? `/${postId}` : ''}`;
}

/** Adds the post, or replaces the one that has its id. */
export function withPost(posts: readonly TeamPost[], post: TeamPost): TeamPost[] {
  const all = posts.some(({ id }) => id === post.id) ? posts : [...posts, post];
  if (!post.isLeader) return all.map((one) => (one.id === post.id ? post : one));
  return [post, ...all.filter(({ id }) => id !== post.id).map((one) => ({ ...one, isLeader: false }))];
}

interface Illustrated {
  readonly posts: readonly { readonly portrait: ImageFile | null }[];
  readonly place: Pick<PlanPlace, 'picture'> | null;
}

/** The portraits and the place's picture of a plan, whether it is a draft, filed or published. */
export function planPictures({ posts, place }: Illustrated): ShownFile[] {
  const images = [...posts.map(({ portrait }) => portrait), place?.picture];
  return images.flatMap((image) => (image ? shownFile(image, 'jpeg') : []));
}
