import { sql } from 'kysely';
import { commitmentsOf } from '#evidence/public.ts';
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
import { addressesOfRole } from '#people/public.ts';
import { addMessage } from '#people/writes.ts';
import { holdCandidature } from '../candidatures/locks.queries.ts';
import { reviseCommitment } from '../commitments/revision.actions.ts';
import { labelPermissions, supportPermissions } from '../core/permissions.ts';
import { mayAddCommitment } from '../model/support-window.rules.ts';
import { noteWords } from './messages.ts';
import {
  type CouncilNote,
  commitmentOf,
  type NoteContent,
  type Pledge,
  pledgeKey,
  type SentNote,
  uncountedPledges,
} from './rules.ts';

const team = those(labelPermissions, 'candidature.manage');

function noteEvent(event: string, candidatureId: string, note: string): JournalEvent {
  return { event, subject: `label/draft/${candidatureId}`, data: { note } };
}

/** Changed pledges are offered again after the vote. */
export async function storeNote(tx: Tx, candidatureId: string, id: string, note: NoteContent): Promise<void> {
  await sql`insert into label.council_note as stored (id, candidature_id, council, project, pledges)
    values (${id}, ${candidatureId}, ${note.council}, ${note.project}, ${JSON.stringify(note.pledges)}::text::jsonb)
    on conflict (id) do update set council = excluded.council, project = excluded.project, pledges = excluded.pledges,
      settled_at = case when stored.pledges = excluded.pledges then stored.settled_at end`.execute(tx);
}

/** Answers the note's id. */
export function saveNote(
  ctx: Ctx,
  candidatureId: string,
  stored: CouncilNote | null,
  { values, key }: Submitted<NoteContent>,
): Promise<Result<string, 'NOTE_EXISTS' | Repeated>> {
  const id = stored?.id ?? newId(ctx.now());
  return runAction<string, 'NOTE_EXISTS'>(ctx, {
    allowed: team,
    once: key,
    events: noteEvent('council_note.saved', candidatureId, id),
    work: async (tx) => {
      await storeNote(tx, candidatureId, id, values);
      return ok(id);
    },
    constraints: { council_note_once: 'NOTE_EXISTS' },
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

/** Makes the voted pledges commitments of the dossier. `voted` has their amounts, by `pledgeKey`. */
export function settlePledges(
  ctx: Ctx,
  viewer: Viewer,
  candidatureId: string,
  {
    note,
    voted,
    once,
  }: {
    readonly note: CouncilNote;
    readonly voted: ReadonlyMap<string, Pledge['amountCents']>;
    readonly once: string;
  },
): Promise<Result<null, 'FILE_CLOSED' | Repeated>> {
  const at = ctx.now();
  return runAction<null, 'FILE_CLOSED'>(ctx, {
    allowed: those(supportPermissions, 'commitment.manage'),
    once,
    events: noteEvent('council_pledges.added', candidatureId, note.id),
    work: async (tx) => {
      if (!mayAddCommitment(await holdCandidature(tx, candidatureId))) return refuse('FILE_CLOSED');
      const commitments = await commitmentsOf({ db: readOnly(tx) }, `label/candidature/${candidatureId}`);
      for (const { pledge, replaces } of uncountedPledges(note, commitments)) {
        const amount = voted.get(pledgeKey(pledge));
        if (amount === undefined) continue;
        const amountCents = pledge.kind === 'result' ? null : amount;
        const draft = commitmentOf({ ...pledge, amountCents }, replaces?.owner ?? note.council);
        await reviseCommitment(tx, {
          candidatureId,
          id: replaces?.id ?? newId(at),
          draft: { ...draft, wording: replaces?.wording ?? draft.wording },
          reason: noteWords.votedReason.fr,
          at,
          addedBy: `person/${viewer.personId}`,
        });
      }
      await sql`update label.council_note set settled_at = ${at} where id = ${note.id}`.execute(tx);
      return ok(null);
    },
  });
}
