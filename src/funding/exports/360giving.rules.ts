import { type Cents, decimalEuros } from '#kit/base/money.ts';
import { type Award, isImported } from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import { applicationPath, callPath } from '../model/paths.rules.ts';
import {
  awardTransactions,
  beneficiaryRef,
  type ExportBooks,
  exportsPath,
  marked,
  organisationRef,
  recordRef,
  type Transaction,
} from './files.rules.ts';

// Exact: an amount has 15 digits at most, and a double gives those back.
const euros = (cents: Cents) => Number(decimalEuros(cents));

/** The grants as a 360Giving package: each total is the sum of its transactions (FND-17). */
export function givingPackage(books: ExportBooks, grants: readonly Award[]) {
  return {
    version: '1.4',
    title: marked(books, `Subventions attribuées${books.year ? ` en ${books.year}` : ''}`),
    accessURL: books.publicUrl + exportsPath,
    license: 'https://www.etalab.gouv.fr/licence-ouverte-open-licence/',
    grants: grants.map((award) => grantOf(award, books)),
  };
}

function grantOf(award: Award, books: ExportBooks) {
  const { id, call, decision } = award;
  const { funder } = call.envelope;
  const { committed, paid } = awardTotals(award);
  const isKnown = !isImported(award);
  // The standard has no field for what came back.
  const moved = awardTransactions({
    ...award,
    entries: award.entries.filter((one) => one.kind !== 'repayment'),
  });
  return {
    id: recordRef(call.envelope, id),
    title: marked(books, award.title),
    description: award.description,
    currency: 'EUR',
    ...(isKnown && { amountAppliedFor: euros(award.askedCents) }),
    amountAwarded: euros(committed),
    amountDisbursed: euros(paid),
    awardDate: decision.day,
    url: books.publicUrl + applicationPath(id),
    ...(isKnown && {
      plannedDates: [{ startDate: award.agreedOn ?? decision.day, endDate: award.proposal.finalReportOn }],
    }),
    recipientOrganization: [
      {
        id: beneficiaryRef(award),
        name: award.beneficiary,
        ...(award.country && { addressCountry: award.country }),
      },
    ],
    beneficiaryLocation: [{ name: award.territory }],
    fundingOrganization: [{ id: organisationRef(funder.siret), name: funder.name }],
    ...(isKnown && {
      grantProgramme: [{ code: call.slug, title: call.title.fr, url: books.publicUrl + callPath(call) }],
      fromOpenCall: 'Yes',
      applicationTransaction: [written({ id, day: award.filedOn, act: 'Demande', cents: award.askedCents })],
    }),
    commitmentTransaction: moved.filter((one) => one.type === 'commitment').map(written),
    disbursementTransaction: moved
      .filter((one) => ['disbursement', 'reimbursement'].includes(one.type))
      .map(written),
  };
}

function written({ id, day, act, cents }: Omit<Transaction, 'type'>) {
  return { id, transactionDate: day, currency: 'EUR', value: euros(cents), description: act };
}
