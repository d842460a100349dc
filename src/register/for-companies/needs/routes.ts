import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, hidden, those } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { companyHomePath, companyPermissions } from '#register/community/companies/company.rules.ts';
import type { CompanyFrame } from '#register/community/companies/frame.page.ts';
import { needLinkPath, needsTab } from './answers.rules.ts';
import { needAnswerForm, showNeedLink } from './link.page.tsx';
import { drawNeedsPage, loadNeedsPage, type NeedsPage, ownNeedsForm } from './own.page.tsx';
import { selectionNeedsForm } from './selection.page.ts';

export const needRoutes: readonly Route[] = [
  ...form(
    '/territoire/acteurs/selection/besoins',
    those(registerPermissions, 'actor.edit'),
    selectionNeedsForm,
  ),
  at('GET', `${needLinkPath}/:token`, everybody(), showNeedLink),
  at('POST', `${needLinkPath}/:token`, everybody(), needAnswerForm.postOn(showNeedLink)),
];

export function ownNeedRoutes(frame: CompanyFrame): Route[] {
  const [path, own] = [companyHomePath + needsTab, hidden(companyPermissions, 'company.read')];
  const draw = (_: Visit, page: NeedsPage): Promise<Response> => drawNeedsPage(frame, page);
  return [
    at('GET', path, own, async (visit) => draw(visit, await loadNeedsPage(visit))),
    at('POST', path, own, ownNeedsForm.postOn(draw)),
  ];
}
