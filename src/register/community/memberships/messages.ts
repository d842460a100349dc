import { counted } from '#kit/base/grammar.ts';
import { memberFields } from './fields.rules.ts';
import { statusWords } from './offer.rules.ts';
import { limitRefusals } from './payments/limits.rules.ts';

export const memberWords = {
  title: { fr: 'Adhérents', en: 'Members' },
  count: {
    fr: (count: number) => counted(count, 'fr', 'adhésion'),
    en: (count: number) => counted(count, 'en', 'membership'),
  },
  badge: { fr: (year: number) => `Adhérent ${year}`, en: (year: number) => `${year} member` },
  member: { fr: 'Adhérent', en: 'Member' },
  erased: { fr: 'Nom effacé', en: 'Name erased' },
  organisation: memberFields.organisation.label,
  name: memberFields.name.label,
  email: memberFields.email.label,
  year: memberFields.year.label,
  category: memberFields.category.label,
  dues: memberFields.duesCents.label,
  payment: { fr: 'Paiement', en: 'Payment' },
  isPaid: memberFields.paid.label,
  ...statusWords,
  unlisted: { fr: 'Absente de l’annuaire', en: 'Not in the directory' },
  add: { fr: 'Ajouter une adhésion', en: 'Add a membership' },
  edit: { fr: 'Modifier l’adhésion', en: 'Edit the membership' },
  import: { fr: 'Importer des adhésions', en: 'Import memberships' },
  membership: { fr: (year: number) => `Adhésion ${year}`, en: (year: number) => `${year} membership` },
  documents: { fr: 'Documents', en: 'Documents' },
  openPayments: { fr: 'Paiements et reçus', en: 'Payments and receipts' },
  deleteOne: { fr: 'Supprimer l’adhésion', en: 'Delete the membership' },
  importYear: { fr: 'Année', en: 'Year' },
  importCount: {
    fr: (count: number) => `Importer ${counted(count, 'fr', 'adhésion')}`,
    en: (count: number) => `Import ${counted(count, 'en', 'membership')}`,
  },
  ifUnstated: {
    fr: 'Valeur utilisée si le fichier n’en indique pas.',
    en: 'Used if not specified in the file.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  issueReceipt: { fr: 'Établir le reçu', en: 'Issue the receipt' },
  noReceipt: {
    fr: 'Pour établir un reçu, il faut une organisation de l’annuaire et un paiement dont le montant est connu et la date passée.',
    en: 'A receipt needs an organisation in the directory, and a payment with a known amount that is not dated in the future.',
  },
  receipt: { fr: 'Télécharger le reçu', en: 'Download the receipt' },
  request: { fr: 'Appel de cotisation (PDF)', en: 'Request for payment (PDF)' },
  price: { fr: 'Montant demandé', en: 'Amount to ask for' },
  todaysRate: { fr: 'Le tarif actuel de la catégorie', en: 'The category’s current rate' },
  lastDues: { fr: 'Le même que la dernière fois', en: 'The same as last time' },
  ratesHint: {
    fr: (rates: string) => `Vos tarifs : ${rates}. Une catégorie sans tarif garde son dernier montant.`,
    en: (rates: string) => `Your rates: ${rates}. A category without a rate keeps its last amount.`,
  },
  rateNow: {
    fr: (amount: string) => `tarif actuel : ${amount}`,
    en: (amount: string) => `current rate: ${amount}`,
  },
  otherDues: { fr: 'Remplace le montant choisi ci-dessus.', en: 'Replaces the amount chosen above.' },
  join: { fr: 'Devenir adhérent', en: 'Become a member' },
  importLead: {
    fr: 'Cet import n’enregistre que les adhésions.',
    en: 'This import records memberships only.',
  },
  importWhole: {
    fr: 'Importer en une fois les organisations, leurs contacts et leurs adhésions',
    en: 'Import organisations, their contacts and their memberships at once',
  },
  importUnlisted: {
    fr: 'Des organisations de ce fichier ne sont pas dans l’annuaire, et cet import ne les y ajoute pas.',
    en: 'Some of this file’s organisations are not in the directory, and this import does not add them.',
  },
  online: { fr: 'Cotisations et adhésion en ligne', en: 'Dues and online membership' },
  markPaid: { fr: 'Marquer comme payées', en: 'Mark as paid' },
  renew: { fr: 'Renouveler', en: 'Renew' },
  delete: { fr: 'Supprimer', en: 'Delete' },
  leads: {
    fr: {
      markPaid: 'Les cotisations de ces adhésions seront marquées comme payées.',
      renew:
        'Chaque adhérent est ajouté à l’année suivante, dans la même catégorie, avec une cotisation à régler.',
      delete:
        'Ces adhésions seront supprimées, avec leurs paiements. Les organisations restent dans l’annuaire.',
    },
    en: {
      markPaid: 'The dues of these memberships will be marked as paid.',
      renew: 'Each member is added to the following year, in the same category, with dues to pay.',
      delete: 'These memberships will be deleted, with their payments. Organisations stay in the directory.',
    },
  },
  memberships: { fr: 'Gérer les adhésions', en: 'Manage memberships' },
  action: { fr: 'Action', en: 'Action' },
  addOrRenew: { fr: 'Ajouter ou renouveler', en: 'Add or renew' },
  lastTerms: {
    fr: 'Laissez vide pour reprendre la valeur de la dernière adhésion.',
    en: 'Leave blank to reuse the value from the latest membership.',
  },
  organisations: { fr: 'Tableau', en: 'Table' },
  notRenewed: {
    fr: (year: number) => `Non renouvelées en ${year}`,
    en: (year: number) => `Not renewed in ${year}`,
  },
  members: {
    fr: (count: number) => counted(count, 'fr', 'adhérent'),
    en: (count: number) => counted(count, 'en', 'member'),
  },
  joined: {
    fr: (count: number) => counted(count, 'fr', 'nouveau', 'nouveaux'),
    en: (count: number) => `${count} new`,
  },
  paidUp: {
    fr: (count: number) => `${count} à jour de cotisation`,
    en: (count: number) => `${count} paid up`,
  },
  paidInPart: {
    fr: (count: number) => `${count} avec un paiement partiel`,
    en: (count: number) => `${count} partly paid`,
  },
  paidNothing: { fr: (count: number) => `${count} sans paiement`, en: (count: number) => `${count} unpaid` },
  duesPaid: {
    fr: (amount: string) => `cotisations payées : ${amount}`,
    en: (amount: string) => `dues paid: ${amount}`,
  },
  owed: {
    fr: (amount: string) => `reste à payer\u00a0: ${amount}`,
    en: (amount: string) => `outstanding: ${amount}`,
  },
  owedAtLeast: {
    fr: (amount: string) => `reste à payer\u00a0: au moins ${amount}`,
    en: (amount: string) => `outstanding: at least ${amount}`,
  },
  withoutAmount: {
    fr: (count: number) => counted(count, 'fr', 'paiement sans montant', 'paiements sans montant'),
    en: (count: number) => `${counted(count, 'en', 'payment')} with no amount recorded`,
  },
  importFirst: { fr: 'Reprendre une liste d’adhérents', en: 'Start from a list of members' },
  empty: { fr: 'Aucune adhésion pour cette année', en: 'No memberships for this year' },
  emptyHint: {
    fr: 'Ajoutez une adhésion, importez un tableur ou un export HelloAsso, ou renouvelez celles de l’année précédente. L’adhésion en ligne s’ouvre dans les réglages.',
    en: 'Add a membership, import a spreadsheet or a HelloAsso export, or renew last year’s memberships. You can open online membership in the settings.',
  },
  allRenewed: { fr: 'Aucune adhésion à renouveler', en: 'No memberships to renew' },
  allRenewedHint: {
    fr: 'Les adhérents de l’année précédente qui n’ont pas renouvelé apparaissent ici.',
    en: 'Last year’s members who have not renewed appear here.',
  },
  saved: {
    fr: (count: number) => `${counted(count, 'fr', 'adhésion enregistrée', 'adhésions enregistrées')}.`,
    en: (count: number) => `${counted(count, 'en', 'membership')} saved.`,
  },
  deleted: {
    fr: (count: number) => `${counted(count, 'fr', 'adhésion supprimée', 'adhésions supprimées')}.`,
    en: (count: number) => `${counted(count, 'en', 'membership')} deleted.`,
  },
  deletedPayments: {
    fr: (count: number) =>
      `Les paiements de l’année choisie seront supprimés aussi. La sélection compte ${counted(count, 'fr', 'adhésion')} avec un paiement.`,
    en: (count: number) =>
      `The payments of the chosen year will be deleted too. The selection has ${counted(count, 'en', 'membership')} with a payment.`,
  },
  noChange: { fr: 'Aucune adhésion n’a été modifiée.', en: 'No membership was changed.' },
  done: { fr: 'Modification enregistrée.', en: 'Change saved.' },
  undo: { fr: 'Annuler', en: 'Undo' },
  undone: { fr: 'Modification annulée.', en: 'Change undone.' },
  display: { fr: 'Affichage public', en: 'Public display' },
  displayLead: {
    fr: 'Les organisations adhérentes peuvent avoir un badge et un filtre dans l’annuaire public. Les personnes, les catégories et les cotisations restent privées.',
    en: 'The public directory can show a badge on member organisations and let visitors filter by membership. Individual members, categories and dues stay private.',
  },
  shown: { fr: 'Adhérents affichés', en: 'Members shown' },
  none: { fr: 'Aucun', en: 'None' },
  filter: { fr: (year: number) => `Adhésion ${year}`, en: (year: number) => `${year} membership` },
  filterChoices: {
    fr: { yes: 'Adhérent', unpaid: 'Cotisation non payée', lapsed: 'Non renouvelée', no: 'Non adhérent' },
    en: { yes: 'Member', unpaid: 'Dues not paid', lapsed: 'Not renewed', no: 'Not a member' },
  },
} as const;

export const memberRefusals = {
  ALREADY_MEMBER: {
    fr: 'Cet adhérent a déjà une adhésion pour cette année.',
    en: 'This member already has a membership for that year.',
  },
  PART_TOO_LARGE: {
    fr: 'Le paiement partiel dépasse la cotisation. Corrigez l’un des deux montants.',
    en: 'The part payment is more than the dues. Correct one of the two amounts.',
  },
  PAYMENT_UNPAID: {
    fr: 'Marquez la cotisation comme payée, ou effacez la date, le moyen et la référence du paiement.',
    en: 'Mark the dues as paid, or clear the payment’s date, method and reference.',
  },
  ...limitRefusals,
  MEMBER_UNNAMED: {
    fr: 'Saisissez une organisation ou le nom d’une personne.',
    en: 'Enter an organisation or a person’s name.',
  },
  SIREN_UNKNOWN: {
    fr: 'Ce SIREN ne correspond à aucune organisation, ou à plusieurs. Saisissez le nom de l’organisation.',
    en: 'This SIREN matches no organisation, or several. Enter the organisation’s name.',
  },
} as const;
