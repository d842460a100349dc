import { runAction } from '#journal/action.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { canonicalJson, type Json } from '#kit/formats/canonical-json.ts';
import { hidden } from '#kit/http/route-line.ts';
import { labelPermissions, ownCandidature } from '../../../core/permissions.ts';
import type { GovernanceContent } from '../../../model/governance.rules.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import type { CandidatureTables } from '../../../model/tables.ts';
import { findCandidature } from '../../candidatures/queries.ts';
import { lockDraft } from '../draft.actions.ts';
import { findGovernance, type SavedGovernance } from './queries.ts';

export type SaveGovernanceRefusal =
  | { readonly code: 'DRAFT_CLOSED' }
  /** A colleague composed meanwhile: theirs is kept and shown, nothing of it was overwritten. */
  | { readonly code: 'STALE'; readonly theirs: SavedGovernance | null };

/** Keeps the steering body as another version, if nobody changed it since the one the writer saw (0: none). */
export async function saveGovernance(
  ctx: Ctx,
  viewer: Viewer,
  input: { readonly slug: string; readonly content: GovernanceContent; readonly version: number },
): Promise<Result<null, SaveGovernanceRefusal>> {
  const { id } = await ownCandidature(ctx, viewer, input.slug);
  const { state } = present(await findCandidature(ctx, input.slug), 'an owned candidature exists');
  const before = await findGovernance(ctx, id);
  if (before && textOf(before.content) === textOf(input.content)) return ok(null);
  if (!mayStillChange(state)) return refuse({ code: 'DRAFT_CLOSED' });
  if ((before?.version ?? 0) !== input.version) return refuse({ code: 'STALE', theirs: before });
  const version = input.version + 1;
  const event = { event: 'governance.composed', subject: `label/draft/${id}`, data: { version } };
  const saved = await runAction<null, 'STALE'>(ctx, {
    allowed: hidden(labelPermissions, 'candidature.edit'),
    once: null,
    events: event,
    work: async (tx) => {
      await lockDraft(tx, id);
      await storeGovernance(tx, viewer, ctx.now(), id, { version, content: input.content });
      return ok(null);
    },
    constraints: { governance_version: 'STALE' },
  });
  return saved.ok ? saved : refuse({ code: 'STALE', theirs: await findGovernance(ctx, id) });
}

export async function storeGovernance(
  tx: Tx,
  viewer: Viewer,
  at: Date,
  candidatureId: string,
  { version, content }: Pick<SavedGovernance, 'version' | 'content'>,
): Promise<void> {
  await tx
    .withTables<CandidatureTables>()
    .insertInto('label.governance')
    .values({
      candidature_id: candidatureId,
      version,
      content: JSON.stringify(content),
      edited_by: present(viewer.personId, 'a team member is a person'),
      edited_at: at,
    })
    .execute();
}

const textOf = (content: GovernanceContent): string => canonicalJson(content as unknown as Json);
