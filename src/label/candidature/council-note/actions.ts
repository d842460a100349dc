import { type RawBuilder, sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { linkIn, translatedMail } from '#kit/base/mail-text.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { addressesOfRole } from '#people/public.ts';
import { addMessage } from '#people/writes.ts';
import { isSameOrganisation } from '#register/public.ts';
import { labelPermissions, supportPermissions } from '../../core/permissions.ts';
import { mayAddCommitment } from '../../model/support-window.rules.ts';
import { holdCandidature } from '../candidatures/locks.queries.ts';
import { confirmResolution } from '../commitments/resolution.actions.ts';
import { reviseCommitment } from '../commitments/revision.actions.ts';
import { noteWords } from './messages.ts';
import { ownerAnswer } from './owners.rules.ts';
import { dossierPledges, enteredInNote, findNote } from './queries.ts';
import {
  type CouncilNote,
  type Pledge,
  rowOf,
  type SentNote,
  type Snapshot,
  type StoredNote,
  termsOf,
} from './rules.ts';
import { type NoteAnswers, planRequests, planRevisions, type SavingRefusal } from './saving.rules.ts';

const team = those(labelPermissions, 'candidature.manage');

function noteEvent(event: string, candidatureId: string, note: string): JournalEvent {
  return { event, subject: `label/draft/${candidatureId}`, data: { note } };
}

function json(value: unknown): RawBuilder<unknown> {
  return sql`${JSON.stringify(value)}::text::jsonb`;
}

/** Also keeps what the note now says, to compare it later. Changed pledges are offered again after the vote. */
export async function storeNote(
  tx: Tx,
  candidatureId: string,
  {
    id,
    council,
    project,
    requests,
    owners,
  }: Pick<StoredNote, 'id' | 'council' | 'project' | 'requests' | 'owners'>,
  figures: Omit<Snapshot, 'pledges'> = {},
): Promise<void> {
  const reader = { db: readOnly(tx) };
  const before = await findNote(reader, candidatureId, id);
  await sql`insert into label.council_note (id, candidature_id, council, project, pledges, owners)
    values (${id}, ${candidatureId}, ${council}, ${project}, ${json(requests)}, ${json(owners)})
    on conflict (id) do update set council = excluded.council, project = excluded.project,
      pledges = excluded.pledges, owners = excluded.owners`.execute(tx);
  const pledges = found(await findNote(reader, candidatureId, id)).pledges.map(rowOf);
  const earlier = new Set(before?.written.pledges.map(termsOf));
  const settledAt = before && pledges.every((one) => earlier.has(termsOf(one))) ? before.settledAt : null;
  await sql`update label.council_note set written = ${json({ ...figures, pledges })}, settled_at = ${settledAt}
    where id = ${id}`.execute(tx);
}

interface NoteTarget {
  readonly candidatureId: string;
  readonly noteId: string;
}

function recordPledge(
  tx: Tx,
  { candidatureId, noteId }: NoteTarget,
  { id, recorded: _, ...draft }: Pledge,
  by: { readonly reason: string; readonly at: Date; readonly addedBy: string },
): Promise<void> {
  return reviseCommitment(tx, { ...by, candidatureId, id, key: `note/${noteId}/${id}`, draft });
}

/** When a note changes council, the team is asked again about the names under which it had pledges. */
function ownersAfter(stored: CouncilNote | undefined, council: string): StoredNote['owners'] {
  if (!stored) return [];
  if (isSameOrganisation(stored.council, council)) return stored.owners;
  return [...new Set(stored.pledges.map(({ owner }) => owner))].map((name) => ({ name, answer: 'doubtful' }));
}

interface Saving {
  readonly candidatureId: string;
  /** Null for a new note. */
  readonly noteId: string | null;
  readonly figures: Omit<Snapshot, 'pledges'>;
}

/** Answers the note's id. */
export function saveNote(
  ctx: Ctx,
  viewer: Viewer,
  { candidatureId, noteId, figures }: Saving,
  { values, key }: Submitted<NoteAnswers>,
): Promise<Result<string, 'NOTE_EXISTS' | SavingRefusal | Repeated>> {
  const at = ctx.now();
  const id = noteId ?? newId(at);
  const { council, project } = values;
  const by = { reason: noteWords.editedReason.fr, at, addedBy: `person/${viewer.personId}` };
  return runAction<string, 'NOTE_EXISTS' | SavingRefusal>(ctx, {
    allowed: team,
    once: key,
    events: noteEvent('council_note.saved', candidatureId, id),
    work: async (tx) => {
      const reader = { db: readOnly(tx) };
      const record = (pledge: Pledge): Promise<void> =>
        recordPledge(tx, { candidatureId, noteId: id }, pledge, by);
      const records = mayAddCommitment(await holdCandidature(tx, candidatureId));
      const stored = await findNote(reader, candidatureId, id);
      const owners = ownersAfter(stored, council);
      const own = (await dossierPledges(reader, candidatureId)).filter(({ owner }) =>
        ['same', 'yes'].includes(ownerAnswer({ council, owners }, owner, [])),
      );
      const known = { shown: stored?.pledges ?? [], own, newId: () => newId(at) };
      const plan = records ? planRevisions(values, known) : ok(planRequests(values, known));
      if (!plan.ok) return plan;
      for (const pledge of plan.value.revised) await record(pledge);
      if (records && stored && stored.council !== council)
        for (const pledge of await namedByNote(reader, candidatureId, stored))
          await record({ ...pledge, owner: council });
      const requests = plan.value.requests.map(rowOf);
      await storeNote(tx, candidatureId, { id, council, project, requests, owners }, figures);
      return ok(id);
    },
    constraints: { council_note_once: 'NOTE_EXISTS' },
  });
}

/** The commitments that took their owner from this note. Until the vote is confirmed, they follow a correction of that name. */
async function namedByNote(
  reader: Pick<Ctx, 'db'>,
  candidatureId: string,
  note: CouncilNote,
): Promise<Pledge[]> {
  if (note.settledAt !== null) return [];
  const entered = await enteredInNote(reader, note.id);
  const pledges = await dossierPledges(reader, candidatureId);
  return pledges.filter(({ id, owner }) => entered.includes(id) && owner === note.council);
}

/** Says which other names are the council's. */
export function answerOwners(
  ctx: Ctx,
  { candidatureId, noteId }: NoteTarget,
  owners: StoredNote['owners'],
  once: string,
): Promise<Result<null, Repeated>> {
  return runAction<null, never>(ctx, {
    allowed: team,
    once,
    events: noteEvent('council_note.saved', candidatureId, noteId),
    work: async (tx) => {
      await holdCandidature(tx, candidatureId);
      const note = found(await findNote({ db: readOnly(tx) }, candidatureId, noteId));
      await storeNote(tx, candidatureId, { ...note, owners }, note.written);
      return ok(null);
    },
  });
}

/** What a clerk has taken stays on the agenda, and commitments stay in the dossier. */
export function deleteNote(ctx: Ctx, candidatureId: string, id: string): Promise<Result<null, never>> {
  return runAction<null, never>(ctx, {
    allowed: team,
    once: null,
    events: noteEvent('council_note.deleted', candidatureId, id),
    work: async (tx) => {
      await sql`delete from label.council_note where id = ${id}`.execute(tx);
      return ok(null);
    },
  });
}

interface Sending {
  readonly id: string;
  readonly once: string;
  /** Given to mail the clerks. */
  readonly publicUrl?: string;
  /** Null cancels the sending. */
  readonly to: { readonly councilId: string; readonly papers: SentNote } | null;
}

async function tellClerks(
  { now }: Ctx,
  tx: Tx,
  { councilId, papers }: NonNullable<Sending['to']>,
  publicUrl: string,
): Promise<void> {
  const mail = translatedMail((lang) => ({
    subject: noteWords.toTake[lang](papers.title[lang]),
    body: noteWords.mailBody[lang](linkIn(lang, `${publicUrl}/mon-espace`)),
  }));
  for (const recipient of await addressesOfRole({ db: readOnly(tx), now }, 'council_secretariat', councilId))
    await addMessage(tx, { recipient, ...mail }, now());
}

export function sendNote(
  ctx: Ctx,
  candidatureId: string,
  { id, to, once, publicUrl }: Sending,
): Promise<Result<null, 'COUNCIL_HAS_NOTE' | Repeated>> {
  return runAction<null, 'COUNCIL_HAS_NOTE'>(ctx, {
    allowed: those(labelPermissions, 'candidature.lend'),
    once,
    events: noteEvent(to ? 'council_note.sent' : 'council_note.withdrawn', candidatureId, id),
    work: async (tx) => {
      await sql`update label.council_note set council_id = ${to?.councilId ?? null},
        sent = ${to && JSON.stringify(to.papers)}::text::jsonb, sent_at = ${to && ctx.now()} where id = ${id}`.execute(
        tx,
      );
      if (to && publicUrl) await tellClerks(ctx, tx, to, publicUrl);
      return ok(null);
    },
    constraints: { council_note_sent_once: 'COUNCIL_HAS_NOTE' },
  });
}

interface Settling {
  readonly resolutionId: string | null;
  /** The amounts that were voted, by pledge id. */
  readonly voted: ReadonlyMap<string, Pledge['amountCents']>;
  readonly notVoted: readonly string[];
  readonly once: string;
}

/** Gives the voted pledges their resolution and their amount. */
export function settlePledges(
  ctx: Ctx,
  viewer: Viewer,
  target: NoteTarget,
  { resolutionId, voted, notVoted, once }: Settling,
): Promise<Result<null, 'FILE_CLOSED' | Repeated>> {
  const { candidatureId, noteId } = target;
  const by = { reason: noteWords.votedReason.fr, at: ctx.now(), addedBy: `person/${viewer.personId}` };
  return runAction<null, 'FILE_CLOSED'>(ctx, {
    allowed: those(supportPermissions, 'commitment.manage'),
    once,
    events: noteEvent('council_pledges.added', candidatureId, noteId),
    work: async (tx) => {
      if (!mayAddCommitment(await holdCandidature(tx, candidatureId))) return refuse('FILE_CLOSED');
      for (const pledge of found(await findNote({ db: readOnly(tx) }, candidatureId, noteId)).pledges) {
        if (notVoted.includes(pledge.id)) await confirmResolution(tx, pledge.id, null);
        const amount = voted.get(pledge.id);
        if (amount === undefined) continue;
        const amountCents = rowOf(pledge).kind === 'result' ? null : amount;
        await recordPledge(tx, target, { ...pledge, amountCents }, by);
        await confirmResolution(tx, pledge.id, resolutionId);
      }
      await sql`update label.council_note set settled_at = ${by.at} where id = ${noteId}`.execute(tx);
      return ok(null);
    },
  });
}
