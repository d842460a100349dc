import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { actorsData } from './actors/actors/data.ts';
import { companyFactsData } from './actors/company-facts/data.ts';
import { duplicatesData } from './actors/duplicates/data.ts';
import { fieldsData } from './actors/fields/data.ts';
import { figureData } from './actors/figures/data/data.ts';
import { figuresData } from './actors/figures/data.ts';
import { linksData } from './actors/links/data.ts';
import { logosData } from './actors/logos/data.ts';
import { matchingData } from './actors/matching/data.ts';
import { importsData } from './actors/model/imports.data.ts';
import { needData } from './actors/needs/data.ts';
import { publishingData } from './actors/publishing/data.ts';
import { sourcesData } from './actors/sources/data.ts';
import { updatesData } from './actors/updates/data.ts';
import { companiesData } from './community/companies/data.ts';
import { contactsData } from './community/contacts/data.ts';
import { followingData } from './community/following/data.ts';
import { membershipsData } from './community/memberships/data.ts';
import { subscribersData } from './community/subscribers/data.ts';
import { downloadData } from './directory/download/data.ts';
import { followUpsData } from './directory/follow-ups/data.ts';
import { inboxData } from './directory/inbox/data.ts';
import { introductionsData } from './for-companies/introductions/data.ts';
import { linkProposalsData } from './for-companies/link-proposals/data.ts';
import { monthlyMailData } from './for-companies/monthly-mail/data.ts';
import { needsData } from './for-companies/needs/data.ts';
import { ownPageData } from './for-companies/own-page/data.ts';
import { pageViewsData } from './for-companies/page-views/data.ts';
import { submissionsData } from './for-companies/submissions/data.ts';
import { surveyData } from './for-companies/survey/data.ts';
import { discoveryData } from './imports/discovery/data.ts';
import { benchmarkData } from './observatory/benchmark/data.ts';
import { findingsData } from './observatory/findings/data.ts';
import { openData } from './observatory/open-data/data.ts';
import { settingsData } from './observatory/settings/data.ts';
import { savedViewsData } from './team-table/saved-views/data.ts';

export const registerData: readonly DataDeclaration[] = [
  importsData,
  benchmarkData,
  sourcesData,
  actorsData,
  figureData,
  fieldsData,
  publishingData,
  needData,
  linksData,
  figuresData,
  findingsData,
  matchingData,
  duplicatesData,
  updatesData,
  companyFactsData,
  logosData,
  linkProposalsData,
  contactsData,
  companiesData,
  membershipsData,
  settingsData,
  openData,
  followingData,
  subscribersData,
  savedViewsData,
  pageViewsData,
  ownPageData,
  needsData,
  surveyData,
  submissionsData,
  discoveryData,
  introductionsData,
  inboxData,
  monthlyMailData,
  followUpsData,
  downloadData,
];
