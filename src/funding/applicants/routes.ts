import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { invitationForm, lateFilingForm, postApproval } from './invitation.page.tsx';
import { postColleague, removal, showTeam } from './team.page.tsx';

const manager = those(fundingPermissions, 'envelope.manage');
const applicant = those(fundingPermissions, 'funding.apply');
const base = '/financements/appels/:slug';

export const applicantRoutes: readonly Route[] = [
  at('GET', `${base}/equipe`, applicant, showTeam),
  at('POST', `${base}/equipe`, applicant, postColleague),
  at('POST', `${base}/equipe/retrait`, applicant, removal.postOn(showTeam)),
  ...form(`${base}/invitation`, manager, invitationForm),
  at('POST', `${base}/inscriptions`, manager, postApproval),
  ...form(`${base}/depot-tardif`, manager, lateFilingForm),
];
