import { inLang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import type { Result } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { fieldScreens } from '#kit/fields/record-form.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type ShownActor, shownActor } from '../actors/values.queries.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { registerPermissions } from '../core/permissions.ts';
import { deleteRows, saveContact, saveNote } from './actions.ts';
import { contactFields } from './fields.rules.ts';
import { contactRefusals, contactWords } from './messages.ts';
import { type Contact, contactName, readContacts, readNotes } from './queries.ts';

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
  fields: contactFields,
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
  act: ({ ctx }, { actor, contact }, { changes, once }) =>
    saveContact(ctx, { id: contact?.id ?? null, actorId: actor.id }, changes, once),
  refusals: contactRefusals,
});

/** /acteurs/:slug/notes/nouvelle and /acteurs/:slug/notes/:id */
export const noteForm: ActScreens = actScreens({
  load: async (visit) => {
    const { actor, contacts } = await loadProfile(visit);
    const note = edited(visit, await readNotes(visit.ctx, [actor.id]));
    // After a separation, the note's contact may be on the other profile.
    const isElsewhere = note?.contactId && !contacts.some((one) => one.id === note.contactId);
    const others = isElsewhere ? await readContacts(visit.ctx, 'all') : [];
    return { actor, note, contacts: [...contacts, ...others.filter((one) => one.id === note?.contactId)] };
  },
  page: ({ ctx, lang }, { actor, contacts, note }) => {
    const w = inLang(contactWords, lang);
    const choices = contacts.map((one) => ({ value: one.id, label: contactName(one) }));
    return {
      kicker: actor.name,
      title: note ? w.editNote : w.addNote,
      lead: w.private,
      crumbs: directoryCrumbs(lang, actor),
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
      button: note
        ? [{ label: w.save }, { label: w.delete, kind: 'danger', name: 'act', value: 'delete' }]
        : w.save,
    };
  },
  act: async (
    { ctx, viewer },
    { actor, contacts, note },
    { form, once },
  ): Promise<Result<string | null, FormRefusal<FieldRefusal | keyof typeof contactRefusals>>> => {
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
  },
  refusals: contactRefusals,
  next: (deletionId, _, { actor }) =>
    `/acteurs/${actor.slug}${deletionId ? `?suppression=${deletionId}#contacts-notes` : ''}`,
});
