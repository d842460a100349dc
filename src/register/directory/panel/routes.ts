import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { OpenPanel } from '#register/actors/core/panel.page.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { membersPath } from '#register/community/memberships/rules.ts';
import { showAnswers } from '#register/for-companies/survey/answers.page.tsx';
import { surveysPath } from '#register/for-companies/survey/campaign.rules.ts';
import { tablePath } from '#register/team-table/table/change.rules.ts';
import { showMembers } from '#register/team-table/table/members.page.tsx';
import { showTable } from '#register/team-table/table/table.page.tsx';
import { recordForms } from './forms.page.ts';
import { actorPanel, type HistorySources } from './panel.page.tsx';

const edit = those(registerPermissions, 'actor.edit');

type ShowList = (visit: Visit, open: OpenPanel) => Promise<Response>;

/** The lists whose rows open an organisation's panel. */
const lists: Readonly<Record<string, ShowList>> = {
  [tablePath]: showTable,
  [membersPath]: showMembers,
  [`${surveysPath}/:id/reponses`]: showAnswers,
};

/** Each list's page, and the panel's forms, which are sent to it. */
export function panelRoutes(sources: HistorySources, showContacts: ShowList): Route[] {
  return Object.entries({ ...lists, '/territoire/contacts': showContacts }).flatMap(([path, showList]) => {
    const show: Screen = (visit) => showList(visit, (which) => actorPanel(visit, which, sources));
    return [at('GET', path, edit, show), at('POST', path, edit, recordForms(show))];
  });
}
