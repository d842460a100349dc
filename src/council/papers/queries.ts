import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { sittingIsOver } from '../model/sitting-state.rules.ts';
import { agendasOf, type OnAgenda } from '../sittings/subjects.queries.ts';
import type { SentPapers } from './rules.ts';

type Reader = Pick<Ctx, 'db'>;

export interface WaitingPapers extends SentPapers {
  /** An item of a sitting being prepared that has this subject, and other texts. */
  readonly item: OnAgenda | null;
}

/** Those that the clerk has not taken, and that no convened sitting deals with. */
export async function waitingPapers(
  ctx: Reader,
  organisationId: string,
  sent: readonly SentPapers[],
): Promise<WaitingPapers[]> {
  const waiting: WaitingPapers[] = [];
  for (const papers of sent) {
    const item = (await agendasOf(ctx, [papers.subject])).find(
      ({ sitting }) =>
        sitting.organisationId === organisationId &&
        sitting.state !== 'cancelled' &&
        (!sittingIsOver(sitting.state) || (sitting.plannedAt ?? sitting.draftedAt) >= papers.at),
    );
    if (!item || (item.sitting.state === 'drafted' && !(await hasTaken(ctx, item.itemId, papers))))
      waiting.push({ ...papers, item: item ?? null });
  }
  return waiting;
}

async function hasTaken(ctx: Reader, itemId: string, { note, at }: SentPapers): Promise<boolean> {
  const { rows } = await sql`select from council.item_note
    where item_id = ${itemId} and text = ${note} and at >= ${at}`.execute(ctx.db);
  return rows.length > 0;
}

/** Where the clerk takes these papers: their item's sitting, or the next one being prepared. */
export async function takingPath(
  ctx: Reader,
  organisationId: string,
  { item }: WaitingPapers,
): Promise<string | null> {
  const { rows } = await sql<{ slug: string }>`
    select s.slug from council.sitting as s join council.assembly as a on a.id = s.assembly_id
    where a.organisation_id = ${organisationId} and s.state = 'drafted' order by s.planned_at limit 1`.execute(
    ctx.db,
  );
  const slug = item?.sitting.slug ?? rows[0]?.slug;
  return slug ? `/conseil/seances/${slug}/preparation` : null;
}
