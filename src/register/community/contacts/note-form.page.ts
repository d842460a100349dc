// The form of a note, on its own page and in an organisation's panel.
import type { Result } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import type { Shown } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { ShownActor } from '#register/actors/actors/values.queries.ts';
import { deleteRows, type Refusal, type SavedRecord, saveNote } from './actions.ts';
import { readTeam } from './follow-up.queries.ts';
import type { Colleague } from './follow-up.rules.ts';
import { contactWords } from './messages.ts';
import { type Contact, contactName, type Note, readContacts, readNotes } from './queries.ts';

export const noteLengthMax = 10_000;

export interface NoteOnActor {
  readonly actor: Pick<ShownActor, 'id' | 'slug' | 'name'>;
  /** Null in the form that adds one. */
  readonly note: Note | null;
  /** Those that it may be about. */
  readonly contacts: readonly Contact[];
  readonly team: readonly Colleague[];
}

/** The organisation's contacts and, after a separation, the note's own, who may be on the other profile. */
export async function contactsOffered(
  { ctx }: Visit,
  contacts: readonly Contact[],
  note: Note | null,
): Promise<readonly Contact[]> {
  if (!note?.contactId || contacts.some((one) => one.id === note.contactId)) return contacts;
  return [...contacts, ...(await readContacts(ctx, 'all')).filter((one) => one.id === note.contactId)];
}

export async function readNoteOn(
  visit: Visit,
  actor: NoteOnActor['actor'],
  id: string | null,
): Promise<NoteOnActor> {
  const note =
    id === null ? null : found((await readNotes(visit.ctx, [actor.id])).find((one) => one.id === id));
  return {
    actor,
    note,
    contacts: await contactsOffered(visit, await readContacts(visit.ctx, [actor.id]), note),
    team: await readTeam(visit.ctx),
  };
}

/** Gives a person's id, or null for the whole team. */
export function ownerField(team: readonly Colleague[]): FormField<string | null> {
  const names = Object.fromEntries(team.map(({ id, name }) => [id, name]));
  return ask.choice(contactWords.owner, names, { prompt: contactWords.wholeTeam }).ifBlank(null);
}

interface NoteValues {
  readonly body: string;
  readonly dueOn: string | null;
  readonly owner: string | null;
  readonly isDone: boolean;
  readonly notedOn: string;
  readonly contact: string | null;
}

interface NoteAnswers {
  /** Null when the note is to be deleted. */
  readonly note: NoteValues | null;
}

export function noteFields(_: Visit, { note, contacts, team }: NoteOnActor): FormField<NoteAnswers> {
  const names = Object.fromEntries(contacts.map((one) => [one.id, contactName(one)]));
  const fields = ask.group<NoteValues>({
    body: ask.long(contactWords.body, { max: noteLengthMax }),
    dueOn: ask.day(contactWords.dueOn).optional(),
    owner: ownerField(team),
    isDone: ask.tick(contactWords.isDone).named('done').askedIf(Boolean(note?.dueOn)),
    ...ask.section(
      contactWords.noteOptions,
      {
        notedOn: ask.day(contactWords.date),
        contact: ask
          .choice(contactWords.about, names, { hint: contactWords.aboutHint, prompt: '—' })
          .optional(),
      },
      { kind: 'group', folded: 'always' },
    ),
  });
  // The note's own page and the panel have different buttons.
  return ask.group({
    note: fields.onlyIf((answer) => !note || (answer('act') !== 'delete' && answer('delete') !== 'yes')),
  });
}

export function shownNote(
  { ctx, viewer }: Visit,
  { note, team }: NoteOnActor,
): { readonly saved: Shown<NoteAnswers> } | { readonly values: Shown<NoteAnswers> } {
  const blank = { body: '', dueOn: null, owner: viewer.personId, isDone: false, contact: null };
  if (!note) return { values: { note: { ...blank, notedOn: civilDay(ctx.now()) } } };
  const { body, dueOn, ownerId, doneOn, notedOn, contactId } = note;
  const owner = dueOn ? (team.find((one) => one.id === ownerId)?.id ?? null) : viewer.personId;
  return { saved: { note: { body, dueOn, owner, isDone: doneOn !== null, notedOn, contact: contactId } } };
}

/** Saves the note, or deletes it and answers the deletion's id. */
export function submitNote(
  { ctx, viewer }: Visit,
  { actor, note }: NoteOnActor,
  { values, once }: Submitted<NoteAnswers>,
): Promise<Result<string | SavedRecord, Refusal>> {
  if (!values.note) return deleteRows(ctx, 'note', [found(note).id], once);
  const { body, notedOn, contact, dueOn, owner: ownerId, isDone } = values.note;
  const doneOn = isDone ? (note?.doneOn ?? civilDay(ctx.now())) : null;
  const followUp = dueOn ? { dueOn, ownerId, doneOn } : { dueOn: null, ownerId: null, doneOn: null };
  const mandateId = found(viewer.acting).id;
  const written = { id: note?.id ?? null, actorId: actor.id, body, notedOn, contactId: contact, mandateId };
  return saveNote(ctx, { ...written, followUp }, once);
}
