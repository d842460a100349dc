import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, hidden, signedIn, those } from '#kit/http/route-line.ts';
import type { HistorySource } from '#register/parts.tsx';
import {
  type CompanySource,
  companyHomePath,
  companyPermissions,
  registerPermissions,
} from '#register/public.ts';
import { showHistory } from './home/history.page.tsx';
import { showHome } from './home/home.page.tsx';
import { surveyForm } from './home/survey.page.ts';
import { postPeople, showPeople } from './people/list.page.tsx';
import { accessRequestForm } from './requests/page.tsx';

const own = hidden(companyPermissions, 'company.read');
const team = those(registerPermissions, 'actor.edit');

/** `sources` give the first page its lines, and `history` is the list that the team's panel reads. */
export function companyRoutes(sources: readonly CompanySource[], history: readonly HistorySource[]): Route[] {
  return [
    at('GET', companyHomePath, signedIn(), showHome(sources)),
    at('POST', companyHomePath, own, surveyForm.postOn(showHome(sources)), { unconfirmed: true }),
    at('GET', `${companyHomePath}/historique`, own, showHistory(history)),
    at('GET', `${companyHomePath}/equipe`, own, showPeople),
    at('POST', `${companyHomePath}/equipe`, own, postPeople),
    at('GET', '/acteurs/:slug/equipe', team, showPeople),
    at('POST', '/acteurs/:slug/equipe', team, postPeople),
    ...form(`${companyHomePath}/demande/:token`, everybody(), accessRequestForm),
  ];
}
