import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { actorsData } from './actors/data.ts';
import { benchmarkData } from './benchmark/data.ts';
import { companiesData } from './companies/data.ts';
import { companyFactsData } from './company-facts/data.ts';
import { contactsData } from './contacts/data.ts';
import { discoveryData } from './discovery/data.ts';
import { downloadData } from './download/data.ts';
import { duplicatesData } from './duplicates/data.ts';
import { fieldsData } from './fields/data.ts';
import { figureData } from './figure-data/data.ts';
import { figuresData } from './figures/data.ts';
import { findingsData } from './findings/data.ts';
import { followUpsData } from './follow-ups/data.ts';
import { followingData } from './following/data.ts';
import { inboxData } from './inbox/data.ts';
import { introductionsData } from './introductions/data.ts';
import { linkProposalsData } from './link-proposals/data.ts';
import { linksData } from './links/data.ts';
import { logosData } from './logos/data.ts';
import { matchingData } from './matching/data.ts';
import { membershipsData } from './memberships/data.ts';
import { importsData } from './model/imports.data.ts';
import { monthlyMailData } from './monthly-mail/data.ts';
import { needData } from './need-data/data.ts';
import { needsData } from './needs/data.ts';
import { openData } from './open-data/data.ts';
import { ownPageData } from './own-page/data.ts';
import { pageViewsData } from './page-views/data.ts';
import { publishingData } from './publishing/data.ts';
import { savedViewsData } from './saved-views/data.ts';
import { settingsData } from './settings/data.ts';
import { sourcesData } from './sources/data.ts';
import { submissionsData } from './submissions/data.ts';
import { subscribersData } from './subscribers/data.ts';
import { surveyData } from './survey/data.ts';
import { updatesData } from './updates/data.ts';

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
