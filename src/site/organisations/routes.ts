import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { peoplePermissions } from '#people/public.ts';
import { organisationKindCorrection, showOrganisationKinds } from './page.tsx';

const administrators = those(peoplePermissions, 'organisation.add');

export const organisationRoutes: readonly Route[] = [
  at('GET', '/mandats/organisation/type', administrators, showOrganisationKinds),
  ...form('/mandats/organisation/type/:id', administrators, organisationKindCorrection),
];
