import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { deletedList, deletedPath, deletedSelectionForm, showDeleted, undoForm } from './deleted.page.tsx';
import { contactForm, noteForm } from './forms.page.tsx';
import { contactList, deletionForm, showContacts } from './list.page.tsx';

const edit = those(registerPermissions, 'actor.edit');

export const contactRoutes: readonly Route[] = [
  ...listRoutes('/territoire/contacts', { readers: edit, writers: edit, load: contactList }),
  ...form('/territoire/contacts/selection/suppression', edit, deletionForm),
  at(
    'POST',
    '/territoire/contacts/annulation',
    edit,
    undoForm.postOn((visit) => showContacts(visit)),
  ),
  at('GET', deletedPath, edit, showDeleted),
  ...listRoutes(deletedPath, { readers: edit, load: deletedList }),
  ...form(`${deletedPath}/selection/restauration`, edit, deletedSelectionForm('restore')),
  ...form(`${deletedPath}/selection/effacement`, edit, deletedSelectionForm('purge')),
  ...form('/acteurs/:slug/contacts/nouveau', edit, contactForm),
  ...form('/acteurs/:slug/contacts/:id', edit, contactForm),
  ...form('/acteurs/:slug/notes/nouvelle', edit, noteForm),
  ...form('/acteurs/:slug/notes/:id', edit, noteForm),
];
