import type { Ctx } from '#kit/context/ctx.ts';
import { hasSecret, isClosedLink, linkState } from '#people/public.ts';
import type { CandidatureTables } from '../../model/tables.ts';
import { isNotDeleted } from '../candidatures/queries.ts';
import { readingLinkKind } from './link-kind.rules.ts';
import type { ReadingState } from './rules.ts';

/** A guest's link as the team sees it: never its secret. */
export interface ReadingLink {
  readonly id: string;
  readonly candidatureId: string;
  /** Null once erased. */
  readonly reader: string | null;
  readonly expiresAt: Date;
  readonly state: ReadingState;
}

/** Who was lent the draft of a candidature, newest first. */
export async function readingLinks(
  ctx: Pick<Ctx, 'db' | 'now'>,
  candidatureId: string,
): Promise<ReadingLink[]> {
  const rows = await links(ctx)
    .where('link.candidature_id', '=', candidatureId)
    .orderBy('link.at', 'desc')
    .orderBy('link.id', 'desc')
    .execute();
  return rows.map((row) => ({ ...row, state: readingState(row, ctx.now()) }));
}

/** The link of a secret, with the address of its candidature, if it still opens. */
export async function openReadingLink(
  ctx: Pick<Ctx, 'db' | 'now'>,
  secret: string,
): Promise<(ReadingLink & { readonly slug: string }) | null> {
  const row = await links(ctx)
    .innerJoin('label.candidature as candidature', 'candidature.id', 'link.candidature_id')
    .select('candidature.slug')
    .where(hasSecret(readingLinkKind, secret))
    .where(isNotDeleted)
    .executeTakeFirst();
  if (!row) return null;
  const state = readingState(row, ctx.now());
  return state === 'waiting' || state === 'opened' ? { ...row, state } : null;
}

function readingState(
  row: { expiresAt: Date; openedAt: Date | null; endedAt: Date | null; isClosed: boolean },
  now: Date,
): ReadingState {
  const state = linkState(row.expiresAt, now, row.isClosed || row.endedAt ? 'closed' : null);
  if (state !== 'open') return state;
  return row.openedAt === null ? 'waiting' : 'opened';
}

function links(ctx: Pick<Ctx, 'db'>) {
  return ctx.db
    .withTables<CandidatureTables & { 'label.candidature': { slug: string } }>()
    .selectFrom('label.reading_link as link')
    .leftJoin('label.reading_opening as opening', 'opening.link_id', 'link.id')
    .leftJoin('label.reading_end as end', 'end.link_id', 'link.id')
    .leftJoin('label.reading_recipient as recipient', 'recipient.link_id', 'link.id')
    .select(({ fn }) => fn.coalesce('recipient.reader', 'link.reader').as('reader'))
    .select(isClosedLink(readingLinkKind).as('isClosed'))
    .select(['link.id', 'link.candidature_id as candidatureId', 'link.expires_at as expiresAt'])
    .select(['opening.at as openedAt', 'end.at as endedAt']);
}
