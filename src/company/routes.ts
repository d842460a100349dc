import type { Route } from '#kit/http/route.ts';
import { at, hidden, signedIn } from '#kit/http/route-line.ts';
import type { HistorySource } from '#register/parts.tsx';
import { type CompanySource, companyHomePath, companyPermissions } from '#register/public.ts';
import { showHistory } from './home/history.page.tsx';
import { showHome } from './home/home.page.tsx';

const own = hidden(companyPermissions, 'company.read');

/** `sources` give the first page its lines, and `history` is the list that the team's panel reads. */
export function companyRoutes(sources: readonly CompanySource[], history: readonly HistorySource[]): Route[] {
  return [
    at('GET', companyHomePath, signedIn(), showHome(sources)),
    at('GET', `${companyHomePath}/historique`, own, showHistory(history)),
  ];
}
