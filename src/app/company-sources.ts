import { peopleItems } from '#company/people/items.component.ts';
import { eventItems } from '#events/agenda/company.component.ts';
import { fundingItems } from '#funding/overview/company.page.ts';
import { placeItems } from '#outreach/review/company.page.ts';
import { duesItems } from '#register/memberships/company.component.ts';
import type { CompanySource } from '#register/public.ts';
import { surveyItems } from '#register/survey/company.component.ts';

/** What each module shows on a company's first page. Lines without a deadline keep this order. */
export const companySources: readonly CompanySource[] = [
  surveyItems,
  duesItems,
  placeItems,
  fundingItems,
  eventItems,
  peopleItems,
];
