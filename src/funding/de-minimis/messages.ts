import { counted } from '#kit/base/grammar.ts';
import { type FundingRefusal, fundingRefusals } from '../core/refusals.messages.ts';

export const differenceWords = {
  title: { fr: 'Les déclarations de minimis diffèrent', en: 'The de minimis declarations differ' },
  here: {
    fr: 'Cette demande déclare {amount} d’aides reçues ailleurs.',
    en: 'This application declares {amount} of aid received elsewhere.',
  },
  other: {
    fr: 'Le même bénéficiaire a déclaré {amount} le {day}.',
    en: 'The same beneficiary declared {amount} on {day}.',
  },
  otherLinked: {
    fr: 'Une entreprise liée a déclaré {amount} le {day}.',
    en: 'A linked company declared {amount} on {day}.',
  },
  otherHidden: {
    fr: 'Le même bénéficiaire, ou une entreprise liée, a déclaré un montant plus élevé au cours des trois dernières années, pour un fonds que vous ne gérez pas. L’opérateur peut voir ce montant.',
    en: 'In the last three years, the same beneficiary or a linked company declared a higher amount when applying to a fund that you do not manage. The operator can see that amount.',
  },
  total: {
    fr: 'Avec le montant le plus élevé et cette aide, le total sur trois ans serait de {amount}, pour un plafond de {limit}.',
    en: 'With the higher amount and this award, the three-year total would be {amount}; the ceiling is {limit}.',
  },
  seeOther: { fr: 'Voir l’autre demande', en: 'See the other application' },
  checked: {
    fr: 'Montant retenu le {day} : {amount}. Motif : {text}',
    en: 'Amount taken into account, set on {day}: {amount}. Reason: {text}',
  },
  explain: { fr: 'Expliquer l’écart', en: 'Explain the difference' },
  edit: { fr: 'Modifier l’explication', en: 'Edit the explanation' },
  lead: {
    fr: 'Demandez au bénéficiaire le détail de ses aides. Le montant retenu remplace sa déclaration dans le calcul du plafond.',
    en: 'Ask the beneficiary for a breakdown of the aid they have received. The amount you enter is used instead of their declared amount when checking the ceiling.',
  },
  counted: { fr: 'Montant retenu, en euros', en: 'Amount to take into account, in euros' },
  countedHint: {
    fr: 'Les aides de minimis reçues ailleurs depuis le {day}.',
    en: 'De minimis aid received elsewhere since {day}.',
  },
  reason: { fr: 'Motif', en: 'Reason' },
  reasonHint: {
    fr: 'Par exemple : l’aide déclarée auparavant date de plus de trois ans. Le bénéficiaire et le public ne voient pas ce texte.',
    en: 'For example: the aid declared earlier is more than three years old. The beneficiary and the public do not see this text.',
  },
} as const;

export const regimeNames = {
  general: { fr: 'Général', en: 'General' },
  farming: { fr: 'Production agricole primaire', en: 'Primary agricultural production' },
  fishing: { fr: 'Pêche et aquaculture', en: 'Fishing and aquaculture' },
} as const;

export const countWords = {
  regime: { fr: 'Régime de minimis', en: 'De minimis regime' },
  regimeHint: {
    fr: 'Celui de l’activité que l’aide finance. Il fixe le plafond, et le règlement que citent les documents.',
    en: 'That of the activity which the aid funds. It sets the ceiling, and the regulation that documents cite.',
  },
  title: { fr: 'Calcul de minimis', en: 'De minimis calculation' },
  total: {
    fr: 'Avec cette aide, le total sur trois ans est de {amount}, pour un plafond de {limit} (règlement (UE) {text}, art. 3, § 2).',
    en: 'With this aid, the three-year total is {amount}; the ceiling is {limit} (Regulation (EU) {text}, art. 3(2)).',
  },
  linked: {
    fr: 'Dont {amount} attribués aux entreprises liées, qui forment avec le bénéficiaire une entreprise unique (art. 2, § 2) : {text}.',
    en: 'This includes {amount} awarded to linked companies, which form a single undertaking with the beneficiary (art. 2(2)): {text}.',
  },
  equivalent: {
    fr: 'Cette aide compte pour son équivalent-subvention brut : {amount} (art. 3 et 4).',
    en: 'This aid counts for its gross grant equivalent: {amount} (art. 3 and 4).',
  },
  faceValue: {
    fr: 'Cette aide compte pour son montant nominal tant que son équivalent-subvention brut n’est pas enregistré (art. 3 et 4).',
    en: 'This aid counts at face value until its gross grant equivalent is recorded (art. 3 and 4).',
  },
  recorded: { fr: 'Précisions du {day} : {text}', en: 'Notes of {day}: {text}' },
  edit: { fr: 'Modifier le calcul de minimis', en: 'Edit the de minimis calculation' },
  counted: { fr: 'Entreprises liées à compter', en: 'Linked companies to count' },
  countedHint: {
    fr: 'D’après l’annuaire et les déclarations des bénéficiaires. Décochez celles qui ne sont pas liées au sens de l’article 2, § 2.',
    en: 'From the directory and beneficiaries’ declarations. Untick any that are not linked within the meaning of article 2(2).',
  },
  added: { fr: 'SIREN d’autres entreprises liées', en: 'SIRENs of other linked companies' },
  face: { fr: 'Montant nominal, en euros', en: 'Face value, in euros' },
  equivalentField: { fr: 'Équivalent-subvention brut, en euros', en: 'Gross grant equivalent, in euros' },
  equivalentHint: {
    fr: 'Calculé selon l’article 4 du règlement, qui exclut un prêt ou une garantie à une entreprise en procédure collective. Si le montant de l’aide change, il suit au prorata. Laissez vide pour compter le montant nominal.',
    en: 'Calculated under article 4 of the regulation, which excludes a loan or a guarantee to a company in insolvency proceedings. If the amount of the aid changes, it follows in proportion. Leave blank to count the face value.',
  },
  reason: { fr: 'Méthode et motifs', en: 'Method and reasons' },
  reasonHint: {
    fr: 'Par exemple : le taux de référence, la durée et les sûretés. Le bénéficiaire et le public ne voient pas ce texte.',
    en: 'For example: the reference rate, the term and the collateral. The beneficiary and the public do not see this text.',
  },
} as const;

export const registerWords = {
  equivalent: { fr: 'Équivalent-subvention brut', en: 'Gross grant equivalent' },
  title: { fr: 'Aides de minimis', en: 'De minimis aid' },
  lead: {
    fr: 'Chaque aide accordée depuis 2026 doit être déclarée au registre des aides de minimis dans les 20 jours ouvrables (règlement (UE) 2023/2831, art. 6 ; décret 2025-1361).',
    en: 'All aid granted since 2026 must be declared to the de minimis register within 20 working days (Regulation (EU) 2023/2831, art. 6; decree 2025-1361).',
  },
  note: {
    fr: 'Les exports servent à recopier ces informations sur la Plateforme Aides d’État : ce ne sont pas des fichiers à y importer. Les montants sont nominaux. Pour un prêt, une avance ou une garantie, déclarez l’équivalent-subvention brut : enregistrez-le depuis le dossier. Le code NACE vient du répertoire Sirene, s’il est chargé.',
    en: 'These exports cannot be imported into the French State aid platform. Use them to enter the details by hand. Amounts are face values. For a loan, an advance or a guarantee, declare the gross grant equivalent, which you record from the application’s page. The NACE code comes from the Sirene register, if it has been loaded.',
  },
  count: {
    fr: (count: number) => counted(count, 'fr', 'aide'),
    en: (count: number) => counted(count, 'en', 'award'),
  },
  none: { fr: 'Aucune aide à déclarer', en: 'No aid to declare' },
  noneHint: {
    fr: 'Une aide apparaît ici dès son attribution, si son appel demande une déclaration de minimis.',
    en: 'An award appears here as soon as it is granted, if its call asks for a de minimis declaration.',
  },
  identifier: { fr: 'SIREN ou identifiant étranger', en: 'SIREN or foreign identifier' },
  grantedOn: { fr: 'Date d’octroi', en: 'Date granted' },
  authority: { fr: 'Autorité d’octroi et financeur', en: 'Granting authority and funder' },
  authoritySiret: { fr: 'SIRET de l’autorité d’octroi', en: 'Granting authority’s SIRET' },
  sector: { fr: 'Secteur (code NACE)', en: 'Sector (NACE code)' },
  sectorVersion: { fr: 'Version de la NACE', en: 'NACE version' },
  regulation: { fr: 'Règlement', en: 'Regulation' },
  deadline: { fr: 'À déclarer au plus tard le', en: 'Declare by' },
  declaredOn: { fr: 'Date de la déclaration', en: 'Date declared' },
  aidNumber: { fr: 'Numéro de l’aide', en: 'Aid number' },
  aidNumbers: {
    fr: 'Aide déjà déclarée sous un autre numéro',
    en: 'Aid already declared under another number',
  },
  aidNumbersHint: {
    fr: 'L’autorité d’octroi numérote chaque aide (décret 2025-1361, art. 4). Laissez vide pour garder le numéro donné par Totem.',
    en: 'The granting authority numbers each aid (decree 2025-1361, art. 4). Leave blank to keep the number that Totem gave it.',
  },
  declaredFor: { fr: 'Montant déclaré : {amount}', en: 'Amount declared: {amount}' },
  actions: { fr: 'Actions', en: 'Actions' },
  mark: { fr: 'Marquer comme déclarée', en: 'Mark as declared' },
  edit: { fr: 'Modifier la déclaration', en: 'Edit the declaration' },
  markLead: {
    fr: 'Totem n’envoie rien au registre. Notez ici ce que vous y avez déclaré.',
    en: 'Totem does not send anything to the register. Use this form to record what you have declared there.',
  },
  unmark: { fr: 'Marquer comme non déclarée', en: 'Mark as not declared' },
  unmarkLead: {
    fr: 'La date de la déclaration sera effacée dans Totem, ainsi que le numéro de l’aide si vous l’aviez saisi. Le registre n’est pas modifié.',
    en: 'The date declared will be removed from Totem, and so will the aid number if you typed it in. The register is not changed.',
  },
  task: { fr: 'Déclarer les aides de minimis', en: 'Declare the de minimis aid' },
} as const;

export const aidStateNames = {
  late: { fr: 'En retard', en: 'Overdue' },
  due: { fr: 'À déclarer', en: 'To declare' },
  changed: { fr: 'À mettre à jour', en: 'To update' },
  declared: { fr: 'Déclarée', en: 'Declared' },
} as const;

/** By the value of `?fait=`. */
export const doneWords = {
  declaration: { fr: 'Déclaration enregistrée.', en: 'Declaration saved.' },
  retrait: { fr: 'Déclaration retirée.', en: 'Declaration removed.' },
} as const;

export type DeMinimisRefusal = keyof typeof deMinimisRefusals | FundingRefusal;

export const deMinimisRefusals = {
  ...fundingRefusals,
  NO_DIFFERENCE: {
    fr: 'Ce bénéficiaire n’a pas déclaré de montant plus élevé depuis trois ans.',
    en: 'This beneficiary has not declared a higher amount in the last three years.',
  },
  NOT_DE_MINIMIS: {
    fr: 'Ce dossier ne compte pas dans le plafond de minimis.',
    en: 'This application does not count towards the de minimis ceiling.',
  },
  OVER_FACE_VALUE: {
    fr: 'L’équivalent-subvention brut ne peut pas dépasser le montant nominal.',
    en: 'The gross grant equivalent cannot be more than the face value.',
  },
  BELOW_DECLARED: {
    fr: 'Saisissez au moins {limit}, le montant déclaré dans cette demande.',
    en: 'Enter at least {limit}, the amount declared in this application.',
  },
  AID_NUMBER_TAKEN: {
    fr: 'Un numéro saisi est déjà celui d’une autre aide. Chaque aide a son propre numéro.',
    en: 'A number that you entered already belongs to another award. Each award has its own number.',
  },
} as const;
