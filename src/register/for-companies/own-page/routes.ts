import { isMultipart } from '#kit/files/multipart.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import { redirect } from '#kit/http/answers.ts';
import type { Route } from '#kit/http/route.ts';
import { at, form, hidden, those } from '#kit/http/route-line.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { companyHomePath, companyPermissions } from '#register/community/companies/company.rules.ts';
import type { CompanyFrame } from '#register/community/companies/frame.page.ts';
import { companySettingsPath } from '#register/community/companies/settings.rules.ts';
import { ownFigureScreens } from './figures.page.tsx';
import { loadOwnPage, type OwnPage } from './forms.page.ts';
import { confirmationForm, leavingForm } from './listing.page.ts';
import { drawOwnPage } from './own.page.tsx';
import { linksRemoval } from './public.page.tsx';
import { ownFiguresTab, ownPageTab } from './rules.ts';
import { companySettingsForm } from './settings.page.ts';
import { wholePageForm } from './whole-form.page.ts';

const own = hidden(companyPermissions, 'company.read');

export const ownPageTeamRoutes: readonly Route[] = [
  ...form(companySettingsPath, those(registerPermissions, 'register.configure'), companySettingsForm),
  at(
    'POST',
    '/acteurs/:slug/autres-liens/retrait',
    those(registerPermissions, 'actor.edit'),
    linksRemoval.postOn((visit, { slug }) => redirect(visit, `/acteurs/${slug}`)),
  ),
];

export function ownPageRoutes(frame: CompanyFrame): Route[] {
  const path = companyHomePath + ownPageTab;
  const draw = (_: Visit, page: OwnPage): Promise<Response> => drawOwnPage(frame, page);
  const forms = {
    page: wholePageForm.postOn(draw),
    confirms: confirmationForm.postOn(draw),
    withdraws: leavingForm.postOn(draw),
  };
  const post: Screen = (visit) => (isMultipart(visit.request) ? forms.page : byField('act', forms))(visit);
  return [
    at('GET', path, own, async (visit) => draw(visit, await loadOwnPage(visit))),
    at('POST', path, own, post, { upload: 'optional' }),
    ...form(companyHomePath + ownFiguresTab, own, ownFigureScreens(frame)),
  ];
}
