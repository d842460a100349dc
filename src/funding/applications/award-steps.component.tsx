// What the list of awards needs for the steps that are taken on a selection.

import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { BulkAction, ListColumn } from '#kit/lists/list.ts';
import { stateChoices } from '#kit/lists/states.ts';
import { actTitles, awaitedNames, selectionWords } from '../core/messages.ts';
import type { Application } from '../model/application.rules.ts';
import { steps } from '../model/application-state.rules.ts';
import { awaitsFollowUp } from '../model/closure.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { fundingPermissions, mayTake, withAnyMandate } from '../model/rights.rules.ts';
import { type ActName, awardActs, selectionPath, waitsFor } from '../model/selection.rules.ts';
import { lateReport } from './deadlines.rules.ts';
import { stepTitles } from './messages.ts';

/** A filter, which is neither shown nor exported unless the reader chooses it. */
export function awaitedColumn({ lang }: Visit): ListColumn<Application> {
  return {
    type: 'choices',
    id: 'etape',
    head: selectionWords.awaited[lang],
    value: (one) => awardActs.filter((act) => waitsFor(one, act)),
    choices: stateChoices(inLang(awaitedNames, lang), {
      convention: 'waiting',
      rapport: 'waiting',
      cloture: 'waiting',
    }),
    filter: true,
    exportOnly: true,
    pageOnly: true,
    searchable: false,
  };
}

const stepOfAct = { convention: 'reviewCopy', rapport: 'review', cloture: 'decommit' } as const;

/** In a list that is filtered by step, each row links to that step's form. */
export function stepLinkColumn(visit: Visit): ListColumn<Application> {
  const context = actionContextOf(visit);
  const filtered = awardActs.filter((act) => visit.url.searchParams.getAll('etape').includes(act));
  return {
    type: 'links',
    head: selectionWords.awaited[visit.lang],
    wraps: true,
    cell: (award) => {
      const act = filtered.find((one) => waitsFor(award, one));
      const step = act && stepOfAct[act];
      if (!step || !withAnyMandate(context, (one) => mayTake(one, award, step))) return null;
      return (
        <a href={visit.href(`${applicationPath(award.id)}/${steps[step].noun}`)}>
          {stepTitles[step][visit.lang]}
        </a>
      );
    },
  };
}

/** Only the steps for which some award waits. */
export function awardActions(visit: Visit, awards: readonly Application[]): BulkAction[] {
  const { viewer, lang } = visit;
  if (!mayWithAny(viewer, fundingPermissions, 'envelope.manage')) return [];
  const { today } = actionContextOf(visit);
  const acts: ActName[] = awardActs.filter((act) => awards.some((one) => waitsFor(one, act)));
  if (awards.some((one) => lateReport(one, today))) acts.push('relance');
  if (awards.some(awaitsFollowUp)) acts.push('reouverture');
  return acts.map((act) => ({ path: selectionPath, act, label: actTitles[act][lang] }));
}
