import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { directoryPermissions, peoplePermissions } from '../core/permissions.ts';
import { bulkEndForm } from './bulk-end.page.ts';
import { bulkRestoreForm } from './bulk-restore.page.ts';
import { grantForm } from './grant.page.tsx';
import { mandatesList } from './list.page.tsx';
import { copiedLinkForm, endForm, showMandate, showMandates } from './mandates.page.tsx';
import { organisationForm, renameOrganisationForm } from './organisations.page.ts';

export const mandatesRoutes: readonly Route[] = [
  at('GET', '/mandats', those(peoplePermissions, 'mandates.list'), showMandates),
  ...listRoutes('/mandats', {
    readers: those(peoplePermissions, 'mandates.list'),
    writers: those(peoplePermissions, 'mandates.list'),
    load: mandatesList,
  }),
  ...form('/mandats/selection/fin', those(peoplePermissions, 'mandates.list'), bulkEndForm),
  ...form('/mandats/selection/retablissement', those(peoplePermissions, 'mandates.list'), bulkRestoreForm),
  ...form('/mandats/nouveau', those(peoplePermissions, 'mandates.list'), grantForm),
  ...form('/mandats/organisation', those(peoplePermissions, 'organisation.add'), organisationForm),
  ...form(
    '/mandats/organisation/nom',
    those(directoryPermissions, 'organisation.rename'),
    renameOrganisationForm,
  ),
  at('GET', '/mandats/:id', those(peoplePermissions, 'mandates.list'), showMandate),
  at(
    'POST',
    '/mandats/:id/lien',
    those(peoplePermissions, 'mandates.list'),
    copiedLinkForm.postOn(showMandate),
  ),
  at('POST', '/mandats/:id/fin', those(peoplePermissions, 'mandates.list'), endForm.postOn(showMandate)),
];
