import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Fault } from '#kit/http/form.ts';
import type { Gate } from '#kit/http/route.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { territoryOf } from '#register/actors/core/territory.queries.ts';
import { withColumnsOnly } from '#register/actors/model/own-filters.rules.ts';
import type { Picture } from '#register/actors/model/pictures.rules.ts';
import type { RegisterTables } from '#register/actors/model/tables.ts';
import { savedRequest, viewSlug } from './rules.ts';

export interface ViewDraft {
  readonly nameFr: string;
  readonly nameEn: string;
  readonly picture: Picture;
  readonly query: string;
  /** Key of this submission: sent twice, it keeps once. */
  readonly once: string;
}

export type ViewRefusal = Fault<'NO_LETTER' | 'NAME_TAKEN' | 'ALREADY_DONE'>;

/** Keeps a filter and a way of looking under a name and an address. Answers its slug. */
export async function saveView(
  ctx: Ctx,
  viewer: Viewer,
  draft: ViewDraft,
): Promise<Result<string, ViewRefusal>> {
  const author = found(viewer.personId);
  const slug = viewSlug(draft.nameFr);
  if (slug === '' || slug === 'nouvelle') return refuse({ field: 'nameFr', code: 'NO_LETTER' });
  const at = ctx.now();
  const id = newId(at);
  const { query } = savedRequest(draft.picture, new URLSearchParams(draft.query), civilDay(at));
  return runAction<string, ViewRefusal>(ctx, {
    allowed: those(registerPermissions, 'view.save'),
    once: draft.once,
    events: {
      event: 'view.saved',
      subject: `register/view/${id}`,
      // A column may become private, and the journal is public for ever.
      data: { slug, picture: draft.picture, query: withColumnsOnly(query, []) },
    },
    work: async (tx) => {
      await tx
        .withTables<RegisterTables>()
        .insertInto('register.saved_view')
        .values({
          id,
          slug,
          name_fr: draft.nameFr,
          name_en: draft.nameEn || draft.nameFr,
          picture: draft.picture,
          query,
          saved_at: at,
          author_id: author,
          territory_id: territoryOf(ctx),
        })
        .execute();
      return ok(slug);
    },
    constraints: { saved_view_slug: { field: 'nameFr', code: 'NAME_TAKEN' } },
  });
}

/** Withdraws a saved view: its address goes on answering, to say so. */
export async function withdrawView(
  ctx: Ctx,
  viewId: string,
  allowed: Gate = those(registerPermissions, 'view.save'),
): Promise<Result<null, 'ALREADY_DONE'>> {
  const at = ctx.now();
  return runAction<null, 'ALREADY_DONE'>(ctx, {
    allowed,
    once: null,
    events: { event: 'view.withdrawn', subject: `register/view/${viewId}` },
    work: async (tx) => {
      await tx
        .withTables<RegisterTables>()
        .insertInto('register.saved_view_withdrawal')
        .values({ view_id: viewId, at })
        .execute();
      return ok(null);
    },
    constraints: { saved_view_withdrawn_once: 'ALREADY_DONE' },
  });
}
