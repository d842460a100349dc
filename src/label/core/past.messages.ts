import type { Said } from '#kit/base/i18n.ts';
import type { PastFault } from '../model/past-step.rules.ts';
/** The forms for candidatures and labels from before this instance. */
export const pastWords = {
  title: { fr: 'Enregistrer un label antérieur', en: 'Record an earlier label' },
  lead: {
    fr: 'Pour une candidature menée hors de Totem. Saisissez les étapes connues de la plus ancienne à la plus récente. Elles sont publiées avec leurs sources. Vous pourrez les corriger.',
    en: 'For an application handled outside Totem. Enter the known steps from oldest to newest. They are published with their sources. You can correct them later.',
  },
  callHint: {
    fr: 'Laissez vide si l’appel n’est pas publié sur ce site. Indiquez alors la date de fin du label.',
    en: 'If the call is not published on this site, leave this blank and enter the label’s end date.',
  },
  correct: { fr: 'Corriger ou retirer', en: 'Correct or withdraw' },
  correctLead: {
    fr: 'Un label retiré n’apparaît plus sur le site. Après une correction ou un retrait, l’attestation du label est révoquée. Une nouvelle attestation est émise si le label reste valable.',
    en: 'A withdrawn label no longer appears on the site. When you correct or withdraw a label, its signed certificate is revoked. A new one is issued if the label is still valid.',
  },
  steps: { fr: 'Étapes', en: 'Steps' },
  commitments: { fr: 'Engagements', en: 'Commitments' },
  actions: { fr: 'Actions', en: 'Actions' },
  ended: {
    fr: 'Cette candidature est terminée : vous ne pouvez plus ajouter d’étape.',
    en: 'This application has ended: you cannot add another step.',
  },
  addStep: { fr: 'Ajouter une étape connue', en: 'Add a known step' },
  addCommitment: { fr: 'Ajouter un engagement connu', en: 'Add a known commitment' },
  commitmentLead: {
    fr: 'Reprenez les termes de la source. L’engagement sera publié tel quel.',
    en: 'Use the source’s wording. The commitment is published as you enter it.',
  },
  noSource: {
    fr: 'L’équipe du territoire doit d’abord enregistrer la source de cet engagement.',
    en: 'The territory’s team must first record the source of this commitment.',
  },
  name: { fr: 'Titre', en: 'Title' },
  about: { fr: 'Présentation', en: 'Introduction' },
  call: { fr: 'Appel', en: 'Call' },
  territory: { fr: 'Territoire', en: 'Territory' },
  territoryHint: {
    fr: 'Pour éviter un conflit d’intérêts, un territoire n’est pas proposé si vous faites partie de son équipe.',
    en: 'To avoid a conflict of interest, the list excludes territories where you are a team member.',
  },
  carrier: { fr: 'Organisation porteuse', en: 'Lead organisation' },
  departments: { fr: 'Numéros des départements', en: 'French département codes' },
  place: { fr: 'Ville', en: 'City' },
  placeHint: {
    fr: 'À l’étranger, la ville puis le pays : Montréal, Canada. En France, une commune ou une intercommunalité : son département s’ajoute aux numéros.',
    en: 'Outside France, the city then the country: Montreal, Canada. In France, a commune or a group of communes: its département is added to the codes.',
  },
  event: { fr: 'Étape', en: 'Step' },
  date: { fr: 'Date', en: 'Date' },
  dateHint: {
    fr: 'Par exemple 31/03/2021, 03/2021 ou 2021.',
    en: 'For example 31/03/2021, 03/2021 or 2021.',
  },
  dateWords: { fr: 'Date telle qu’écrite dans la source', en: 'Date as written in the source' },
  basis: { fr: 'Ce qui s’est passé', en: 'What happened' },
  by: { fr: 'Auteur', en: 'Author' },
  until: {
    fr: 'Date de fin du label, si elle diffère de celle prévue par l’appel',
    en: 'Label end date, if different from the one set by the call',
  },
  details: { fr: 'Autres informations', en: 'More details' },
  outsideCall: { fr: 'Label accordé hors appel', en: 'Label granted without a call' },
  thematic: { fr: 'Label thématique', en: 'Thematic label' },
  item: { fr: 'Point non exigé, le cas échéant', en: 'Item not required, if any' },
  source: { fr: 'Source', en: 'Source' },
  sourceName: { fr: 'Nom de la source', en: 'Name of the source' },
  url: { fr: 'Adresse web', en: 'Web address' },
  participant: { fr: 'Personne présente', en: 'Participant' },
  role: { fr: 'Fonction', en: 'Role' },
  note: { fr: 'Note', en: 'Note' },
  text: { fr: 'Texte', en: 'Text' },
  quote: { fr: 'Citation', en: 'Quotation' },
  rival: { fr: 'Autre date rapportée', en: 'Other reported date' },
  amountReason: { fr: 'Pourquoi le montant n’est pas connu', en: 'Why the amount is not known' },
  dueWords: { fr: 'Échéance telle qu’écrite dans la source', en: 'Due date as written in the source' },
} as const;

export const pastRefusals: Readonly<Record<PastFault, Said>> = {
  DATE_INVALID: {
    fr: 'Saisissez une date, par exemple 31/03/2021, 03/2021 ou 2021.',
    en: 'Enter a date, for example 31/03/2021, 03/2021 or 2021.',
  },
  DATE_ORDER: {
    fr: 'Cette date précède une étape déjà enregistrée.',
    en: 'This date is earlier than a step already recorded.',
  },
  DATE_AFTER_NEXT: {
    fr: 'Cette date ne doit pas être postérieure à celle de l’étape suivante.',
    en: 'This date must not be later than the date of the next step.',
  },
  NOT_LAST_STEP: {
    fr: 'Retirez d’abord les étapes suivantes.',
    en: 'Withdraw the later steps first.',
  },
  ONLY_STEP: {
    fr: 'C’est la seule étape. Retirez plutôt le label, puis enregistrez-le de nouveau.',
    en: 'This is the only step. Withdraw the label instead, then record it again.',
  },
  ENDS_BEFORE: {
    fr: 'La date de fin du label ne peut pas précéder la date de cette étape.',
    en: 'The label’s end date cannot be before the date of this step.',
  },
  URL_INVALID: {
    fr: 'L’adresse doit commencer par https:// ou http://.',
    en: 'The link must start with https:// or http://.',
  },
  PLACE_UNKNOWN: {
    fr: 'Ce lieu est inconnu, ou plusieurs portent ce nom. Ajoutez son code postal, ou une virgule et son pays.',
    en: 'This place is not known, or several have this name. Add its French postcode, or a comma and its country.',
  },
  DEPARTMENT_INVALID: {
    fr: 'Saisissez des numéros séparés par des virgules : 22, 2A, 974.',
    en: 'Enter codes separated by commas: 22, 2A, 974.',
  },
  TITLE_TAKEN: {
    fr: 'Ce titre n’est pas disponible : ajoutez-y l’année.',
    en: 'This title is not available: add the year.',
  },
  WAIVED_TWICE: { fr: 'Ce point n’est déjà plus exigé.', en: 'This item is already not required.' },
  AMOUNT_NOT_FOR_KIND: {
    fr: 'Seul un apport en argent ou en nature a un montant.',
    en: 'Only a cash or in-kind contribution can have an amount.',
  },
};
