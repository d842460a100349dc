import { decimalEuros, sumCents } from '#kit/base/money.ts';
import { present } from '#kit/base/result.ts';
import { type Xml, xml, xmlDocument } from '#kit/formats/xml.ts';
import { holderOf } from '../model/bank-account.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { bankId, isPaidByCertificate, type Order } from '../model/order.rules.ts';
import { sepaName, sepaText } from '../model/sepa-text.rules.ts';

// Beyond the European Economic Area a transfer carries the payer's address (regulation (EU) 2023/1113, art. 4 and 5), which is not kept.
const area = /^(AT|BE|BG|CY|CZ|DE|DK|EE|ES|FI|FR|GR|HR|HU|IE|IS|IT|LI|LT|LU|LV|MT|NL|NO|PL|PT|RO|SE|SI|SK)/;
// The banks of New Caledonia, French Polynesia and Wallis and Futuna give IBANs in FR, but are outside SEPA (CFONB, « L'euro et les
// territoires du Pacifique »). They are known by their bank code.
const pacific = /^FR\d\d(11408|12149|12239|14158|14168|14889|17469|17499|17939|18319)/;
const transferMax = 999_999_999_99n;

function isReachable(iban: string | null): boolean {
  return iban !== null && area.test(iban) && !pacific.test(iban);
}

/** Why a SEPA file cannot carry this order; null when it can. */
export function transferObstacle({
  account,
  cents,
  award,
}: Order): 'byHand' | 'holderName' | 'funderName' | null {
  const { funder } = award.call.envelope;
  if (!isReachable(account.iban) || !isReachable(funder.iban) || cents > transferMax) return 'byHand';
  if (sepaName(holderOf(account, award)) === '') return 'holderName';
  return sepaName(funder.name) === '' ? 'funderName' : null;
}

export function isSendable(order: Order): boolean {
  return order.state === 'approved' && !isPaidByCertificate(order) && transferObstacle(order) === null;
}

/** `A/B` is a B inside an A. */
function tag(path: string, ...children: readonly (Xml | string)[]): Xml {
  const [name = '', ...inner] = path.split('/');
  return inner.length > 0 ? xml(name, {}, tag(inner.join('/'), ...children)) : xml(name, {}, ...children);
}

/** SEPA credit transfers from one envelope's account, to be executed on `day`: ISO 20022 pain.001.001.09. */
export function pain001(
  file: { id: string; at: Date; day: string },
  { funder }: Envelope,
  orders: readonly Order[],
): string {
  const debtor = sepaName(funder.name);
  const totals = [
    tag('NbOfTxs', `${orders.length}`),
    tag('CtrlSum', decimalEuros(sumCents(orders.map((one) => one.cents)))),
  ];
  const header = tag(
    'GrpHdr',
    tag('MsgId', bankId(file.id)),
    tag('CreDtTm', file.at.toISOString()),
    ...totals,
    tag('InitgPty/Nm', debtor),
  );
  const payment = tag(
    'PmtInf',
    tag('PmtInfId', bankId(file.id)),
    tag('PmtMtd', 'TRF'),
    // One line of the statement for each order, so that each comes back with its own identifier.
    tag('BtchBookg', 'false'),
    ...totals,
    tag('PmtTpInf/SvcLvl/Cd', 'SEPA'),
    tag('ReqdExctnDt/Dt', file.day),
    tag('Dbtr/Nm', debtor),
    tag('DbtrAcct/Id/IBAN', present(funder.iban, 'a transfer needs the funder’s IBAN')),
    tag('DbtrAgt/FinInstnId/Othr/Id', 'NOTPROVIDED'),
    tag('ChrgBr', 'SLEV'),
    ...orders.map(({ id, cents, account, rank, award }) =>
      tag(
        'CdtTrfTxInf',
        tag('PmtId/EndToEndId', bankId(id)),
        tag('Amt', xml('InstdAmt', { Ccy: 'EUR' }, decimalEuros(cents))),
        tag('Cdtr/Nm', sepaName(holderOf(account, award))),
        tag('CdtrAcct/Id/IBAN', present(account.iban, 'a transfer needs the holder’s IBAN')),
        tag('RmtInf/Ustrd', sepaText(`Tranche ${rank} - ${award.title}`, 140)),
      ),
    ),
  );
  const xmlns = 'urn:iso:std:iso:20022:tech:xsd:pain.001.001.09';
  return xmlDocument(xml('Document', { xmlns }, tag('CstmrCdtTrfInitn', header, payment)));
}
