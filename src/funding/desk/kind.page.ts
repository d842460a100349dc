import { piecesBySubject } from '#evidence/public.ts';
import type { DeskKind } from '#intake/public.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { notedApplication } from '../applications/desk.component.tsx';
import { withoutHiddenFiles } from '../applications/filling.component.ts';
import { applicationsList } from '../applications/lists.page.tsx';
import { findApplication } from '../applications/queries.ts';
import { toSides } from '../core/mailed.component.ts';
import { askApplicant, askedReasons, checkApplication, stopUnlessSide } from '../exchanges/actions.ts';
import { exchangeRefusals, reasonNames } from '../exchanges/messages.ts';
import { isStatement } from '../model/account-check.rules.ts';
import type { Application } from '../model/application.rules.ts';
import { applicationSubject, applicationsPath } from '../model/paths.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';

/** Grant calls, for the desk. */
export const grantDeskKind: DeskKind<Application> = {
  path: applicationsPath,
  keyParameter: 'id',
  readers: those(fundingPermissions, 'applications.oversee'),
  examiners: those(fundingPermissions, 'envelope.manage'),
  list: applicationsList,
  mails: (visit, rows) => toSides(visit, 'applicant', rows),
  noted: async (visit) => {
    const hand = actionContextOf(visit);
    const application = found(await findApplication(hand, visit.params['id']));
    stopUnlessSide(hand, application, 'manager');
    return notedApplication(application);
  },
  attachments: async (ctx, rows) => {
    const subjects = rows.map((one) => applicationSubject(one.id));
    const pieces = await piecesBySubject(ctx, subjects);
    // These files are passed on to those who assess, so bank details stay out.
    return (row) =>
      withoutHiddenFiles(row, pieces.get(applicationSubject(row.id)) ?? []).filter(
        (one) => !one.withdrawal && !isStatement(one),
      );
  },
  outcomes: ['complete', 'incomplete', 'unchecked'],
  reasons: askedReasons,
  reasonNames,
  check: (visit, application, sent) => checkApplication(actionContextOf(visit), application, sent),
  ask: (visit, application, sent) => askApplicant(actionContextOf(visit), application, sent),
  lockOrder: (one) => one.call.envelope.id,
  refusals: exchangeRefusals,
};
