import { eventItems } from '#events/agenda/company.component.ts';
import { fundingItems } from '#funding/overview/company.page.ts';
import { placeItems } from '#outreach/review/company.page.ts';
import { duesItems } from '#register/memberships/company.component.ts';
import type { CompanySource } from '#register/public.ts';

/** What each module shows on a company's first page. Lines without a deadline keep this order. */
export const companySources: readonly CompanySource[] = [duesItems, placeItems, fundingItems, eventItems];
