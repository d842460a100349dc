import type { Route } from '#kit/http/route.ts';
import { at, hidden } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { companyHomePath, companyPermissions } from '#register/community/companies/company.rules.ts';
import type { CompanyFrame } from '#register/community/companies/frame.page.ts';
import { drawLinksPage, type LinksPage, loadLinksPage, ownLinksForm } from './own.page.tsx';
import { ownLinksTab } from './rules.ts';

export function ownLinkRoutes(frame: CompanyFrame): Route[] {
  const [path, own] = [companyHomePath + ownLinksTab, hidden(companyPermissions, 'company.read')];
  const draw = (_: Visit, page: LinksPage): Promise<Response> => drawLinksPage(frame, page);
  return [
    at('GET', path, own, async (visit) => draw(visit, await loadLinksPage(visit))),
    at('POST', path, own, ownLinksForm.postOn(draw)),
  ];
}
