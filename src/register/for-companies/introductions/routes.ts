import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, hidden, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import {
  companyHomePath,
  companyPermissions,
  introductionsTab,
} from '#register/community/companies/company.rules.ts';
import type { CompanyFrame } from '#register/community/companies/frame.page.ts';
import { followUpForm } from './follow-up.page.ts';
import { toRequestForm } from './form.page.ts';
import { postLink, showLink } from './link.page.tsx';
import { exportedIntroductions, showIntroductions } from './list.page.tsx';
import { ownIntroductions } from './own.page.tsx';
import { requestForm } from './request.page.tsx';
import { type FindMissions, followUpPath, queuePath, requestPath, teamFormPath } from './rules.ts';
import { teamForm } from './team.page.tsx';

const edit = those(registerPermissions, 'actor.edit');
const own = hidden(companyPermissions, 'company.read');

export const introductionRoutes: readonly Route[] = [
  at('GET', '/acteurs/:slug/mise-en-relation', everybody(), toRequestForm),
  at('GET', `${requestPath}/:token`, everybody(), showLink),
  at('POST', `${requestPath}/:token`, everybody(), postLink),
  ...listRoutes(queuePath, { readers: edit, load: exportedIntroductions }),
];

/** The pages that need something of a higher module: the frame of a company's pages, or the missions. */
export function introductionPageRoutes(frame: CompanyFrame, findMissions: FindMissions): Route[] {
  const request = requestForm(findMissions);
  return [
    ...form(companyHomePath + introductionsTab, own, { ...ownIntroductions(frame), upload: false }),
    at('GET', requestPath, everybody(), request.show),
    at('POST', requestPath, everybody(), request.post, { mailsStrangers: true }),
    at('GET', queuePath, edit, showIntroductions(findMissions)),
    ...form(followUpPath, edit, followUpForm(findMissions)),
    ...form(teamFormPath, edit, teamForm(findMissions)),
  ];
}
