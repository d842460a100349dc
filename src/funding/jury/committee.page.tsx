import { actionContextOf } from '#kit/context/action-context.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { Terms } from '../awards/summary.component.tsx';
import { committeeCrumbs } from '../committee/detail.page.tsx';
import { putBeforeMember } from '../committee/members.queries.ts';
import { committeeOf } from '../committee/queries.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import { type Application, isAward, presentName } from '../model/application.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { oversees } from '../model/rights.rules.ts';
import { filedApplication } from './application.component.tsx';
import { filedDocument } from './files.component.ts';

/** The application at this address, if it was put before a committee of which this person is a member. */
async function memberApplication(visit: Visit): Promise<Application | undefined> {
  const hand = actionContextOf(visit);
  if (!visit.viewer.mandates.some((one) => one.role === 'council_member' || one.role === 'council_president'))
    return undefined;
  for (const envelope of await readEnvelopes(visit.ctx)) {
    const committee = await committeeOf(visit.ctx, envelope);
    const application =
      committee && (await putBeforeMember(hand, committee)).find((one) => one.id === visit.params['id']);
    if (application) return application;
  }
  return undefined;
}

/** Until the award, which is public, a committee member reads the submission and the terms at the application's own address. */
export function orForCommittee(usual: Screen): Screen {
  return async (visit) => {
    const application = await memberApplication(visit);
    if (!application || isAward(application) || oversees(actionContextOf(visit), application.call.envelope))
      return usual(visit);
    const filePath = (id: string): string => `${applicationPath(application.id)}/comite/${id}`;
    return page(visit, {
      title: application.title,
      heading: { kicker: application.call.title[visit.lang], lead: presentName(application) },
      crumbs: committeeCrumbs(application.call.envelope, visit.lang),
      body: (
        <>
          {await filedApplication(visit, application, filePath)}
          <Terms visit={visit} application={application} pieces={[]} reader="overseer" />
        </>
      ),
    });
  };
}

/** GET /financements/dossiers/:id/comite/:piece */
export const downloadForCommittee: Screen = async (visit) =>
  found(await filedDocument(visit.ctx, found(await memberApplication(visit)), visit.params['piece'] ?? ''));
