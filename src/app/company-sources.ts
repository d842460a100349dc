import { peopleItems } from '#company/people/items.component.ts';
import { eventItems } from '#events/agenda/company.component.ts';
import { fundingItems } from '#funding/overview/company.page.ts';
import { nationalCallItems } from '#network/from-office/company.component.ts';
import { placeItems } from '#outreach/review/company.page.ts';
import { missionItems } from '#outreach/review/trips.page.ts';
import { championItems } from '#proof/credentials/company.component.ts';
import { introductionItems } from '#register/for-companies/introductions/company.component.ts';
import { duesItems } from '#register/for-companies/joining/company.component.ts';
import { waitingIntroductionItems } from '#register/for-companies/monthly-mail/introductions.component.ts';
import type { MonthlySources } from '#register/for-companies/monthly-mail/rules.ts';
import { needItems } from '#register/for-companies/needs/company.component.ts';
import { ownPageItems } from '#register/for-companies/own-page/company.component.ts';
import { gapItems } from '#register/for-companies/own-page/gaps.component.ts';
import { viewItems } from '#register/for-companies/page-views/company.component.tsx';
import { surveyItems } from '#register/for-companies/survey/company.component.ts';
import type { CompanySource } from '#register/public.ts';

/** What each module shows on a company's first page. Lines without a deadline keep this order. */
export const companySources: readonly CompanySource[] = [
  surveyItems,
  duesItems,
  missionItems,
  introductionItems,
  ownPageItems,
  gapItems,
  needItems,
  viewItems,
  championItems,
  placeItems,
  fundingItems,
  nationalCallItems,
  eventItems,
  peopleItems,
];

/** The monthly mail repeats what these offer or find missing. */
export const monthlySources: MonthlySources = {
  introductions: [waitingIntroductionItems],
  calls: [placeItems, fundingItems, nationalCallItems],
  events: [eventItems],
  gaps: [gapItems],
};
