import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { those } from '#kit/http/route-line.ts';
import { peoplePermissions } from '../core/permissions.ts';
import { signInLinkKind } from '../links/kinds.rules.ts';
import { newLink } from '../links/rules.ts';
import { revokeLinksWhere, storeLinks } from '../links/writes.ts';
import { copiableMandates } from './copied-link.queries.ts';

export const copiedLinkDays = 3;

/** Replaces the account's earlier copied link. Answers the secret. */
export function createCopiedLink(
  ctx: Ctx,
  viewer: Viewer,
  personId: string,
): Promise<Result<string, 'NOT_COPIABLE' | Repeated>> {
  const at = ctx.now();
  return runAction<string, 'NOT_COPIABLE'>(ctx, {
    allowed: those(peoplePermissions, 'mandates.list'),
    once: null,
    events: { event: 'sign_in_link.created', subject: `people/person/${personId}` },
    work: async (tx) => {
      await sql`select from people.person where id = ${personId} for update`.execute(tx);
      const mandates = await copiableMandates({ db: tx, now: ctx.now }, viewer, personId);
      if (mandates.length === 0) return refuse('NOT_COPIABLE');
      await sql`update people.person set invited_mandates = ${mandates}::uuid[] where id = ${personId}`.execute(
        tx,
      );
      await revokeLinksWhere(tx, signInLinkKind, sql`copied and person_id = ${personId}`, at);
      const link = newLink(signInLinkKind, at, { days: copiedLinkDays });
      await storeLinks(tx, [
        { link, person_id: personId, return_path: '/mon-compte/cles-d-acces', copied: true, created_at: at },
      ]);
      return ok(link.secret);
    },
  });
}
