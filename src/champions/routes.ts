import { createQueue } from '#kit/http/in-turn.ts';
import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, hidden, those } from '#kit/http/route-line.ts';
import { companyPermissions } from '#register/public.ts';
import { showCohort, showCohortsCsv, showCohortsJson, showRecomputation } from './cohorts/cohort.page.tsx';
import { showAccountResult, showCompany, showOwnResult } from './cohorts/company.page.tsx';
import { publicationForm, withdrawalForm } from './cohorts/forms.page.tsx';
import { toolPaths } from './core/paths.rules.ts';
import { championsPermissions } from './core/permissions.ts';
import { goalForm, goalWithdrawalForm } from './goals/forms.page.ts';
import { showCohorts, showTool } from './overview/overview.page.tsx';
import { showSelection } from './overview/selection.page.tsx';
import { showEdition, showEditions } from './rule-sets/editions.page.tsx';
import { creationForm, eligibilityForm, headingForm, trackForm } from './rule-sets/forms.page.ts';
import { assessmentForm } from './selection/assessment.page.ts';
import { handDecisionForm, withExports } from './selection/companies.page.tsx';
import { sirenChoiceForm } from './selection/shared-sirens.page.tsx';
import { showWhatIf } from './selection/what-if.page.tsx';

const queued = createQueue();
const steady = { steady: true } as const;
const owners = those(championsPermissions, 'champions.select');
const team = those(championsPermissions, 'champions.territory');
const office = those(championsPermissions, 'champions.programme');
const ruleSet = '/champions/selections/:id';

export const championsRoutes: readonly Route[] = [
  at('GET', '/champions/editions', everybody(), showEditions, steady),
  at('GET', '/champions/editions/:edition', everybody(), showEdition, steady),
  at('GET', '/champions/cohortes', everybody(), showCohorts, steady),
  at('GET', '/champions/cohortes.json', everybody(), queued(showCohortsJson), { ...steady, open: 'called' }),
  at('GET', '/champions/cohortes.csv', everybody(), queued(showCohortsCsv), steady),
  at('GET', '/champions/cohortes/:slug', everybody(), showCohort, steady),
  at('GET', '/champions/cohortes/:slug/verification', everybody(), createQueue()(showRecomputation)),
  at('GET', '/acteurs/:slug/correction/:token/selection', everybody(), showOwnResult),
  at('GET', '/mon-entreprise/selection', hidden(companyPermissions, 'company.read'), showAccountResult),
  ...(['territory', 'programme'] as const).flatMap((kind) => {
    const gate = those(championsPermissions, `champions.${kind}`);
    return [
      at('GET', toolPaths[kind], gate, showTool),
      ...form(`${toolPaths[kind]}/nouvelle`, gate, creationForm),
      ...form(`${toolPaths[kind]}/editions/:edition`, gate, creationForm),
    ];
  }),
  at('GET', ruleSet, owners, withExports(showSelection)),
  ...form(`${ruleSet}/decision`, owners, handDecisionForm),
  at('GET', `${ruleSet}/simulation`, owners, showWhatIf),
  at('GET', `${ruleSet}/entreprises/:slug`, owners, showCompany),
  ...form(`${ruleSet}/entreprises/:slug/appreciation`, owners, assessmentForm),
  ...form(`${ruleSet}/siren/:siren`, office, sirenChoiceForm),
  ...form(`${ruleSet}/modification`, owners, headingForm),
  ...form(`${ruleSet}/eligibilite`, owners, eligibilityForm),
  ...form(`${ruleSet}/voies/nouvelle`, owners, trackForm),
  ...form(`${ruleSet}/voies/:track`, owners, trackForm),
  ...form(`${ruleSet}/publication`, owners, publicationForm),
  ...form('/champions/cohortes/:slug/retrait', owners, withdrawalForm),
  ...form('/champions/objectifs/nouveau', team, goalForm),
  ...form('/champions/objectifs/:id/retrait', team, goalWithdrawalForm),
];
