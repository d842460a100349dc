// The columns of a list of awards, and how they are recognised.

import type { Said } from '#kit/base/i18n.ts';
import type { Sequence } from '#kit/base/sequence.ts';
import { plainWords } from '#kit/base/text.ts';
import { mostly, samplesOf } from '#kit/imports/column-values.ts';
import { decisionOf } from '#kit/imports/decision-words.ts';
import {
  closedVocabulary,
  type ImportTarget,
  type TargetField,
  type ValueOption,
} from '#kit/imports/target.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import { columnNames, pastWords, valueNames } from './messages.ts';
import {
  currencyOf,
  kindOf,
  paymentStateOf,
  shareOf,
  stageOf,
  statusOf,
  wholeShare,
} from './values.rules.ts';

type FieldName = keyof typeof columnNames;

const headings: Readonly<Record<FieldName, string>> = {
  beneficiary: `entreprise, raison sociale, dénomination, structure, société, organisme, association, startup, lauréat, attributaire,
    tiers, porteur, porteur de projet, nom, nom du bénéficiaire, nom de l’entreprise, nom de la structure, nom de la société,
    nom de l’organisme, nom de l’association, nom de la startup, entreprise bénéficiaire, organisme bénéficiaire,
    structure bénéficiaire, company, company name, name, recipient, recipient name, recipient org name, grantee, organisation`,
  siret: `SIREN, SIRET SIREN, id bénéficiaire, identification du bénéficiaire, SIRET du bénéficiaire, SIREN du bénéficiaire,
    code SIRET, SIRET de l’entreprise`,
  purpose: `projet, intitulé, libellé, titre, nom du projet, intitulé du projet, titre du projet, objet du projet, objet du dossier,
    objet de la demande, objet de la convention, opération, action, project, project name, project title, title, description`,
  amount: `montant, montant accordé, montant voté, montant octroyé, montant alloué, montant engagé, montant notifié, engagé, accordé,
    accordée, attribué, attribuée, voté, votée, octroyée, amount, amount granted, amount approved, awarded, committed,
    montant total de la subvention, montant investi, investi, amount invested, invested`,
  day: `date, attribuée le, accordée le, votée le, décision le, date de décision, date de convention, date de délibération, date de la convention de subvention,
    date du vote, date du comité, date de la commission, date du jury, date d’accord, committee date, approval date,
    date approved, approved on, date d’octroi, date de notification, awarded on, date awarded, decided on, decision date`,
  paid: `versé, déjà versé, montant déjà versé, total versé, payé, montant payé, mandaté, montant mandaté, montant décaissé, paid,
    montant du versement, montant du paiement, montant du virement, versé à ce jour, payé à ce jour, total payé, cumul versé,
    amount disbursed, disbursed, paid to date, amount paid to date, disbursed to date, paid so far, total paid, payment amount`,
  paidOn:
    'versé le, payé le, mandaté le, date de paiement, date de mandatement, date du virement, paid on, date paid, disbursement date',
  isPaid: `versée ou non, paid or not, statut du paiement, état du paiement, statut du versement, état du versement, payment status`,
  status: `statut, état, statut du dossier, état du dossier, statut de la demande, avis, suite donnée, résultat, status, outcome`,
  instrument:
    'type, nature, forme, type de financement, nature du financement, kind, funding type, type of aid',
  currency: 'monnaie, unité',
  share:
    'pourcentage subvention, quote-part, pourcentage du montant total de la subvention attribuée au bénéficiaire',
  deMinimis: 'minimis',
  reference: `réf, délibération, décision, acte, convention, référence de la décision, référence de la convention, dossier,
    référence du dossier, identifier`,
  territory: 'commune, ville, city',
  funder: 'nom attribuant, nom de l’attribuant, attribuant, funder, funding org name',
  books: 'comptes, accounts',
  stake:
    'part au capital, part détenue, capital détenu, pourcentage du capital, taux de détention, détention, equity stake, ownership, shareholding',
  privateMoney: `co-investissement, co-investissement privé, co-investissements privés, montant co-investi, apport privé, fonds privés,
    financement privé, investissement privé, co-investment, private co-investment, private money, private funding`,
  partners: 'co-investisseur, co-investisseurs, co-investor, co-investors',
};

function optionsOf(names: Readonly<Record<string, Said>>): ValueOption[] {
  return Object.entries(names).map(([value, label]) => ({ value, label }));
}

const traits: Partial<Record<FieldName, Partial<TargetField>>> = {
  siret: { holds: 'siren' },
  amount: { type: 'amount' },
  privateMoney: { type: 'amount' },
  day: { type: 'date', mayLackColumn: true },
  paid: { type: 'amount', expectsTotal: () => true, decides: true, repeats: true },
  paidOn: { type: 'date', decides: true, repeats: true },
  isPaid: {
    decides: true,
    vocabulary: closedVocabulary(optionsOf(valueNames.isPaid), paymentStateOf),
  },
  status: {
    decides: true,
    repeats: true,
    vocabulary: closedVocabulary(optionsOf(valueNames.status), statusOf),
  },
  instrument: { decides: true, vocabulary: closedVocabulary(optionsOf(valueNames.instrument), kindOf) },
  currency: {
    type: 'unit',
    decides: true,
    vocabulary: closedVocabulary(optionsOf(valueNames.currency), currencyOf),
  },
  share: {
    decides: true,
    vocabulary: closedVocabulary([{ value: `${wholeShare}`, label: valueNames.wholeShare }], (text) =>
      shareOf(text)?.toString(),
    ),
  },
};

const vagueHeading =
  /^(?:nom|name|montant|amount|date|description|titre|title|libelle|action|porteur(?: d[eu] projet)?|tiers|dossier|identifier|siren|ville|commune|date de (?:la )?(?:convention|notification)|date (?:d[eu] )?(?:la )?(?:comite|commission|jury)|committee date)(?: k| eur| en euros)?$/;
const otherSubject = /\b(?:rapport|bilan|report|entreprise|structure|company)\b/;
const paymentSubject = /\b(?:paiement|versement|virement|reglement|mandat|payment|transfer|disbursement)s?\b/;

/** In Totem's own list, these columns are neither the amount awarded nor what was paid. */
const repaymentHeading = /^(?:rembourse|repaid|aide definitive|final amount of the award)$/;

/** They end Totem's own list, whose amount is read from « Engagé ». */
const projectHeading =
  /^(?:montant attribue|amount awarded|cout total du projet|total project cost|description du projet|project description|(?:nom|courriel) du contact|contact (?:name|email))$/;

const grantUse =
  /^(?:fonctionnement|investissement|equipement|projet|action|exceptionnelle|non (?:precisee?|renseignee?))$/;

/** « Nature de la subvention » may only say what each grant is for. */
function describesGrants(heading: string, cells: Sequence<string>): boolean {
  return (
    /\bsubventions?\b/.test(heading) &&
    cells.length > 0 &&
    cells.every((cell) => grantUse.test(plainWords(cell)))
  );
}

/** What a column holds where its heading alone misleads. */
function byValues(field: string | null, heading: string, cells: readonly string[]): string | null {
  if (repaymentHeading.test(heading) || (field === 'instrument' && describesGrants(heading, cells)))
    return null;
  if (field === 'partners' && cells.length > 0 && mostly('number', cells)) return 'privateMoney';
  const isDecision = /^(?:decision|avis|deliberation)\b/.test(heading);
  if (isDecision && field !== 'day' && cells.length > 0) {
    if (field === null && mostly('date', cells)) return null;
    const numbered = cells.filter((cell) => /\d/.test(cell)).length;
    if (numbered * 2 < cells.length) return 'status';
    if (field === 'reference' && mostly('date', cells)) return 'day';
  }
  const isTicks = mostly('yes-no', cells) && !mostly('number', cells);
  if (field === 'beneficiary' && isTicks) return null;
  if (field === null && isTicks && /^(?:paye|verse|paid)e?$/.test(heading)) return 'isPaid';
  if (field === 'siret' && /attribuant|financeur|fund/.test(heading)) return null;
  const isOfPayment = paymentSubject.test(heading);
  if (isOfPayment && /\b(?:etat|statut|situation|status|state)\b/.test(heading)) return 'isPaid';
  if (field === 'isPaid' && !isOfPayment && !/paye|verse|paid/.test(heading)) return null;
  // « En attente » may be said of a report or a payment, and a « Type » may be the company's.
  if (field === 'status' && !/^(?:statut|etat|status)$/.test(heading))
    return isOfPayment || otherSubject.test(heading) || !cells.some(decisionOf) ? null : field;
  if (field === 'instrument' && /^(?:type|nature|forme|kind)$/.test(heading))
    return cells.some(kindOf) ? field : null;
  return field;
}

const unitWords = '(?: (?:en|in|k|m|eur|euros|keur|ht|ttc))*';
const aidHeading = new RegExp(
  `^(?:aide|subvention|financement|dotation|pret|grant|award|funding|loan)s?${unitWords}$`,
);
const stageHeading = new RegExp(
  `^(?:(?:montant|date)(?: de| du| d)?(?: l)? )?(?:\\d\\w* )?(?:acompte|solde)(?: \\d)?(?: (?:verse|paye)(?: le)?)?${unitWords}$`,
);

/** Finds by their values the columns whose heading says little: « Aide (k€) », or « Acompte » and « Solde » with their dates. */
function withShortHeadings(
  fields: readonly (string | null)[],
  plain: readonly string[],
  rows: readonly SheetRow[],
): (string | null)[] {
  const free = (pattern: RegExp, kind: 'number' | 'date'): number[] =>
    plain.flatMap((heading, index) => {
      const cells = samplesOf(rows, index);
      const fits = cells.length > 0 ? mostly(kind, cells) : /^date | le$/.test(heading) === (kind === 'date');
      return fields[index] === null && pattern.test(heading) && fits ? [index] : [];
    });
  const stage = (index: number): string => stageOf(plain[index] ?? '');
  const amounts = fields.includes('amount') ? [] : free(aidHeading, 'number');
  // Beside a total paid, its parts would count twice.
  const stages = fields.includes('paid') ? [] : free(stageHeading, 'number');
  const dates = free(stageHeading, 'date');
  const advances = stages.filter((index) => stage(index).includes('acompte'));
  // Without a date of its own, « Solde » may be what is still due: the page asks.
  const isDated = (index: number): boolean => dates.some((at) => stage(at) === stage(index));
  const paid = stages.filter((index) => advances.includes(index) || (advances.length > 0 && isDated(index)));
  return fields.map((field, index) => {
    if (amounts.includes(index)) return 'amount';
    if (paid.includes(index)) return 'paid';
    return dates.includes(index) && paid.some((at) => stage(at) === stage(index)) ? 'paidOn' : field;
  });
}

/** A file without any date may give each award's year. */
function withYearAsDay(
  fields: readonly (string | null)[],
  plain: readonly string[],
  rows: readonly SheetRow[],
): (string | null)[] {
  const holds = (kind: 'date' | 'year', index: number): boolean =>
    fields[index] === null && mostly(kind, samplesOf(rows, index));
  const isDated = fields.includes('day') || fields.some((_, index) => holds('date', index));
  const years = plain.flatMap((heading, index) =>
    holds('year', index) &&
    /\b(?:annee|exercice|millesime|year|fy)\b/.test(heading) &&
    !/crea|fond|found/.test(heading)
      ? index
      : [],
  );
  return fields.map((field, index) => (!isDated && years.length === 1 && years[0] === index ? 'day' : field));
}

function review(
  guessed: readonly (string | null)[],
  written: readonly string[],
  rows: readonly SheetRow[],
): (string | null)[] {
  const plain = written.map(plainWords);
  const isOwnList = [/^(?:engage|committed)$/, repaymentHeading].every((one) =>
    plain.some((heading) => one.test(heading)),
  );
  const read = guessed.map((field, index) => {
    const heading = plain[index] ?? '';
    return isOwnList && projectHeading.test(heading)
      ? null
      : byValues(field, heading, samplesOf(rows, index));
  });
  // Beside another amount, « Montant investi » may be what the beneficiary spent.
  const isInvested = (index: number): boolean => /\binvest(?:i|ed)\b/.test(plain[index] ?? '');
  const hasOtherAmount = read.some(
    (field, index) =>
      (field === 'amount' && !isInvested(index)) ||
      (aidHeading.test(plain[index] ?? '') && mostly('number', samplesOf(rows, index))),
  );
  const fields = read.map((field, index) =>
    field === 'amount' && hasOtherAmount && isInvested(index) ? null : field,
  );
  const isVague = (index: number): boolean => vagueHeading.test(plain[index] ?? '');
  // « Montant » gives way to « Montant accordé ». Of two amounts or dates that are as precise, the person chooses.
  const chosen = fields.map((field, index) => {
    const rivals = fields.flatMap((other, at) => (other === field ? [at] : []));
    if (field === 'status' || rivals.length === 1) return field;
    const precise = rivals.filter((at) => !isVague(at));
    const best = precise.length > 0 ? precise : rivals;
    if (field === 'amount' || field === 'day') return best.includes(index) ? field : null;
    return best[0] === index ? field : null;
  });
  // A department stands for the place only where no column gives a town.
  const department = plain.findIndex(
    (heading, index) => chosen[index] === null && /^(?:code |n )?(?:departement|dept|dpt)$/.test(heading),
  );
  if (department >= 0 && !chosen.includes('territory')) chosen[department] = 'territory';
  return withYearAsDay(withShortHeadings(chosen, plain, rows), plain, rows);
}

/** Columns of SCDL, 360Giving and Totem's own list that change nothing. */
const standardHeading =
  /^(?:conditions ?versement|dates ?periode ?versement|conditions de versement de la subvention|date ou periode de versement|identification de l attribuant|id ?rae|notification ?ue|dispositif ?aide|rna ?beneficiaire|id ?attribuant|appel|call|prochaine etape|next step|deposee le|submitted on|numero d immatriculation|registration number|description|last modified|data source|from an open call|(?:recipient org|funding org|beneficiary location|grant programme|planned dates|actual dates|classifications)\b.*)$/;
const harmlessNumber =
  /\b(?:demand\w*|sollicit\w*|requested|applied|cout|cost|budget|depenses?|assiette|effectifs?|emplois?|annee|year|exercice|code|n|no|numero|id|siret|siren|departement|duree|duration|tel\w*|reste|restant)\b/;

function wordsOf(heading: string): string {
  return plainWords(heading.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2'));
}

/** Any other column of amounts may be what was paid. */
function suspects(heading: string, cells: Sequence<string>): boolean {
  const words = wordsOf(heading);
  if (mostly('date', cells)) return /vers|acompte|solde|mandat|decaiss|vire|disburs|pa[iy]|regl/.test(words);
  return (
    mostly('number', cells) &&
    !harmlessNumber.test(words) &&
    cells.some((cell) => /\d[\s.,]?\d{3}/.test(cell))
  );
}

export const awardsTarget: ImportTarget = {
  name: 'past-awards',
  label: pastWords.target,
  rowsMax: 20_000,
  required: [['beneficiary'], ['amount'], ['day']],
  fillers: [
    'subvention',
    'aide',
    'grant',
    'n',
    'numéro',
    'en',
    'in',
    'eur',
    'euros',
    'k',
    'keur',
    'ht',
    'ttc',
  ],
  fields: (Object.keys(columnNames) as FieldName[]).map((name) => ({
    name,
    label: columnNames[name],
    headings: [columnNames[name].fr, columnNames[name].en, ...headings[name].split(/,\s+/)],
    ...traits[name],
  })),
  standardHeadings: [
    'nomAttribuant',
    'dateConvention',
    'referenceDecision',
    'nomBeneficiaire',
    'idBeneficiaire',
    'pourcentageSubvention',
  ],
  review,
  ignores: (heading, cells) =>
    [standardHeading, repaymentHeading, projectHeading].some((one) => one.test(wordsOf(heading))) ||
    standardHeading.test(plainWords(heading)) ||
    describesGrants(wordsOf(heading), cells),
  suspects,
};
