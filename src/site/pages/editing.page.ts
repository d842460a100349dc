// How the forms of the page editor load and save a page.

import { isDeepStrictEqual } from 'node:util';
import { isId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { isOffered } from '#kit/context/areas.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { requireEditor, type SaveRefusal } from '../core/editor.actions.ts';
import { versionField } from '../core/fields.component.ts';
import {
  headingId,
  type PageContent,
  type PageName,
  pageSizeFault,
  pages,
  placeOf,
} from '../core/page.rules.ts';
import { pageVerbs } from '../core/permissions.ts';
import { canEdit } from '../core/scope.page.ts';
import { siteFrame, siteState } from '../core/site.queries.ts';
import { listPosts, type Post } from '../posts/queries.ts';
import { savePage } from './actions.ts';
import { earlierContent, findAddedPage, findPage, type Page } from './queries.ts';

export interface EditedPage extends Page {
  /** The other pages that the editor offers. `added` is null for whoever may not add one. */
  readonly others: { readonly names: readonly PageName[]; readonly added: readonly Post[] | null };
}

/** The page that the address names, in its draft if it has one. An address that names none is the home page's. */
export async function loadPage(visit: Visit): Promise<EditedPage> {
  const { ctx, viewer, path, params } = visit;
  const id = params['page'] ?? '';
  const named = (Object.keys(pages) as PageName[]).find((one) =>
    `${path}/`.startsWith(`${pages[one].editor}/`),
  );
  const name =
    id === '' ? (named ?? 'home') : isId(id) && path.startsWith('/territoire/') ? 'added' : found(named);
  await requireEditor(ctx, viewer, pageVerbs[name]);
  const others = await otherPages(visit);
  if (name !== 'added') return { ...(await findPage(ctx, name, 'latest')), others };
  return {
    ...(await findAddedPage(ctx, found(others.added?.find((one) => one.id === id)), 'latest')),
    others,
  };
}

async function otherPages(visit: Visit): Promise<EditedPage['others']> {
  const { territory, ...instance } = visit.ctx;
  const isOfSite = visit.path.startsWith('/territoire/');
  const offered: readonly [PageName, boolean][] = [
    ['home', await canEdit(visit, 'page.edit')],
    ['territory', Boolean(territory) && (await canEdit(visit, 'page.edit'))],
    [
      'programme',
      isOffered(instance, pages.programme) &&
        (await canEdit({ ...visit, ctx: instance }, 'instance_page.edit')),
    ],
  ];
  const writes = isOfSite && (await canEdit(visit, 'post.write'));
  return {
    names: offered.flatMap(([name, isOffered]) => (isOffered && (isOfSite || name !== 'home') ? name : [])),
    added: writes ? await listPosts(visit.ctx, { kind: 'page', state: 'any' }) : null,
  };
}

/** For a preview: the menu and the footer as they will be once this added page is published. */
export async function withOwnEntry(visit: Visit, { post, content }: Page): Promise<Visit> {
  if (!post?.placement || post.placement === 'none') return visit;
  const state = await siteState(visit.ctx);
  const { id, slug: address, placement } = post;
  const own = {
    id,
    address,
    placement,
    territoryId: visit.ctx.territory?.id ?? null,
    title: content.heading.title ?? post.title,
  };
  const rank = state.linkedPages.findIndex((one) => one.id === id);
  const linkedPages = rank < 0 ? [...state.linkedPages, own] : state.linkedPages.with(rank, own);
  return { ...visit, site: siteFrame({ ...state, linkedPages }, visit, visit.site.emptyPaths ?? []) };
}

/** The version that an edit is saved on top of. */
export function savingFields({ number }: Page): FormField<number> {
  return versionField(number).named('version');
}

/**
 * Saves to the draft, and answers the editor's address. `part` is the heading or the section that the form edits.
 * If nobody changed that part since the form was drawn, the changes to the others do not stop the save.
 */
export async function saveEdit(
  { ctx, viewer, params }: Visit,
  page: Page,
  content: PageContent,
  { values: { saving }, once }: Submitted<{ readonly saving: number }>,
  part: string | undefined = params['section'],
): Promise<Result<string, SaveRefusal | NonNullable<ReturnType<typeof pageSizeFault>>>> {
  const tooLarge = pageSizeFault(page.content, content);
  if (tooLarge) return refuse(tooLarge);
  const partOf = ({ heading, sections }: PageContent): unknown =>
    part === headingId ? heading : sections.find((one) => one.id === part);
  const isUntouched =
    part !== undefined &&
    saving < page.number &&
    isSame(partOf(await earlierContent(ctx, page, { upTo: saving })), partOf(page.content));
  const number = isUntouched ? page.number : saving;
  const saved = await savePage(ctx, viewer, { ...page, number, draft: true }, content, once);
  if (!saved.ok) return saved;
  return ok(placeOf(page).editor + (part ? `?section=${encodeURIComponent(part)}` : ''));
}

/** As stored: the order of keys and those that are undefined do not count. */
function isSame(a: unknown, b: unknown): boolean {
  return isDeepStrictEqual(JSON.parse(JSON.stringify([a])), JSON.parse(JSON.stringify([b])));
}
