import { cohortResource } from '#champions/api/cohorts.page.ts';
import { eventResource } from '#events/api/events.page.ts';
import { awardResource } from '#funding/api/awards.page.ts';
import type { Resource } from '#kit/api/resource.ts';
import { actorResource, columnResource } from '#register/api/actors.page.ts';
import { contactResource } from '#register/api/contacts.page.ts';
import { factResource } from '#register/api/facts.page.ts';
import { membershipResource } from '#register/api/memberships.page.ts';
import { applicationResource, callResource } from './calls.ts';
import { deliberationResource } from './deliberations.ts';

/** Everything under /api/v1: one list for the server, the OpenAPI document and the tests. */
export const resources: readonly Resource[] = [
  actorResource,
  columnResource,
  factResource,
  contactResource,
  membershipResource,
  eventResource,
  cohortResource,
  callResource,
  applicationResource,
  awardResource,
  deliberationResource,
];
