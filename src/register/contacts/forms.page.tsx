import { inLang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import type { Result } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type ShownActor, shownActor } from '../actors/values.queries.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { registerPermissions } from '../core/permissions.ts';
import { addressFaults } from '../updates/claims.rules.ts';
import { deleteRows, saveContact, saveNote } from './actions.ts';
import { contactRefusals, contactWords } from './messages.ts';
import { type Contact, type ContactValues, contactName, readContacts, readNotes } from './queries.ts';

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

export function readContact(
  form: Form,
): Result<ContactValues, Objection<keyof typeof contactRefusals | FieldRefusal>> {
  const read = new FormReader<keyof typeof contactRefusals>(form);
  const name = read.optional('text', 'name');
  const email = read.optional('text', 'email')?.toLowerCase() ?? null;
  const phone = read.optional('text', 'phone');
  if (email !== null && addressFaults(email, null).length > 0) read.object('email', 'ADDRESS_INVALID');
  if ((name ?? email ?? phone) === null) read.object('name', 'CONTACT_EMPTY');
  return read.result({
    name,
    jobTitle: read.optional('text', 'jobTitle'),
    email,
    phone,
    main: read.has('main'),
  });
}

/** /acteurs/:slug/contacts/nouveau and /acteurs/:slug/contacts/:id */
export const contactForm: ActScreens = actScreens({
  load: async (visit) => {
    const { actor, contacts } = await loadProfile(visit);
    return { actor, contact: edited(visit, contacts), isFirst: contacts.length === 0 };
  },
  page: (visit, { actor, contact, isFirst }) => {
    const w = inLang(contactWords, visit.lang);
    const field = { optional: true, autocomplete: 'off' };
    return {
      kicker: actor.name,
      title: contact ? w.editContact : w.add,
      lead: w.private,
      crumbs: directoryCrumbs(visit.lang, actor),
      questions: [
        { ...field, kind: 'text', name: 'name', label: w.name },
        { ...field, kind: 'text', name: 'jobTitle', label: w.jobTitle },
        { ...field, kind: 'email', name: 'email', label: w.email },
        { ...field, kind: 'text', name: 'phone', label: w.phone, width: 'medium' },
        { kind: 'tick', name: 'main', label: w.main, optional: true },
      ],
      values: { main: isFirst ? 'yes' : '' },
      saved: contact
        ? {
            name: contact.name,
            jobTitle: contact.jobTitle,
            email: contact.email,
            phone: contact.phone,
            main: contact.main ? 'yes' : '',
          }
        : undefined,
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
  act: async ({ ctx }, { actor, contact }, { form, once }) => {
    const values = readContact(form);
    if (!values.ok) return values;
    return saveContact(
      ctx,
      { ...values.value, id: contact?.id ?? newId(ctx.now()), actorId: actor.id },
      once,
    );
  },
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
