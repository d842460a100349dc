import { inLang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import type { Result } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { type ActScreens, actScreens, type Sent } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { FormContent } from '#kit/forms/form-spec.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type ShownActor, shownActor } from '../actors/values.queries.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { registerPermissions } from '../core/permissions.ts';
import { withChange } from '../fields/change.rules.ts';
import { deleteRows, type SavedRecord, saveContact, saveNote } from './actions.ts';
import { contactFields } from './fields.rules.ts';
import { contactRefusals, contactWords } from './messages.ts';
import { type Contact, contactName, type Note, readContacts, readNotes } from './queries.ts';

export function isTeam({ ctx, viewer }: Visit): boolean {
  return may(viewer, registerPermissions, 'actor.edit', found(ctx.territory).id);
}

async function loadProfile(visit: Visit): Promise<{ actor: ShownActor; contacts: Contact[] }> {
  const actor = found(isTeam(visit) ? await shownActor(visit.ctx.db, visit.params['slug'] ?? '') : null);
  return { actor, contacts: await readContacts(visit.ctx, [actor.id]) };
}

/** Null on the page that adds one. */
function edited<Row extends { readonly id: string }>({ params }: Visit, rows: readonly Row[]): Row | null {
  return params['id'] === undefined ? null : found(rows.find((one) => one.id === params['id']));
}

/** /acteurs/:slug/contacts/nouveau and /acteurs/:slug/contacts/:id */
export const contactForm: ActScreens = fieldScreens({
  fields: ask.record(contactFields),
  load: async (visit) => {
    const { actor, contacts } = await loadProfile(visit);
    return { actor, contact: edited(visit, contacts), isFirst: contacts.length === 0 };
  },
  page: (visit, { actor, contact, isFirst }) => {
    const w = inLang(contactWords, visit.lang);
    return {
      kicker: actor.name,
      title: contact ? w.editContact : w.add,
      lead: w.private,
      crumbs: directoryCrumbs(visit.lang, actor),
      values: { main: isFirst },
      saved: contact,
      button: w.save,
      after: contact && (
        <p>
          <a href={visit.href(`/territoire/contacts/selection/suppression?ligne=${contact.id}`)}>
            {w.delete}
          </a>
        </p>
      ),
    };
  },
  act: ({ ctx }, { actor, contact }, { values: changes, once }) =>
    saveContact(ctx, { id: contact?.id ?? null, actorId: actor.id }, changes, once),
  refusals: contactRefusals,
  next: ({ changeId }, _, { actor }) => withChange(`/acteurs/${actor.slug}`, changeId),
});

export interface NoteOnActor {
  readonly actor: Pick<ShownActor, 'id' | 'slug' | 'name'>;
  /** Null in the form that adds one. */
  readonly note: Note | null;
  /** Those that it may be about. */
  readonly contacts: readonly Contact[];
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
  };
}

export function noteContent(
  { ctx, lang }: Visit,
  { contacts, note }: NoteOnActor,
): FormContent & { readonly questions: readonly Question[] } {
  const w = inLang(contactWords, lang);
  const choices = contacts.map((one) => ({ value: one.id, label: contactName(one) }));
  return {
    questions: [
      { kind: 'long', name: 'body', label: w.body, maxlength: 10_000 },
      { kind: 'day', name: 'notedOn', label: w.date },
      {
        kind: 'choice',
        name: 'contact',
        label: w.about,
        hint: w.aboutHint,
        choices,
        prompt: '—',
        optional: true,
      },
    ],
    values: { notedOn: civilDay(ctx.now()) },
    saved: note ? { body: note.body, notedOn: note.notedOn, contact: note.contactId } : undefined,
  };
}

/** Saves the note, or deletes it and answers the deletion's id. */
export async function submitNote(
  { ctx, viewer }: Visit,
  { actor, contacts, note }: NoteOnActor,
  { form, once }: Sent,
): Promise<Result<string | SavedRecord, FormRefusal<FieldRefusal | keyof typeof contactRefusals>>> {
  if (note && form.text('act') === 'delete') return deleteRows(ctx, 'note', [note.id], once);
  const read = new FormReader(form);
  const contactIds = contacts.map((one) => one.id);
  const row = read.result({
    id: note?.id ?? newId(ctx.now()),
    actorId: actor.id,
    body: read.text('body', 10_000),
    notedOn: read.day('notedOn'),
    contactId: read.has('contact') ? read.choice('contact', contactIds) : null,
    mandateId: found(viewer.acting).id,
  });
  return row.ok ? saveNote(ctx, row.value, once) : row;
}

/** /acteurs/:slug/notes/nouvelle and /acteurs/:slug/notes/:id */
export const noteForm: ActScreens = actScreens({
  load: async (visit) => readNoteOn(visit, (await loadProfile(visit)).actor, visit.params['id'] ?? null),
  page: (visit, thing) => {
    const w = inLang(contactWords, visit.lang);
    const { actor, note } = thing;
    return {
      ...noteContent(visit, thing),
      kicker: actor.name,
      title: note ? w.editNote : w.addNote,
      lead: w.private,
      crumbs: directoryCrumbs(visit.lang, actor),
      button: note
        ? [{ label: w.save }, { label: w.delete, kind: 'danger', name: 'act', value: 'delete' }]
        : w.save,
    };
  },
  act: submitNote,
  refusals: contactRefusals,
  next: (done, _, { actor }) =>
    typeof done === 'string'
      ? `/acteurs/${actor.slug}?suppression=${done}`
      : withChange(`/acteurs/${actor.slug}`, done.changeId),
});
