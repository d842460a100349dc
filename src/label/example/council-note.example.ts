import type { ItemPapers } from '#council/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { findCandidature } from '../candidatures/queries.ts';
import { sendNote, storeNote } from '../council-note/actions.ts';
import { type NoteFacts, readNoteFacts } from '../council-note/facts.queries.ts';
import { councilNotes, hostedCouncils } from '../council-note/queries.ts';
import type { NoteContent, SentNote } from '../council-note/rules.ts';

const noteId = exampleId('council-note');
const slug = 'digital-grenoble-repetition';

/** It asks the council for the commitments that the rehearsal's dossier gives under its name. */
export async function addRehearsalNote(tx: Tx, note: Omit<NoteContent, 'pledges'>): Promise<void> {
  const id = exampleId(`candidature/${slug}`);
  await storeNote(tx, id, { ...note, id: noteId, requests: [], owners: [] });
}

/** Answers how to send it. Null for an example that an earlier release loaded, which has no note. */
export async function prepareRehearsalNote(
  ctx: Ctx,
  write: (note: NoteContent, facts: NoteFacts) => Promise<SentNote>,
): Promise<((joined: Ctx) => Promise<ItemPapers & { subject: string }>) | null> {
  const candidature = await findCandidature(ctx, slug);
  const note = candidature && (await councilNotes(ctx, candidature.id)).find(({ id }) => id === noteId);
  const [council] = await hostedCouncils(ctx);
  if (!candidature || !note || !council) return null;
  const papers = await write(note, await readNoteFacts(ctx, candidature));
  return async (joined) => {
    await sendNote(joined, candidature.id, {
      id: noteId,
      to: { councilId: council.id, papers },
      once: noteId,
    });
    return { ...papers, subject: `label/candidature/${candidature.id}` };
  };
}
