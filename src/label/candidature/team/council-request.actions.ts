import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { listOrganisations } from '#people/public.ts';
import { labelPermissions, ownCandidature, signature } from '../../core/permissions.ts';
import type { CouncilRequestTables } from '../../model/tables.ts';
/** Lets a council see the title of a draft, to put it on an agenda. */
export async function requestCouncil(
  ctx: Ctx,
  viewer: Viewer,
  slug: string,
  form: Form,
): Promise<Result<string, Objection<FieldRefusal>>> {
  const own = await ownCandidature(ctx, viewer, slug);
  const councils = (await listOrganisations(ctx)).filter((one) => one.kind === 'council');
  const read = new FormReader(form);
  const council = read.result(
    read.choice(
      'council',
      councils.map((one) => one.id),
    ),
  );
  return runAction<string, Objection<FieldRefusal>>(ctx, {
    allowed: those(labelPermissions, 'candidature.lend'),
    once: null,
    events: { event: 'draft.offered', subject: `label/draft/${own.id}` },
    work: async (tx) => {
      if (!council.ok) return council;
      await tx
        .withTables<CouncilRequestTables>()
        .insertInto('label.council_request')
        .values({ candidature_id: own.id, organisation_id: council.value, ...signature(viewer, ctx.now()) })
        .execute();
      return ok(slug);
    },
    constraints: { council_request_once: { field: null, code: 'ALREADY_DONE' } },
  });
}
