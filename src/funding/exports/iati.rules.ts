import type { Said } from '#kit/base/i18n.ts';
import { type Cents, decimalEuros } from '#kit/base/money.ts';
import { inBatches } from '#kit/formats/csv-stream.ts';
import { type Xml, xml, xmlChunks } from '#kit/formats/xml.ts';
import { totalsOf } from '../model/accounts.rules.ts';
import type { Award } from '../model/application.rules.ts';
import { isImported } from '../model/application.rules.ts';
import {
  type ApplicationState,
  acceptedReports,
  lastResult,
  stateOf,
  tranchesNow,
} from '../model/application-state.rules.ts';
import type { Entry } from '../model/entry.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { measures, measuresShown } from '../model/results.rules.ts';
import {
  awardsOf,
  awardTransactions,
  beneficiaryRef,
  type ExportBooks,
  envelopeTransactions,
  marked,
  organisationRef,
  recordRef,
  type Transaction,
  transactionCodes,
} from './files.rules.ts';

// Codes of IATI's lists.
const statuses: Partial<Record<ApplicationState, number>> = {
  awarded: 1,
  running: 2,
  closed: 4,
  cancelled: 5,
};
const dates = { plannedStart: 1, actualStart: 2, plannedEnd: 3 };
const roles = { funding: 1, implementing: 4 };
const [otherOrganisation, ownVocabulary, parent, outcome, inUnits] = [90, 99, 1, 2, 1];

/** IATI 2.03 (FND-18): an activity for each award, under that of its envelope. The schema fixes the order of the elements. */
export function iatiActivities(books: ExportBooks, endowments: readonly Entry[]): AsyncGenerator<string> {
  const byEnvelope = Map.groupBy(awardsOf(books), (one) => one.call.envelope.id);
  function* activities(): Generator<Xml> {
    for (const envelope of books.envelopes) {
      const awards = byEnvelope.get(envelope.id);
      if (!awards) continue;
      yield envelopeActivity(envelope, endowments, books);
      for (const award of awards) yield awardActivity(award, books);
    }
  }
  return xmlChunks('iati-activities', { version: '2.03' }, inBatches(activities(), 50));
}

function envelopeActivity(envelope: Envelope, endowments: readonly Entry[], books: ExportBooks): Xml {
  const moved = envelopeTransactions(envelope.id, endowments);
  const [opened = null] = moved.map((one) => one.day).sort();
  return activity(envelope, envelope.id, marked(books, envelope.name.fr), envelope.name, [
    xml('activity-status', { code: statuses.running ?? null }),
    xml('activity-date', { type: dates.actualStart, 'iso-date': opened }),
    ...classification(envelope),
    ...moved.map((one) => transaction(one, [party('receiver-org', envelope.funder)])),
  ]);
}

function awardActivity(award: Award, books: ExportBooks): Xml {
  const { agreedOn, decision, proposal } = award;
  const { envelope } = award.call;
  const beneficiary = { name: award.beneficiary, ref: beneficiaryRef(award) };
  const out = [party('provider-org', envelope.funder), party('receiver-org', beneficiary)];
  const back = [party('provider-org', beneficiary), party('receiver-org', envelope.funder)];
  // The books do not say who bought the shares.
  const parties: Partial<Record<Transaction['type'], Xml[]>> = {
    incoming_funds: back,
    interest: back,
    loan_repayment: back,
    equity_sale: back.slice(1),
  };
  return activity(envelope, award.id, marked(books, award.title), award.description, [
    party('participating-org', beneficiary, { role: roles.implementing }),
    xml('activity-status', { code: statuses[stateOf(award)] ?? null }),
    xml('activity-date', {
      type: agreedOn ? dates.actualStart : dates.plannedStart,
      'iso-date': agreedOn ?? decision.day,
    }),
    ...(isImported(award)
      ? []
      : [xml('activity-date', { type: dates.plannedEnd, 'iso-date': proposal.finalReportOn })]),
    ...classification(envelope, award.country),
    ...plannedDisbursements(award),
    ...awardTransactions(award).map((one) => transaction(one, parties[one.type] ?? out)),
    xml('related-activity', { ref: recordRef(envelope, envelope.id), type: parent }),
    ...results(award),
  ]);
}

function activity(envelope: Envelope, id: string, title: string, about: string | Said, rest: Xml[]): Xml {
  return xml(
    'iati-activity',
    { 'xml:lang': 'fr', 'default-currency': 'EUR', hierarchy: id === envelope.id ? 1 : 2 },
    xml('iati-identifier', {}, recordRef(envelope, id)),
    party('reporting-org', envelope.funder, { type: otherOrganisation }),
    told('title', title),
    told('description', about),
    party('participating-org', envelope.funder, { role: roles.funding }),
    rest,
  );
}

function classification({ axis }: Envelope, country: string | null = null): Xml[] {
  return [
    xml('recipient-country', { code: country ?? 'FR' }),
    told('sector', axis, { vocabulary: ownVocabulary, code: axis }),
  ];
}

/** Nobody plans to pay a guarantee. */
function plannedDisbursements(award: Award): Xml[] {
  return tranchesNow(award)
    .filter((one) => one.state !== 'cancelled' && award.instrument !== 'guarantee')
    .map(({ dueOn, balances }) =>
      xml(
        'planned-disbursement',
        {},
        dated('period-start', dueOn),
        value(totalsOf(balances).committed, award.decision.day),
      ),
    );
}

function transaction({ id, type, day, cents, act }: Transaction, parties: Xml[]): Xml {
  const code = xml('transaction-type', { code: transactionCodes[type] });
  return xml(
    'transaction',
    { ref: id },
    code,
    dated('transaction-date', day),
    value(cents, day),
    told('description', act),
    parties,
  );
}

function results(award: Award): Xml[] {
  return measuresShown(award.call, acceptedReports(award)).flatMap((measure) => {
    const last = lastResult(award, measure);
    if (last === null) return [];
    const { name, definition, unit } = measures[measure];
    const period = xml('period', {}, [
      dated('period-start', award.decision.day),
      dated('period-end', last.day),
      xml('actual', { value: unit ? last.value : decimalEuros(BigInt(last.value)) }),
    ]);
    const title = told('title', name);
    const indicator = xml('indicator', { measure: inUnits }, title, told('description', definition), period);
    return xml('result', { type: outcome }, title, indicator);
  });
}

const dated = (element: string, day: string) => xml(element, { 'iso-date': day });
const value = (cents: Cents, day: string) => xml('value', { 'value-date': day }, decimalEuros(cents));

function party(
  element: string,
  who: Envelope['funder'] | { name: string; ref: string },
  attributes = {},
): Xml {
  return told(element, who.name, { ref: 'ref' in who ? who.ref : organisationRef(who.siret), ...attributes });
}

function told(element: string, text: string | Said, attributes = {}): Xml {
  const said = Object.entries(typeof text === 'string' ? { fr: text } : text);
  const narratives = said.map(([lang, words]) => xml('narrative', { 'xml:lang': lang }, words));
  return xml(element, attributes, narratives);
}
