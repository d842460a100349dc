import { cohortResource } from '#champions/api/cohorts.page.ts';
import { eventResource } from '#events/api/events.page.ts';
import { registrationResource } from '#events/api/registrations.page.ts';
import { registrants } from '#events/public.ts';
import { awardResource } from '#funding/api/awards.page.ts';
import type { Resource } from '#kit/api/resource.ts';
import { actorResource, columnResource } from '#register/api/actors.page.ts';
import { contactResource } from '#register/api/contacts.page.ts';
import { factResource } from '#register/api/facts.page.ts';
import { introductionResource } from '#register/api/introductions.page.ts';
import { linkResource } from '#register/api/links.page.ts';
import { mailStatusResource } from '#register/api/mail-statuses.page.ts';
import { membershipResource } from '#register/api/memberships.page.ts';
import { needResource } from '#register/api/needs.page.ts';
import { noteResource } from '#register/api/notes.page.ts';
import { surveyAnswerResource } from '#register/api/survey-answers.page.ts';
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
  awardResource,
  deliberationResource,
];
