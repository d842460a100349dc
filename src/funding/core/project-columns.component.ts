// The last columns of the lists of applications and of awards.

import type { Cents } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { Visit } from '#kit/http/visit.ts';
import { exportedColumns } from '#kit/lists/exported-columns.ts';
import { type DataColumn, dataColumns, type List, valueSeparator } from '#kit/lists/list.ts';
import { distinct } from '#kit/questionnaire/reading/shown.ts';
import { addressesHiddenFromDemo } from '#people/public.ts';
import { type Application, isAward, isImported } from '../model/application.rules.ts';
import { isDeclined, stateOf } from '../model/application-state.rules.ts';
import { isApplicant, oversees, withAnyMandate } from '../model/rights.rules.ts';
import { applicantContacts, type Contact } from './contacts.queries.ts';
import { projectExportNames } from './export-names.rules.ts';

/** Zero for an award that was declined, lapsed or cancelled in full. */
function awardedCents(application: Application): Cents | null {
  if (!isAward(application)) return null;
  return stateOf(application) === 'cancelled' ? 0n : application.proposal.cents;
}

/** The exported status of a declined award is that of any cancelled one: this day tells them apart. */
function declinedOn(application: Application): string | null {
  if (!isDeclined(application)) return null;
  return application.entries.findLast((one) => one.kind === 'decommitment')?.day ?? null;
}

/** They follow all the others, and a question with the same wording keeps its heading: programs read those. */
export async function withProjectColumns<Listed extends List<Application>>(
  visit: Visit,
  list: Listed,
): Promise<Listed> {
  const { lang } = visit;
  const hand = actionContextOf(visit);
  const [teams, hidden] = [await applicantContacts(visit.ctx), await addressesHiddenFromDemo(visit)];
  // A former holder still lists the award, but does not read the new holder's contacts.
  const contacts = (one: Application, part: keyof Contact): string | null => {
    if (!oversees(hand, one.call.envelope) && !withAnyMandate(hand, (own) => isApplicant(own, one)))
      return null;
    const team = (teams.get(one.organisationId) ?? []).filter(({ email }) => !hidden.has(email));
    return team.flatMap((person) => person[part] ?? []).join(valueSeparator) || null;
  };
  const named = (id: keyof typeof projectExportNames): { id: string; head: string } => ({
    id,
    head: projectExportNames[id][lang],
  });
  const added: DataColumn<Application>[] = [
    { ...named('attribue'), type: 'money', value: awardedCents },
    { ...named('cout'), type: 'money', value: (one) => (isImported(one) ? null : one.costCents) },
    { ...named('description'), type: 'text', value: (one) => one.description || null, wraps: true },
    { ...named('contact'), type: 'text', value: (one) => contacts(one, 'name') },
    { ...named('courriel-contact'), type: 'text', value: (one) => contacts(one, 'email') },
    { ...named('renonciation'), type: 'date', value: declinedOn },
    {
      ...named('instrument'),
      type: 'text',
      value: (one) => projectExportNames.instrument.values[one.instrument][lang],
    },
  ];
  const taken = exportedColumns(dataColumns(list), list.exportNames, lang);
  const heads = distinct([...taken, ...added].map((one) => one.head)).slice(taken.length);
  const columns = added.map((one, rank) => {
    const head = heads[rank] ?? one.head;
    return { ...one, head, exportName: { fr: head, en: head }, exportOnly: true, searchable: false };
  });
  return { ...list, columns: [...list.columns, ...columns] };
}
