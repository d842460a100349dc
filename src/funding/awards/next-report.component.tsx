import type { VNode } from 'preact';
import { actionContextOf } from '#kit/context/action-context.ts';
import { worded } from '#kit/http/objection.ts';
import { duesOf } from '../applications/deadlines.rules.ts';
import type { Reading } from '../applications/list.component.tsx';
import { isImported } from '../model/application.rules.ts';
import { stateOf } from '../model/application-state.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { reportOpensOn } from '../model/yearly-report.rules.ts';
import { offersInvitation } from './buttons.component.ts';
import { reportingWords } from './reporting.messages.ts';

/** Tells the manager of an imported award who submits its reports, and when. */
export function NextReport(reading: Reading): VNode | null {
  const { visit, application, reader } = reading;
  if (reader !== 'overseer' || !isImported(application) || stateOf(application) !== 'running') return null;
  const { lang } = visit;
  const yearly = duesOf(application, actionContextOf(visit).today).find((one) => one.what === 'yearly');
  return (
    <p>
      {reportingWords.whoReports[lang]}{' '}
      {yearly && worded(reportingWords.countsAsYearly, { day: reportOpensOn(yearly.day) }, lang)}{' '}
      {offersInvitation(reading) && (
        <a href={visit.href(`${applicationPath(application.id)}/invitation`)}>
          {reportingWords.giveAccess[lang]}
        </a>
      )}
    </p>
  );
}
