import { cohortResource } from '#champions/api/cohorts.page.ts';
import { eventResource } from '#events/api/events.page.ts';
import { registrationResource } from '#events/api/registrations.page.ts';
import { registrants } from '#events/public.ts';
import { awardResource } from '#funding/api/awards.page.ts';
import type { Resource } from '#kit/api/resource.ts';
import { planResource } from '#label/api/plans.page.ts';
import { actorResource, columnResource } from '#register/directory/api/actors.page.ts';
import { contactResource } from '#register/directory/api/contacts.page.ts';
import { factResource } from '#register/directory/api/facts.page.ts';
import { introductionResource } from '#register/directory/api/introductions.page.ts';
import { linkResource } from '#register/directory/api/links.page.ts';
import { mailStatusResource } from '#register/directory/api/mail-statuses.page.ts';
import { membershipResource } from '#register/directory/api/memberships.page.ts';
import { needResource } from '#register/directory/api/needs.page.ts';
import { noteResource } from '#register/directory/api/notes.page.ts';
import { surveyAnswerResource } from '#register/directory/api/survey-answers.page.ts';
import { postResource } from '#site/api/posts.page.ts';
import { applicationResource, callResource } from './calls.ts';
import { deliberationResource } from './deliberations.ts';

/** Everything under /api/v1: one list for the server, the OpenAPI document and the tests. */
export const resources: readonly Resource[] = [
  actorResource,
  columnResource,
  factResource,
  contactResource,
  mailStatusResource(registrants),
  membershipResource,
  noteResource,
  linkResource,
  needResource,
  introductionResource,
  surveyAnswerResource,
  postResource,
  eventResource,
  registrationResource,
  cohortResource,
  callResource,
  applicationResource,
  planResource,
  awardResource,
  deliberationResource,
];
