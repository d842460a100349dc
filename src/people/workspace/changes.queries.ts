import { recentEntries } from '#journal/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ChangeKind, Link } from '#kit/http/workspace.ts';
import { teamOf } from '../mandates/holders.queries.ts';

export interface Change extends Link {
  readonly seq: bigint;
  readonly at: Date;
  /** Null once the name is erased. */
  readonly author: string | null;
  readonly subjectName: string | Said | null;
}

export const changesShown = 4;

/** The latest changes of these kinds by the people of one organisation. */
export async function teamChanges(
  ctx: Ctx,
  organisationId: string,
  kinds: readonly ChangeKind[],
): Promise<Change[]> {
  const names = new Map((await teamOf(ctx, organisationId)).map((one) => [one.mandateId, one.name]));
  const events = kinds.map((one) => one.event);
  const changes: Change[] = [];
  for (const entry of await recentEntries(ctx, events, [...names.keys()], changesShown)) {
    const kind = kinds.find((one) => one.event === entry.event);
    if (!kind) continue;
    const subject = await kind.find?.(ctx, entry.subject);
    changes.push({
      seq: entry.seq,
      at: entry.at,
      author: names.get(entry.mandateId) ?? null,
      label: kind.label,
      path: subject?.path ?? kind.path,
      subjectName: subject?.name ?? null,
    });
  }
  return changes;
}
