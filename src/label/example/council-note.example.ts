import { exampleId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import { storeNote } from '../candidature/council-note/actions.ts';
import type { NoteContent } from '../candidature/council-note/rules.ts';

export const rehearsalNoteId = exampleId('council-note');

/** It asks the council for the commitments that the rehearsal's dossier gives under its name. */
export async function addRehearsalNote(tx: Tx, note: Omit<NoteContent, 'pledges'>): Promise<void> {
  const id = exampleId('candidature/digital-grenoble-repetition');
  await storeNote(tx, id, { ...note, id: rehearsalNoteId, requests: [], owners: [] });
}
