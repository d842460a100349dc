import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { sitePermissions } from '../core/permissions.ts';
import { championNewsScreens } from './champions.page.tsx';
import { addImageScreens, removeImageScreens, showPostImage } from './images.page.tsx';
import { labelNewsScreens } from './labels.page.tsx';
import {
  editPostScreens,
  newPostScreens,
  republishScreens,
  showFeed,
  showPost,
  showPosts,
  unpublishScreens,
} from './posts.page.tsx';
import { bulkScreens, bulkSteps, deleteScreens, postList, showPostList } from './team-list.page.tsx';
import { postListPath } from './text.rules.ts';
import {
  instancePicturesPath,
  postTextPicture,
  showTextPicture,
  textPicturesPath,
} from './text-pictures.page.ts';

const steady = { steady: true } as const;
const writers = those(sitePermissions, 'post.write');
const editors = those(sitePermissions, 'page.edit');

export const postsRoutes: readonly Route[] = [
  at('GET', '/actualites', everybody(), showPosts, steady),
  at('GET', '/actualites.atom', everybody(), showFeed, steady),
  ...form('/actualites/nouvelle', writers, newPostScreens),
  ...form('/actualites/nouvelle/:cohort', writers, championNewsScreens),
  ...form('/actualites/nouvelle/labels/:call', those(sitePermissions, 'labels.announce'), labelNewsScreens),
  at('GET', '/actualites/:slug', everybody(), showPost, steady),
  ...form('/actualites/:slug/modifier', writers, editPostScreens),
  ...form('/actualites/:slug/depublier', writers, unpublishScreens),
  ...form('/actualites/:slug/republier', writers, republishScreens),
  ...form('/actualites/:slug/supprimer', writers, deleteScreens),
  at('GET', postListPath, writers, showPostList),
  ...listRoutes(postListPath, { readers: writers, load: postList }),
  ...bulkSteps.flatMap((step) => form(`${postListPath}/selection/${step}`, writers, bulkScreens(step))),
  ...form('/actualites/:slug/images', writers, addImageScreens),
  at('GET', '/actualites/:slug/images/:id', everybody(), showPostImage),
  ...form('/actualites/:slug/images/:id/retrait', writers, removeImageScreens),
  ...[textPicturesPath, instancePicturesPath].flatMap((path) => [
    at('POST', path, editors, postTextPicture, { upload: true }),
    at('GET', `${path}/:id`, editors, showTextPicture),
  ]),
];
