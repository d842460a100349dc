// Grant applications, for the desk that every kind of call shares.

import type { VNode } from 'preact';
import { Examination, notesSection } from '#intake/parts.tsx';
import { type Desk, type NotedApplication, storedCompleteness } from '#intake/public.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Application, isImported, presentName } from '../model/application.rules.ts';
import { takesRequests } from '../model/application-state.rules.ts';
import { applicationPath, applicationsPath } from '../model/paths.rules.ts';
import { isInterested, mayQuestion, oversees, withAnyMandate } from '../model/rights.rules.ts';
import { answerSource } from './answers.rules.ts';
import type { Reading } from './list.component.tsx';
import { ownApplications } from './queries.ts';
import { juryResultsOf } from './ranks.queries.ts';
import { waitlistedAmong } from './waiting.queries.ts';

/** `rows` are all that this person filed or oversees. The answers are those of the calls that the address keeps. */
export async function grantDesk(visit: Visit, rows: readonly Application[]): Promise<Desk<Application>> {
  const hand = actionContextOf(visit);
  const { searchParams } = visit.url;
  const slugs = searchParams.get('filtres') === 'ou' ? [] : searchParams.getAll('appel').filter(Boolean);
  const byCall = Map.groupBy(rows, (one) => one.call.id);
  const calls = [...byCall.values()].flatMap((own) => own.at(-1)?.call ?? []);
  const overseen = new Set(calls.filter((one) => oversees(hand, one.envelope)).map((one) => one.id));
  const checked = await storedCompleteness(visit.ctx);
  return {
    mayRead: (one) => overseen.has(one.call.id) && !isInterested(hand, one),
    mayExamine: (viewer, one) => mayQuestion({ viewer, today: hand.today }, one),
    takes: (step, one) => (step === 'demande' ? takesRequests(one) : one.decision === null),
    applicant: (one) => presentName(one),
    calls: calls
      .filter(({ slug }) => slugs.length === 0 || slugs.includes(slug))
      .map((call) => ({ title: call.title[visit.lang], source: answerSource(call) })),
    jury: await juryResultsOf(hand, byCall.values()),
    completeness: (one) => {
      const state = checked(one);
      // One that was decided without a check is no longer waiting for it.
      return isImported(one) || (state === 'unchecked' && one.decision !== null) ? null : state;
    },
    openRequests: (one) => one.openRequests.length,
  };
}

export function notedApplication({ id, title }: Application): NotedApplication {
  return { id, title, path: applicationPath(id) };
}

/** On an application's page, for its manager alone: the completeness check until it is decided, and the notes. */
export async function managerNotes({ visit, application }: Reading): Promise<VNode | null> {
  const hand = actionContextOf(visit);
  if (!withAnyMandate(hand, (one) => mayQuestion(one, application))) return null;
  return (
    <>
      {application.decision === null && (
        <Examination
          visit={visit}
          listPath={applicationsPath}
          rowKey={application.id}
          completeness={(await storedCompleteness(visit.ctx))(application)}
          position={(await waitlistedAmong(hand, await ownApplications(hand))).positions.get(application.id)}
          steps={['completude']}
        />
      )}
      {await notesSection(visit, notedApplication(application))}
    </>
  );
}
