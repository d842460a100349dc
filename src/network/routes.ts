import type { Route } from '#kit/http/route.ts';
import { at, everybody, form } from '#kit/http/route-line.ts';
import { unstoredImportRoutes } from '#kit/imports/unstored-routes.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { historyPath } from '#label/public.ts';
import { awardsPath } from './awards/attribution.rules.ts';
import { awardList, showAwards, territoryForm } from './awards/list.page.tsx';
import { withAcceleratorPage } from './from-office/accelerator.page.tsx';
import { postHistory, showHistories, showHistory } from './history/page.tsx';
import { postMembers, showSelection } from './members/forms.page.tsx';
import { memberList, showMembers } from './members/list.page.tsx';
import { yearsForm } from './members/years.page.tsx';
import { yearsPath } from './members/years.rules.ts';
import {
  championsPath,
  membersPath,
  networkPath,
  ownNetworkPath,
  selectionPath,
} from './model/member.rules.ts';
import { office, territoryLead } from './model/permissions.ts';
import { summaryPath } from './model/summary.rules.ts';
import { showChampions, showLogo } from './national/companies.page.tsx';
import { showComparison } from './national/comparison.page.tsx';
import { showNetworkCsv, showNetworkJson } from './national/files.page.ts';
import { showLabelled, showNetwork } from './national/network.page.tsx';
import { figuresImport, importPath } from './spreadsheet/import.page.ts';
import { showSummary } from './summary/summary.page.ts';
import { postConnection } from './territory/forms.page.tsx';
import { showOwnNetwork } from './territory/territory.page.tsx';

const steady = { steady: true } as const;

export const networkRoutes: readonly Route[] = [
  at('GET', summaryPath, everybody(), showSummary, steady),
  at('GET', networkPath, everybody(), withAcceleratorPage(showNetwork), steady),
  at('GET', `${networkPath}.json`, everybody(), showNetworkJson, steady),
  at('GET', `${networkPath}.csv`, everybody(), showNetworkCsv, steady),
  at('GET', championsPath, everybody(), showChampions, steady),
  at('GET', `${networkPath}/logos/:hash`, everybody(), showLogo),
  at('GET', '/labels/reseau', everybody(), showLabelled, steady),
  at('GET', '/labels/reseau/comparaison', everybody(), showComparison, steady),
  at('GET', membersPath, office, showMembers),
  at('POST', membersPath, office, postMembers),
  at('GET', selectionPath, office, showSelection),
  ...listRoutes(membersPath, { readers: office, load: memberList }),
  at('GET', historyPath, office, showHistories),
  at('GET', `${historyPath}/:slug`, office, showHistory),
  at('POST', `${historyPath}/:slug`, office, postHistory),
  ...form(yearsPath, office, yearsForm),
  at('GET', awardsPath, office, showAwards),
  at('POST', awardsPath, office, territoryForm.post),
  ...listRoutes(awardsPath, { readers: office, load: awardList }),
  ...unstoredImportRoutes(importPath, office, figuresImport),
  at('GET', ownNetworkPath, everybody(), showOwnNetwork, steady),
  at('POST', ownNetworkPath, territoryLead, postConnection(showOwnNetwork)),
];
