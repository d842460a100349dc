import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { MailStatusNote } from '#people/parts.tsx';
import { mailStatusesOf } from '#people/public.ts';
import { type ShownActor, shownActor } from '#register/actors/actors/values.queries.ts';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { withChange } from '#register/actors/fields/change.rules.ts';
import { saveContact } from './actions.ts';
import { contactFields } from './fields.rules.ts';
import { contactRefusals, contactWords } from './messages.ts';
import { noteFields, readNoteOn, shownNote, submitNote } from './note-form.page.ts';
import { mailStatusPath, personPath } from './paths.rules.ts';
import { type Contact, readContacts } from './queries.ts';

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
    const contact = edited(visit, contacts);
    const [status] = (await mailStatusesOf(visit.ctx, [contact?.email ?? null])).values();
    return { actor, contact, status, isFirst: contacts.length === 0 };
  },
  page: (visit, { actor, contact, status, isFirst }) => {
    const w = inLang(contactWords, visit.lang);
    return {
      kicker: actor.name,
      title: contact ? w.editContact : w.add,
      lead: contact?.email ? `${w.private} ${w.newAddress}` : w.private,
      crumbs: directoryCrumbs(visit.lang, actor),
      values: { main: isFirst },
      saved: contact,
      button: w.save,
      before: <MailStatusNote lang={visit.lang} status={status} />,
      after: contact && (
        <p class="row">
          <a href={visit.href(personPath(contact.id))}>{w.card}</a>
          {contact.email && status?.status !== 'unsubscribed' && (
            <a href={visit.href(`${mailStatusPath}?ligne=${contact.id}`)}>{w.mailStatus}</a>
          )}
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

/** /acteurs/:slug/notes/nouvelle and /acteurs/:slug/notes/:id */
export const noteForm: ActScreens = fieldScreens({
  fields: noteFields,
  load: async (visit) => readNoteOn(visit, (await loadProfile(visit)).actor, visit.params['id'] ?? null),
  page: (visit, thing) => {
    const w = inLang(contactWords, visit.lang);
    const { actor, note } = thing;
    return {
      ...shownNote(visit, thing),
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
