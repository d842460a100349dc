import type { Visit } from '#kit/http/visit.ts';
import { postVerb } from '../core/permissions.ts';
import { canEdit } from '../core/scope.page.ts';
import { listPosts, openingLength, type Post } from './queries.ts';

/** The post at this address. One that is not published is read by the site's editors, and by those who may change it. */
export async function readablePost(visit: Visit): Promise<Post | undefined> {
  const [post] = await listPosts(visit.ctx, { slug: visit.params['slug'] ?? '', limit: 1, state: 'any' });
  if (!post?.withdrawn) return post;
  return (await canEdit(visit, 'post.write')) || (await canEdit(visit, postVerb(post.labelCall)))
    ? post
    : undefined;
}

export async function unpublishedPosts(visit: Visit, limit: number): Promise<Post[]> {
  const isEditor = await canEdit(visit, 'post.write');
  if (!isEditor && !(await canEdit(visit, 'labels.announce'))) return [];
  const posts = await listPosts(visit.ctx, { limit, state: 'withdrawn', textMax: openingLength });
  return posts.filter((one) => isEditor || one.labelCall !== null);
}
