import { type Piece, piecesOf } from '#evidence/public.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { titleSaid } from '../core/wording.rules.ts';
import { decisionOf, momentsOf } from '../minutes/build.rules.ts';
import { findMinutes, type MinutesFound } from '../minutes/queries.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import { type Deadline, deadlineOf } from './deadlines.rules.ts';
import { type ActPublicity, extractSlot, extractSubject } from './publicity.rules.ts';

const nothing: ActPublicity = {
  sentOn: null,
  receivedOn: null,
  receipt: null,
  publishedAt: null,
  author: null,
  transmissions: 0,
  notedAt: null,
};

/** What was recorded of each of these deliberations: publication, transmission, reception. */
export async function readPublicity(
  given: ReadDb,
  deliberationIds: readonly string[],
): Promise<(deliberationId: string) => ActPublicity> {
  if (deliberationIds.length === 0) return () => nothing;
  const db = given.withTables<RecordTables>();
  const sent = await db
    .selectFrom('council.act_transmission')
    .selectAll()
    .where('deliberation_id', 'in', deliberationIds)
    .orderBy('rank')
    .execute();
  const published = await db
    .selectFrom('council.act_publication')
    .selectAll()
    .where('deliberation_id', 'in', deliberationIds)
    .execute();
  return (id) => {
    const last = sent.findLast((row) => row.deliberation_id === id);
    const online = published.find((row) => row.deliberation_id === id);
    const noted = [last?.recorded_at, online?.published_at].flatMap((at) => at?.getTime() ?? []);
    return {
      sentOn: last?.sent_on ?? null,
      receivedOn: last?.received_on ?? null,
      receipt: last?.receipt ?? null,
      transmissions: last?.rank ?? 0,
      publishedAt: online?.published_at ?? null,
      author: online ? { name: online.author, capacity: online.capacity } : null,
      notedAt: noted.length === 0 ? null : new Date(Math.max(...noted)),
    };
  };
}

/** The last recorded sending of the list and of the minutes to the municipal councillors of the member communes. */
export async function readSendings(
  given: ReadDb,
  sittingId: string,
): Promise<{
  readonly examined_list: string | null;
  readonly minutes: string | null;
  readonly rank: number;
}> {
  const rows = await given
    .withTables<RecordTables>()
    .selectFrom('council.communes_sending')
    .select(['what', 'rank', 'sent_on'])
    .where('sitting_id', '=', sittingId)
    .orderBy('rank')
    .execute();
  const last = (what: 'examined_list' | 'minutes') =>
    rows.findLast((row) => row.what === what)?.sent_on ?? null;
  return { examined_list: last('examined_list'), minutes: last('minutes'), rank: rows.length };
}

/** The extract as it was published, in this language; null when it is not published, or was before files were kept. */
export async function readPublishedExtract(
  ctx: Pick<Ctx, 'db'>,
  deliberationId: string,
  lang: Lang,
  correction = 0,
): Promise<Piece | null> {
  const pieces = await piecesOf(ctx, extractSubject(deliberationId));
  return pieces.find((piece) => piece.slot === extractSlot(lang, correction)) ?? null;
}

/** What was recorded of the publication and transmission of one deliberation. */
export async function findPublicity(ctx: Pick<Ctx, 'db'>, deliberationId: string): Promise<ActPublicity> {
  return (await readPublicity(ctx.db, [deliberationId]))(deliberationId);
}

export interface ActDeadlines {
  readonly slug: string;
  readonly title: Said;
  /** Of its item on the agenda. */
  readonly rank: number;
  /** A rejected draft is published, and not sent to the préfecture. */
  readonly isRejected: boolean;
  readonly publicity: ActPublicity;
  readonly deadlines: readonly Deadline[];
}

/** What the law wants after one closed sitting: of the sitting, and of each of its deliberations. */
export interface SittingDeadlines {
  readonly slug: string;
  readonly title: Said;
  readonly closedAt: Date;
  readonly minutes: MinutesFound['state'];
  readonly sendings: { readonly examined_list: string | null; readonly minutes: string | null };
  readonly deadlines: readonly Deadline[];
  readonly acts: readonly ActDeadlines[];
}

/** The deadlines of every closed sitting of an organisation, the last closed first. */
export async function listDeadlines(
  ctx: Pick<Ctx, 'db' | 'now'>,
  organisationId: string,
): Promise<SittingDeadlines[]> {
  const rows = await ctx.db
    .withTables<RecordTables>()
    .selectFrom('council.sitting as s')
    .innerJoin('council.assembly as a', 'a.id', 's.assembly_id')
    .select('s.id')
    .where('a.organisation_id', '=', organisationId)
    .where('s.state', '=', 'closed')
    .execute();
  const all: SittingDeadlines[] = [];
  for (const row of rows) {
    const one = await sittingDeadlines(ctx, row);
    if (one) all.push(one);
  }
  return all.toSorted((a, b) => b.closedAt.getTime() - a.closedAt.getTime());
}

/** The deadlines of one sitting; null until it is closed, and for an association, which no law of these binds. */
export async function sittingDeadlines(
  ctx: Pick<Ctx, 'db' | 'now'>,
  sitting: { readonly id: string },
): Promise<SittingDeadlines | null> {
  const found = await findMinutes(ctx, sitting);
  const { closedAt } = momentsOf(found.record.sitting);
  if (closedAt === null || found.record.sitting.rules.legalityControl.value === 'none') return null;
  const sendings = await readSendings(ctx.db, sitting.id);
  const closedOn = civilDay(closedAt);
  const adoptedOn = found.life.adoption === null ? null : civilDay(found.life.adoption.by.openedAt);
  const publishedOn = found.publishedAt === null ? null : civilDay(found.publishedAt);
  const today = civilDay(ctx.now());
  return {
    slug: found.record.sitting.slug,
    title: found.record.sitting.title,
    closedAt,
    minutes: found.state,
    sendings,
    deadlines: [
      // The list is online from the close: its page asks for nobody's act.
      deadlineOf('examined_list', { from: closedOn, metOn: closedOn }, today),
      deadlineOf('list_to_communes', { from: closedOn, metOn: sendings.examined_list }, today),
      deadlineOf('minutes_online', { from: adoptedOn, metOn: publishedOn }, today),
      deadlineOf('minutes_to_communes', { from: adoptedOn, metOn: sendings.minutes }, today),
    ],
    acts: await actDeadlines(ctx, found.record.sitting, today),
  };
}

async function actDeadlines(
  ctx: Pick<Ctx, 'db'>,
  sitting: SittingNow,
  today: string,
): Promise<ActDeadlines[]> {
  const rows = await ctx.db
    .withTables<RecordTables>()
    .selectFrom('council.deliberation as d')
    .innerJoin('council.item as i', 'i.id', 'd.item_id')
    .select(['d.id', 'd.slug', 'd.item_id', 'i.rank', 'i.title_fr', 'i.title_en'])
    .where('d.sitting_id', '=', sitting.id)
    .orderBy('i.rank')
    .orderBy('d.slug')
    .execute();
  const publicityOf = await readPublicity(
    ctx.db,
    rows.map((row) => row.id),
  );
  return rows.map((row) => {
    const publicity = publicityOf(row.id);
    const { publishedAt, receivedOn } = publicity;
    const item = sitting.items.find((one) => one.id === row.item_id);
    const outcome = item && decisionOf(item)?.outcome;
    return {
      slug: row.slug,
      title: titleSaid(row.title_fr, row.title_en),
      rank: row.rank,
      isRejected: outcome === 'rejected' || outcome === 'not_adopted',
      publicity,
      deadlines: [
        deadlineOf('act_online', { from: publishedAt === null ? null : civilDay(publishedAt) }, today),
        deadlineOf('prefect_reference', { from: receivedOn }, today),
      ],
    };
  });
}
