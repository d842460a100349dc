import { type Repeated, runAction } from '#journal/action.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { storeAskedLabel } from '../../candidature/candidatures/asked-label.actions.ts';
import { externalCall } from '../../candidature/candidatures/external.queries.ts';
import { holdCandidature } from '../../candidature/candidatures/locks.queries.ts';
import { type Candidature, findCandidature } from '../../candidature/candidatures/queries.ts';
import { labelPermissions } from '../../core/permissions.ts';
import type { ExternalCallTables, LabelTables } from '../../model/tables.ts';
import { addPrivateEdition } from './call.actions.ts';
import { removedItems } from './items.queries.ts';
import { callItems } from './items.rules.ts';
import type { OfficeCall } from './office-call.rules.ts';
import { withOwnKeys } from './office-keys.rules.ts';

/** Moves the caller's own dossier to a newer version of the office's call. Answers follow, except those of the items in `declined`. */
export function followNewerCall(
  ctx: Ctx,
  { id, slug, organisationId }: Candidature,
  newer: OfficeCall,
  declined: readonly string[],
): Promise<Result<null, Repeated>> {
  return runAction<null, Repeated>(ctx, {
    allowed: hidden(labelPermissions, 'candidature.manage'),
    once: null,
    events: { event: 'external_call.edited', subject: `label/draft/${id}` },
    work: async (tx) => {
      await holdCandidature(tx, id);
      const held: Ctx = { ...ctx, db: readOnly(tx) };
      if ((await externalCall(held, id)).call_id === newer.id)
        return refuse({ field: null, code: 'ALREADY_DONE' });
      const candidature = present(await findCandidature(held, slug), 'a held candidature exists');
      const { call } = candidature;
      const own = [...callItems(call.content), ...(await removedItems(held, candidature))];
      const content = withOwnKeys(newer, own, declined);
      const edition = { slug: call.slug, version: call.version + 1, organisationId, content };
      const editionId = await addPrivateEdition(tx, ctx.now(), edition, {
        callName: newer.name,
        closes: newer.closes,
      });
      const db = tx.withTables<LabelTables & ExternalCallTables>();
      await db.updateTable('label.candidature').set({ edition_id: editionId }).where('id', '=', id).execute();
      await db
        .updateTable('label.external_call')
        .set({ office_url: newer.office.url, call_version: newer.version, call_id: newer.id })
        .where('candidature_id', '=', id)
        .execute();
      return ok(null);
    },
  });
}

/** Sets the label that the caller's own dossier asks for. Its submitted versions keep theirs. */
export function askForLabel(ctx: Ctx, { id }: Candidature, key: string): Promise<Result<null, Repeated>> {
  return runAction<null, Repeated>(ctx, {
    allowed: hidden(labelPermissions, 'candidature.manage'),
    once: null,
    events: { event: 'external_call.edited', subject: `label/draft/${id}` },
    work: async (tx) => {
      await storeAskedLabel(tx, id, key);
      return ok(null);
    },
  });
}
