import { byField } from '#kit/forms/declare-form.tsx';
import type { Route } from '#kit/http/route.ts';
import { at, everybody, hidden } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { companyHomePath, companyPermissions } from '#register/community/companies/company.rules.ts';
import type { CompanyFrame } from '#register/community/companies/frame.page.ts';
import { joiningPath, joinPath } from '#register/community/companies/settings.rules.ts';
import { membershipTab } from '#register/community/memberships/offer.rules.ts';
import { joinPage } from './join.page.tsx';
import {
  cancelForm,
  drawMemberships,
  joinForm,
  loadMemberships,
  type MembershipPage,
  receiptForm,
  showOwnReceipt,
} from './own.page.tsx';
import { joiningForm } from './public.page.tsx';

const own = hidden(companyPermissions, 'company.read');

export function joiningRoutes(frame: CompanyFrame): Route[] {
  const path = companyHomePath + membershipTab;
  const draw = (_: Visit, page: MembershipPage): Promise<Response> => drawMemberships(frame, page);
  const forms = {
    join: joinForm.postOn(draw),
    cancel: cancelForm.postOn(draw),
    receipt: receiptForm.postOn(draw),
  };
  return [
    at('GET', joinPath, everybody(), joinPage.show),
    at('POST', joinPath, everybody(), joinPage.post, { mailsStrangers: true }),
    at('GET', joiningPath, everybody(), joiningForm.show),
    at('POST', joiningPath, everybody(), joiningForm.post, { mailsStrangers: true }),
    at('GET', path, own, async (visit) => draw(visit, await loadMemberships(visit))),
    at('POST', path, own, byField('act', forms)),
    at('GET', `${path}/recu`, own, showOwnReceipt),
  ];
}
