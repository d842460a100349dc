import { sql } from 'kysely';
import { listAssemblies, type SentPapers } from '#council/public.ts';
import { commitmentsOf } from '#evidence/public.ts';
import { isId } from '#kit/base/ids.ts';
import { isOffered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { draftOf } from '../commitments/revision.rules.ts';
import { readSupporters } from '../letters/supporters/queries.ts';
import { linesOfPlan } from '../plan/origin.queries.ts';
import { ownerAnswer } from './owners.rules.ts';
import { withRequests } from './requests.rules.ts';
import {
  type CouncilNote,
  commitmentOf,
  type Pledge,
  type PledgeRow,
  type SentNote,
  type StoredNote,
} from './rules.ts';
import { namesIn, withoutWithheldNames } from './supporters.rules.ts';

type Reader = Pick<Ctx, 'db'>;

export async function dossierPledges(ctx: Reader, candidatureId: string): Promise<Pledge[]> {
  const commitments = await commitmentsOf(ctx, `label/candidature/${candidatureId}`);
  return commitments.map((one) => ({ ...draftOf(one), id: one.id, recorded: draftOf(one) }));
}

/** The same as they were first entered, withdrawn ones included. */
async function originalPledges(ctx: Reader, candidatureId: string): Promise<Pledge[]> {
  const { rows } = await sql<PledgeRow & { id: string; owner: string }>`
    select id, owner, wording_fr as wording, kind, amount_cents::text as "amountCents", due
    from evidence.commitment where subject = ${`label/candidature/${candidatureId}`} order by rank`.execute(
    ctx.db,
  );
  return rows.map((row) => ({ ...commitmentOf(row, row.owner), id: row.id, recorded: null }));
}

/** The ids of the commitments that were first entered in this note. */
export async function enteredInNote(ctx: Reader, noteId: string): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`
    select id from evidence.commitment where key like ${`note/${noteId}/%`}`.execute(ctx.db);
  return rows.map(({ id }) => id);
}

/** The funders that the plan calls the council, in the order of their lines. */
export async function councilFunders(
  ctx: Reader,
  candidatureId: string,
  pledges: readonly Pledge[],
): Promise<string[]> {
  const ids = new Set(
    (await linesOfPlan(ctx, candidatureId)).flatMap((one) => (one.isCouncils ? one.id : [])),
  );
  return pledges.flatMap(({ id, owner }) => (ids.has(id) ? owner : []));
}

/** A dossier's notes. Each one's `pledges` are its council's commitments as they stand today. */
export async function councilNotes(ctx: Reader, candidatureId: string): Promise<CouncilNote[]> {
  const { rows } = await sql<StoredNote>`
    select id, council, project, pledges as requests, coalesce(owners, '[]') as owners, written,
      council_id as "councilId", sent, sent_at as "sentAt", settled_at as "settledAt"
    from label.council_note where candidature_id = ${candidatureId} order by council`.execute(ctx.db);
  if (rows.length === 0) return [];
  const all = await dossierPledges(ctx, candidatureId);
  const hasRequests = rows.some(({ requests }) => requests.length > 0);
  const originals = hasRequests ? await originalPledges(ctx, candidatureId) : [];
  const councils = rows.map(({ council }) => council);
  const ofPlan = await councilFunders(ctx, candidatureId, all);
  return rows.map((note) => {
    const isOwn = ({ owner }: Pledge): boolean =>
      ['same', 'yes'].includes(ownerAnswer(note, owner, councils));
    const otherOwners = [...Map.groupBy(all, ({ owner }) => owner)].flatMap(([name, pledges]) => {
      const byName = ownerAnswer(note, name, councils);
      const answer = byName === 'unlikely' && ofPlan.includes(name) ? 'doubtful' : byName;
      return answer === 'same' ? [] : [{ name, answer, pledges }];
    });
    return {
      ...note,
      otherOwners,
      pledges: withRequests(note, all.filter(isOwn), originals.filter(isOwn)),
      written: note.written ?? { pledges: note.requests },
    };
  });
}

export async function findNote(
  ctx: Reader,
  candidatureId: string,
  id: string,
): Promise<CouncilNote | undefined> {
  return (await councilNotes(ctx, candidatureId)).find((note) => note.id === id);
}

export interface Council {
  readonly id: string;
  readonly name: string;
}

/** The councils that hold their meetings on this site. A jury's committee is not one. */
export async function hostedCouncils(ctx: Ctx): Promise<Council[]> {
  if (!isOffered(ctx, { path: '/conseil/seances' })) return [];
  return (await listAssemblies(ctx)).filter((one) => one.openTo === 'everybody');
}

/** All that a clerk reads of a dossier. */
export async function papersSentTo(ctx: Ctx, councilId: string): Promise<SentPapers[]> {
  const { rows } = await sql<{ sent: SentNote; id: string; sender: string; at: Date }>`
    select n.sent, c.id, c.carrier as sender, n.sent_at as at
    from label.council_note as n join label.candidature as c on c.id = n.candidature_id
    where n.council_id = ${councilId} and c.state not in ('abandoned', 'closed') order by n.sent_at`.execute(
    ctx.db,
  );
  const papers: SentPapers[] = [];
  for (const { sent, id, sender, at } of rows) {
    const note = withoutWithheldNames(sent.note, await readSupporters(ctx, id));
    papers.push({
      title: sent.title,
      note,
      text: sent.text,
      deck: sent.deck,
      subject: `label/candidature/${id}`,
      sender,
      at,
    });
  }
  return papers;
}

/** The supporters that an agenda item's note names, and that no longer agree to it. */
export async function withheldSupporters(ctx: Ctx, subject: string, note: string): Promise<string[]> {
  const id = subject.replace('label/candidature/', '');
  return isId(id) ? namesIn(note, await readSupporters(ctx, id)).withheld : [];
}
