import type { JournalEvent } from '#journal/record.ts';
import type { Tx } from '#kit/db/database.ts';
import type { CorrectionTables } from '../model/correction.tables.ts';
import type { Correction, CorrectionBody, CorrectionLine } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { readCorrections } from '../sittings/corrections.queries.ts';
import { readNominations } from '../sittings/votes.queries.ts';
import { deliberationFormWords } from './messages.ts';

export interface NewCorrection extends Omit<Correction, 'number'> {
  /** As @CTES writes it. */
  readonly formerNumber?: string | null;
}

/** Appends a correction to its sitting, which the caller has locked, and a version to each deliberation that it changes. */
export async function storeCorrection(tx: Tx, correction: NewCorrection): Promise<JournalEvent[]> {
  const { sittingId, kind, reason, at, formerNumber = null, ...body } = correction;
  const db = tx.withTables<CorrectionTables>();
  const number = (await readCorrections(tx, sittingId)).length + 1;
  const all = await db
    .selectFrom('council.deliberation as d')
    .innerJoin('council.item as i', 'i.id', 'd.item_id')
    .leftJoin('council.act_publication as p', 'p.deliberation_id', 'd.id')
    .select(['d.id', 'd.slug', 'p.published_at', 'd.vote_id', 'i.id as itemId', 'i.rank'])
    .where('d.sitting_id', '=', sittingId)
    .orderBy('i.rank')
    .execute();
  const acts = all.filter((one) => body.ranks.includes(one.rank));
  const published = acts.filter((one) => one.published_at !== null).map((one) => one.slug);
  await db
    .insertInto('council.correction')
    .values({
      sitting_id: sittingId,
      number,
      kind,
      reason,
      body: JSON.stringify({ ...body, published }),
      former_number: formerNumber,
      at,
    })
    .execute();
  const events: JournalEvent[] = [];
  const data = { correction: number, kind };
  const nominations = await readNominations(
    tx.withTables<CouncilTables>(),
    acts.map((act) => act.itemId),
  );
  for (const act of acts) {
    const last = await db
      .selectFrom('council.deliberation_version')
      .selectAll()
      .where('deliberation_id', '=', act.id)
      .orderBy('version', 'desc')
      .executeTakeFirstOrThrow();
    const posts = nominations.get(act.itemId)?.posts ?? 1;
    const changed = changedColumns(body, { ...act, posts }, last.outcome !== 'appointed');
    const sources = JSON.stringify(last.sources);
    if (Object.keys(changed).length > 0)
      await db
        .insertInto('council.deliberation_version')
        .values({ ...last, ...changed, version: last.version + 1, at, reason, sources })
        .execute();
    events.push({ event: 'deliberation.corrected', subject: `council/deliberation/${act.id}`, data });
  }
  return [{ event: 'sitting.corrected', subject: `council/sitting/${sittingId}`, data }, ...events];
}

function changedColumns(
  { votes, headcounts, heading }: CorrectionBody,
  act: { readonly vote_id: string | null; readonly itemId: string; readonly posts: number },
  hasSides: boolean,
): Partial<Omit<CorrectionTables['council.deliberation_version'], 'sources'>> {
  const result = votes?.find((one) => one.id === act.vote_id)?.proclamation;
  const room = result ?? headcounts?.find((one) => one.itemId === act.itemId);
  const own = heading?.itemId === act.itemId ? heading : undefined;
  // With several posts, the wording names those elected and holds no count.
  const wording = (act.posts === 1 ? result?.prose : undefined) ?? own?.wording;
  const counted = result?.counted;
  return {
    ...(own && { title_fr: own.title.fr, title_en: own.title.en, object: own.object }),
    ...(wording && { wording_fr: wording.fr, wording_en: wording.en }),
    ...(room && { present: room.present, represented: room.represented }),
    ...(counted && {
      blank_votes: counted.blank,
      null_votes: counted.null,
      not_taking_part: counted.notTakingPart,
    }),
    ...(counted &&
      hasSides && { votes_for: counted.for, votes_against: counted.against, abstentions: counted.abstain }),
  };
}

export function numberLine(rank: number, before: string, after: string): CorrectionLine {
  return { rank, label: deliberationFormWords.number, before, after, isNumber: true };
}
