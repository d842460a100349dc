import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { registerPermissions } from '../core/permissions.ts';
import { contactForm, noteForm } from './forms.page.tsx';
import { contactList, deletionForm, showContacts } from './list.page.tsx';

const edit = those(registerPermissions, 'actor.edit');

export const contactRoutes: readonly Route[] = [
  at('GET', '/territoire/contacts', edit, showContacts),
  ...listRoutes('/territoire/contacts', { readers: edit, writers: edit, load: contactList }),
  ...form('/territoire/contacts/selection/suppression', edit, deletionForm),
  ...form('/acteurs/:slug/contacts/nouveau', edit, contactForm),
  ...form('/acteurs/:slug/contacts/:id', edit, contactForm),
  ...form('/acteurs/:slug/notes/nouvelle', edit, noteForm),
  ...form('/acteurs/:slug/notes/:id', edit, noteForm),
];
