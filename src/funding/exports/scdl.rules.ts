import { type Cents, decimalEuros, sumCents } from '#kit/base/money.ts';
import { csvChunks, inBatches } from '#kit/formats/csv-stream.ts';
import { legalThreshold, reachesThreshold, signedAmount } from '../calls/ceilings.rules.ts';
import type { InKind } from '../in-kind/rules.ts';
import type { Award } from '../model/application.rules.ts';
import { awardTotals, isPaidInFull, tranchesNow } from '../model/application-state.rules.ts';
import { type ExportBooks, isIn, marked } from './files.rules.ts';

/** A subsidy as the law means it (loi 2000-321, art. 9-1): a grant, something given in kind, or both. */
export interface Aid extends Pick<InKind, 'giver' | 'beneficiary' | 'what' | 'act' | 'day'> {
  readonly award: Award | null;
  readonly cash: Cents;
  /** What is known of its value in kind. */
  readonly inKind: Cents;
}

/** The threshold comes last: it is the only reason that a reader can lift. */
export const absenceReasons = ['cancelled', 'no_value', 'no_siret', 'not_agreed', 'under_threshold'] as const;
type Absence = (typeof absenceReasons)[number];

export interface CheckedAid extends Aid {
  /** In the order of `absenceReasons`. Empty for an aid that is in the file. */
  readonly absences: readonly Absence[];
}

const siren = ({ siret }: InKind['giver']) => siret?.slice(0, 9);
const bundleOf = ({ giver, beneficiary, day }: Aid) =>
  [siren(giver), siren(beneficiary), day.slice(0, 4)].join();

/** Every subsidy, the oldest first, with why it is not among the essential data (décret 2017-779). */
export function aidsOf(books: ExportBooks): CheckedAid[] {
  const aids = gathered(books).filter((one) => isIn(books, one.day));
  return [...Map.groupBy(aids, bundleOf).values()]
    .flatMap((bundle) =>
      bundle.map((aid) => ({ ...aid, absences: absencesOf(aid, books.all || isDue(aid, bundle)) })),
    )
    .sort((one, other) => one.day.localeCompare(other.day));
}

function gathered({ awards, inKind }: ExportBooks): Aid[] {
  const aids = new Map<string, Aid>();
  for (const award of awards.filter((one) => one.instrument === 'grant'))
    aids.set(award.id, {
      award,
      giver: award.call.envelope.funder,
      beneficiary: { name: award.beneficiary, siret: award.siret },
      what: award.title,
      act: award.decision.act,
      day: award.decision.day,
      cash: awardTotals(award).committed,
      inKind: 0n,
    });
  for (const gift of inKind.filter((one) => one.reversed === null)) {
    const grant = aids.get(gift.awardId ?? '');
    if (gift.valueCents !== null && grant?.award?.agreedOn && grant.cash > 0n && hasSameParties(gift, grant))
      aids.set(grant.award.id, { ...grant, inKind: grant.inKind + gift.valueCents });
    else aids.set(gift.id, { ...gift, award: null, cash: 0n, inKind: gift.valueCents ?? 0n });
  }
  return [...aids.values()];
}

function hasSameParties({ giver, beneficiary }: InKind, grant: Aid): boolean {
  return (
    siren(giver) === siren(grant.giver) && [undefined, siren(grant.beneficiary)].includes(siren(beneficiary))
  );
}

/** The duty to publish follows from what was signed, whatever was paid in the end. What is given outside any call has the threshold of the law. */
function isDue({ award }: Aid, bundle: readonly Aid[]): boolean {
  const inKind = sumCents(bundle.map((one) => one.inKind));
  const awards = bundle.flatMap((one) => one.award ?? []);
  if (award) return reachesThreshold(award, awards, inKind, signedAmount);
  return inKind + sumCents(awards.map(signedAmount)) > legalThreshold.cents;
}

function absencesOf({ award, giver, beneficiary, cash, inKind }: Aid, isWanted: boolean): Absence[] {
  if (cash + inKind === 0n) return [award ? 'cancelled' : 'no_value'];
  const applies: Partial<Record<Absence, boolean>> = {
    no_siret: giver.siret === null || (beneficiary.siret === null && !beneficiary.rna),
    not_agreed: award?.agreedOn === null,
    under_threshold: !isWanted,
  };
  return absenceReasons.filter((reason) => applies[reason]);
}

const fields: Readonly<Record<string, (aid: Aid, books: ExportBooks) => string | null>> = {
  nomAttribuant: ({ giver }) => giver.name,
  idAttribuant: ({ giver }) => giver.siret,
  dateConvention: ({ award, day }) => award?.agreedOn ?? day,
  referenceDecision: ({ act }) => act,
  nomBeneficiaire: ({ beneficiary }) => beneficiary.name,
  idBeneficiaire: ({ beneficiary }) => beneficiary.siret,
  rnaBeneficiaire: ({ beneficiary }) => beneficiary.rna ?? null,
  // 256 characters at most, one of which may be the apostrophe that disarms a formula.
  objet: ({ what }, books) => marked(books, what).replace(/^(.{254}).{2,}$/su, '$1…'),
  montant: ({ cash, inKind }) => decimalEuros(cash + inKind),
  nature: ({ cash, inKind }) =>
    [cash && 'aide en numéraire', inKind && 'aide en nature'].filter(Boolean).join(';'),
  conditionsVersement: (aid) => (paymentDays(aid).length > 1 ? 'échelonné' : 'unique'),
  datesPeriodeVersement: period,
  idRAE: () => null,
  // Required, and no call records a notified scheme; de minimis aid is exempt from notification.
  notificationUE: () => 'non',
  pourcentageSubvention: () => '1.00',
  dispositifAide: () => null,
};

/** The essential data of grant agreements: SCDL subventions 2.1.1 (arrêté of 17 November 2017). */
export function scdlSubventions(books: ExportBooks): AsyncGenerator<string> {
  const aids = aidsOf(books).filter((aid) => aid.absences.length === 0);
  const cellsOf = (aid: Aid): (string | null)[] => Object.values(fields).map((cell) => cell(aid, books));
  return csvChunks(Object.keys(fields), inBatches(aids), cellsOf, { bom: false });
}

/** The day of each payment that was made, and the planned day of each tranche with something left to pay. */
function paymentDays({ award }: Aid): string[] {
  return (award ? tranchesNow(award) : [])
    .flatMap(({ payments, balances, dueOn }) => [
      ...payments.map((one) => one.day),
      ...(balances.committed + balances.payable + balances.ordered > 0n ? [dueOn] : []),
    ])
    .sort();
}

/** One day for a single payment that was made; else from the first to the last, made or planned, or to the project's end. */
function period(aid: Aid): string {
  const days = paymentDays(aid);
  if (days[0] === undefined || !aid.award) return aid.day;
  if (days.length === 1 && isPaidInFull(aid.award)) return days[0];
  if (days.length === 1) days.push(aid.award.proposal.finalReportOn);
  days.sort();
  return `${days[0]}/${days.at(-1)}`;
}
