import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { DeliberationStanding, Mark, PositionName } from '../model/deliberation.rules.ts';
import type { BlockLine, Unknown } from './figures.rules.ts';

/** What the pages of deliberations say. Non-breaking spaces before « : ; ! ? » are in the texts. */
export const deliberationWords = {
  council: { fr: 'Le conseil', en: 'The council' },
  deliberations: { fr: 'Délibérations', en: 'Resolutions' },
  listLead: {
    fr: 'Les délibérations de l’assemblée, votées dans Totem (essais compris) ou saisies d’après des documents.',
    en: 'The council’s resolutions, whether voted on in Totem (including tests) or entered from documents.',
  },
  none: { fr: 'Aucune délibération pour l’instant', en: 'No resolutions yet' },
  noneHint: {
    fr: 'Une délibération est créée quand le président proclame le résultat d’un vote, ou quand le conseil prend acte d’un point.',
    en: 'A resolution is created when the chair announces the result of a vote, or when the council takes note of an item.',
  },
  historical: { fr: 'Délibération saisie d’après un document', en: 'Resolution entered from a document' },
  rehearsal: {
    fr: 'Essai : exemple, sans valeur juridique',
    en: 'Test: example with no legal effect',
  },
  real: { fr: 'Délibération', en: 'Resolution' },
  read: { fr: 'Lire la délibération', en: 'Read the resolution' },
  unknown: { fr: 'non connu', en: 'not known' },
  unknownDate: { fr: 'jour non connu', en: 'exact date unknown' },
  between: {
    fr: (after: string, before: string) => `entre le ${after} et le ${before}`,
    en: (after: string, before: string) => `between ${after} and ${before}`,
  },
  about: {
    fr: (count: number) => `environ ${counted(count, 'fr', 'minute')}`,
    en: (count: number) => `about ${counted(count, 'en', 'minute')}`,
  },
  exactly: {
    fr: (count: number) => (count < 2 ? `${count} minute` : `${count} minutes`),
    en: (count: number) => (count === 1 ? `${count} minute` : `${count} minutes`),
  },
  result: { fr: 'Le résultat', en: 'The result' },
  adopted: {
    fr: (title: string, pledges: number) =>
      `L’assemblée a adopté « ${title} »${pledges > 0 ? `, avec ${counted(pledges, 'fr', 'engagement')}` : ''}.`,
    en: (title: string, pledges: number) =>
      `The assembly adopted “${title}”${pledges > 0 ? `, with ${counted(pledges, 'en', 'commitment')}` : ''}.`,
  },
  notAdopted: {
    fr: (title: string) => `L’assemblée n’a pas adopté « ${title} ».`,
    en: (title: string) => `The assembly did not adopt “${title}”.`,
  },
  votedPledge: { fr: 'Voté', en: 'Voted' },
  markedCount: { fr: 'chiffre', en: 'count' },
  countFor: { fr: 'Pour', en: 'For' },
  countAgainst: { fr: 'Contre', en: 'Against' },
  countAbstain: { fr: 'Abstentions', en: 'Abstentions' },
  noGuess: {
    fr: 'Totem n’estime pas les chiffres absents de la source. Le nombre de voix « pour » ne peut pas être déduit sans le nombre de présents et de pouvoirs.',
    en: 'Totem does not estimate figures missing from the source. The votes in favour cannot be worked out without the number of members present and the number of proxies.',
  },
  noNames: {
    fr: 'Le vote de chaque membre n’est pas enregistré ici.',
    en: 'How each member voted, or who abstained, is not recorded here.',
  },
  noSides: {
    fr: 'Pour une nomination, les voix sont comptées par candidat, à chaque tour.',
    en: 'For an appointment, votes are counted by candidate in each round.',
  },
  noBallot: {
    fr: 'Il n’y a pas eu de scrutin, car il n’y avait qu’une candidature (L2121-21 CGCT).',
    en: 'There was only one candidate, so no ballot was held (L2121-21 CGCT).',
  },
  attendance: { fr: 'Chiffres de la séance', en: 'Meeting figures' },
  quorumArticle: {
    fr: 'Quorum : plus de la moitié des membres en exercice, sans compter les pouvoirs (L2121-17 CGCT).',
    en: 'Quorum: more than half of the members in office, excluding proxies (L2121-17 CGCT).',
  },
  castArticle: {
    fr: 'Les abstentions ne sont pas des suffrages exprimés (L2121-20 CGCT). Les présents et les représentés comprennent ceux qui ne prennent pas part au vote.',
    en: 'Abstentions do not count as votes cast (L2121-20 CGCT). Those present and represented include those who take no part in the vote.',
  },
  act: { fr: 'Informations sur l’acte', en: 'Details' },
  date: { fr: 'Date', en: 'Date' },
  number: { fr: 'Numéro', en: 'Number' },
  matter: { fr: 'Matière (ACTES)', en: 'Subject (ACTES)' },
  mode: { fr: 'Mode de scrutin', en: 'Voting method' },
  noBallotMode: {
    fr: 'sans scrutin : une seule candidature (L2121-21 CGCT)',
    en: 'without a ballot: only one candidate (L2121-21 CGCT)',
  },
  notedMode: { fr: 'sans vote : le conseil prend acte', en: 'without a vote: the council takes note' },
  assembly: { fr: 'Assemblée', en: 'Assembly' },
  sitting: { fr: 'Séance', en: 'Meeting' },
  sittingItem: {
    fr: (title: string, rank: number) => `${title}, point ${rank}`,
    en: (title: string, rank: number) => `${title}, item ${rank}`,
  },
  debate: { fr: 'La présentation et le débat', en: 'Presentation and debate' },
  rapporteur: { fr: 'Rapporteur', en: 'Rapporteur' },
  presentation: { fr: 'Présentation', en: 'Presentation' },
  total: { fr: 'Durée totale', en: 'Total duration' },
  spoke: {
    fr: { for: 'Ont parlé pour', reservations: 'Ont émis des réserves', against: 'Ont parlé contre' },
    en: { for: 'Spoke in favour', reservations: 'Had reservations', against: 'Spoke against' },
  },
  stages: {
    fr: { decided: 'Décision', numbered: 'Numéro', published: 'Publication', sent: 'Préfecture' },
    en: { decided: 'Decision', numbered: 'Number', published: 'Publication', sent: 'Préfecture' },
  },
  positions: { fr: 'Positions des groupes', en: 'Group positions' },
  positionsLead: {
    fr: 'Ces positions sont celles exprimées pendant le débat. Elles n’indiquent pas le vote des membres.',
    en: 'These positions were stated during the debate. They do not show how members voted.',
  },
  positionsCaption: { fr: 'Position de chaque groupe', en: 'Position of each group' },
  positionsNone: {
    fr: 'Les positions des groupes n’ont pas été relevées pour cette délibération.',
    en: 'The groups’ positions were not recorded for this resolution.',
  },
  group: { fr: 'Nom du groupe dans la source', en: 'Group name in the source' },
  position: { fr: 'Position', en: 'Position' },
  ownGroup: { fr: 'Groupe', en: 'Group' },
  takenToBe: { fr: 'Groupe correspondant (déduit)', en: 'Matching group (inferred)' },
  seatsAsOf: { fr: (day: string) => `Sièges au ${day}`, en: (day: string) => `Seats on ${day}` },
  seats: { fr: 'Sièges', en: 'Seats' },
  followMoney: {
    fr: 'Voir le détail des engagements financiers',
    en: 'View the funding commitments',
  },
  publicMoney: {
    fr: 'motif invoqué : l’emploi de l’argent public',
    en: 'reason given: the use of public money',
  },
  commitments: { fr: 'Engagements de l’assemblée', en: 'The assembly’s commitments' },
  unknownTitle: { fr: 'Informations manquantes', en: 'Missing information' },
  notKnown: {
    fr: (things: readonly string[]) => `Ne sont pas connus : ${things.join(', ')}.`,
    en: (things: readonly string[]) => `Not known: ${things.join(', ')}.`,
  },
  notes: { fr: 'Remarques', en: 'Remarks' },
  sources: { fr: 'Sources', en: 'Sources' },
  thread: { fr: 'Du dossier au financement', en: 'From application to funding' },
  mission: { fr: 'L’équipe locale et son totem', en: 'The local team and its building' },
  threadFile: { fr: 'Dossier', en: 'Application' },
  threadFileName: { fr: 'La candidature', en: 'The application' },
  threadVote: { fr: 'Vote', en: 'Vote' },
  threadEuro: { fr: 'Financement', en: 'Funding' },
  threadEuroUnknown: { fr: 'montant non connu', en: 'amount not known' },
  subject: { fr: 'Voir la candidature', en: 'View the application' },
  extract: { fr: 'Lire l’extrait', en: 'Read the extract' },
  extractPdf: { fr: 'Extrait (PDF)', en: 'Extract (PDF)' },
  data: { fr: 'En données ouvertes', en: 'As open data' },
  rowExported: {
    fr: 'Cette délibération figure dans le fichier SCDL délibérations 2.1.5.',
    en: 'This resolution is included in the SCDL délibérations 2.1.5 file.',
  },
  rowRefused: {
    fr: 'Cette délibération ne figure pas dans le fichier SCDL délibérations 2.1.5, car un champ obligatoire manque :',
    en: 'This resolution is not in the SCDL délibérations 2.1.5 file because a required field is missing:',
  },
  whyNoRow: {
    fr: (count: number) =>
      `Pas dans le fichier SCDL : ${count} champ${count > 1 ? 's' : ''} manque${count > 1 ? 'nt' : ''}`,
    en: (count: number) => `Not in the SCDL file: ${count} field${count > 1 ? 's are' : ' is'} missing`,
  },
  jsonHasAll: {
    fr: 'Toutes les délibérations, même incomplètes (JSON)',
    en: 'All resolutions, including incomplete ones (JSON)',
  },
  csvFile: { fr: 'Fichier SCDL (CSV)', en: 'SCDL file (CSV)' },
  csvRehearsal: {
    fr: 'Délibérations d’essai au format SCDL (CSV)',
    en: 'Test resolutions in SCDL format (CSV)',
  },
  csvEmpty: {
    fr: 'Le fichier SCDL n’a pas de ligne pour l’instant. Le standard exige une date, un numéro, une matière et un SIRET. Les champs manquants sont indiqués sous chaque délibération.',
    en: 'The SCDL file is empty for now. The standard requires a date, a number, a subject and a SIRET. Missing fields are listed under each resolution.',
  },
  numberIt: { fr: 'Numéroter et classer', en: 'Number and classify' },
  complete: { fr: 'Compléter d’après une source', en: 'Add details from a source' },
  versions: { fr: 'Historique des modifications', en: 'Change history' },
  before: { fr: 'Avant :', en: 'Before:' },
  now: { fr: 'Maintenant :', en: 'Now:' },
  version: {
    fr: (number: number) => `Version ${number} :`,
    en: (number: number) => `Version ${number}:`,
  },
  journal: { fr: 'Voir dans le journal', en: 'View in the audit log' },
} as const;

export const standingWords: Readonly<Record<DeliberationStanding | 'outside' | 'imported', Said>> = {
  imported: { fr: 'Reprise du site du territoire', en: 'Imported from the territory’s site' },
  outside: { fr: 'Saisie par l’équipe, d’après le PDF signé', en: 'Entered by the team from the signed PDF' },
  historical: deliberationWords.historical,
  rehearsal: deliberationWords.rehearsal,
  real: deliberationWords.real,
};

export const outcomeWords = {
  adopted: { fr: 'Adoptée', en: 'Adopted' },
  rejected: { fr: 'Rejetée', en: 'Rejected' },
  not_adopted: { fr: 'Non adoptée', en: 'Not adopted' },
  noted: { fr: 'Prise d’acte', en: 'Noted' },
  appointed: { fr: 'Nomination', en: 'Appointment' },
} as const;

export const positionWords: Readonly<Record<PositionName, Said>> = {
  for: { fr: 'pour', en: 'for' },
  against: { fr: 'contre', en: 'against' },
  reservations: { fr: 'réserves', en: 'reservations' },
  not_mentioned: { fr: 'non mentionné par la source', en: 'not mentioned by the source' },
};

export const markWords: Readonly<Record<Mark, Said>> = {
  S: { fr: 'lu dans la source', en: 'read in the source' },
  P: { fr: 'lu dans la presse', en: 'read in the press' },
  I: { fr: 'déduit', en: 'inferred' },
  '?': { fr: 'non établi', en: 'not established' },
};

export const blockWords: Readonly<Record<BlockLine, Said>> = {
  inOffice: { fr: 'Membres en exercice', en: 'Members in office' },
  quorum: { fr: 'Quorum requis', en: 'Quorum required' },
  present: { fr: 'Présents', en: 'Present' },
  represented: { fr: 'Représentés (pouvoirs)', en: 'Represented (proxies)' },
  voters: { fr: 'Votants', en: 'Voters' },
  cast: { fr: 'Suffrages exprimés', en: 'Votes cast' },
  for: { fr: 'Pour', en: 'For' },
  against: { fr: 'Contre', en: 'Against' },
  abstain: { fr: 'Abstentions', en: 'Abstentions' },
  blank: { fr: 'Votes blancs', en: 'Blank votes' },
  null: { fr: 'Votes nuls', en: 'Spoilt votes' },
  notTakingPart: { fr: 'Ne prennent pas part', en: 'Not taking part' },
};

export const unknownWords: Readonly<Record<Unknown, Said>> = {
  DATE: { fr: 'le jour de la délibération', en: 'the date of the resolution' },
  NUMBER: { fr: 'son numéro', en: 'its number' },
  MATTER: { fr: 'sa matière dans la nomenclature ACTES', en: 'its ACTES subject category' },
  SIRET: { fr: 'le SIRET de l’assemblée', en: 'the SIRET of the assembly' },
  MODE: { fr: 'le mode de scrutin', en: 'the voting method' },
  IN_OFFICE: { fr: 'le nombre de membres en exercice', en: 'the number of members in office' },
  PRESENT: { fr: 'le nombre de présents', en: 'the number present' },
  REPRESENTED: { fr: 'le nombre de représentés', en: 'the number represented' },
  FOR: { fr: 'le nombre de voix pour', en: 'the number of votes for' },
  AGAINST: { fr: 'le nombre de voix contre', en: 'the number of votes against' },
  ABSTAIN: { fr: 'le nombre d’abstentions', en: 'the number of abstentions' },
  PRESENTATION: { fr: 'la durée de la présentation', en: 'how long the presentation took' },
  TOTAL: { fr: 'la durée totale', en: 'the total duration' },
  POSITIONS: {
    fr: 'la position des groupes que la source ne mentionne pas',
    en: 'the position of the groups that the source does not mention',
  },
};

/** The forms of the secretariat: number, matter, SIRET. The keys in capitals are the codes of the refusals. */
export const deliberationFormWords = {
  council: { fr: 'Le conseil', en: 'The council' },
  deliberations: { fr: 'Délibérations', en: 'Resolutions' },
  numberTitle: { fr: 'Numéroter et classer', en: 'Number and classify' },
  numberLead: {
    fr: 'Pour figurer dans le fichier SCDL, une délibération doit avoir un numéro, une matière, une date et le SIRET de l’assemblée.',
    en: 'To be included in the SCDL file, a resolution needs a number, a subject, a date and the assembly’s SIRET.',
  },
  number: { fr: 'Numéro de la délibération', en: 'Resolution number' },
  numberHint: {
    fr: 'Le numéro est modifiable jusqu’à la publication. Utilisez au plus 15 caractères : lettres, chiffres, points ou tirets. Si une autre délibération non publiée a reçu ce numéro automatiquement, les deux numéros sont échangés.',
    en: 'It can be changed until publication. Use up to 15 letters, digits, dots or dashes. If another unpublished resolution was given this number automatically, the two numbers are swapped.',
  },
  numbered: {
    fr: (number: string) => `Numéro : ${number}. Il ne peut plus être modifié.`,
    en: (number: string) => `Number: ${number}. It cannot be changed.`,
  },
  matter: { fr: 'Matière de la nomenclature ACTES', en: 'Subject (ACTES classification)' },
  matterHint: {
    fr: 'Pour le soutien à une candidature, choisissez 7.5 si une aide est accordée, 9.4 s’il s’agit d’un vœu, sinon le thème concerné.',
    en: 'For a resolution supporting an application, choose 7.5 if it awards money or 9.4 if it only expresses support. Otherwise, choose the relevant theme.',
  },
  sourceTitle: { fr: 'Document source', en: 'Source document' },
  sourceTitleHint: {
    fr: 'Par exemple : registre des délibérations, ou avis de situation Sirene.',
    en: 'For example: register of resolutions, or Sirene status notice.',
  },
  sourceUrl: { fr: 'Lien vers ce document', en: 'Link to this document' },
  save: { fr: 'Enregistrer', en: 'Save' },
  completeTitle: { fr: 'Compléter d’après une source', en: 'Add details from a source' },
  completeLead: {
    fr: 'Ajoutez les informations d’un procès-verbal ou d’un registre, avec leur source. La version précédente reste consultable. Laissez vide ce que la source n’indique pas.',
    en: 'Add information from minutes or a register, with its source. The previous version stays available. Leave blank anything the source does not give.',
  },
  date: { fr: 'Date de la délibération', en: 'Date of the resolution' },
  dateHint: { fr: 'Par exemple : 31/12/2026.', en: 'For example: 31 Dec 2026.' },
  wordingFr: { fr: 'Résultat, en français', en: 'Result, in French' },
  wordingEn: { fr: 'Résultat, en anglais', en: 'Result, in English' },
  reason: { fr: 'Motif de la modification', en: 'Reason for the change' },
  reasonHint: {
    fr: 'Ce motif est public : ne nommez personne. Par exemple : « procès-verbal retrouvé ».',
    en: 'The reason is public, so do not name anyone. For example: "minutes found".',
  },
  onRecord: {
    fr: (value: string) => `Enregistré : ${value}`,
    en: (value: string) => `On record: ${value}`,
  },
  unknown: { fr: 'non connu', en: 'not known' },
  siretTitle: { fr: 'SIRET de l’assemblée', en: 'SIRET of the assembly' },
  siretLead: {
    fr: 'Saisissez les quatorze chiffres du SIRET : le SIREN (9 chiffres) puis le NIC (5 chiffres). Il est obligatoire pour le fichier SCDL.',
    en: 'Enter the 14 digits of the SIRET: the SIREN (9 digits) then the NIC (5 digits). The SCDL file requires it.',
  },
  siret: { fr: 'SIRET', en: 'SIRET' },
  REQUIRED: { fr: 'Remplissez ce champ.', en: 'Fill in this field.' },
  WORDING_REQUIRED: {
    fr: 'Saisissez le résultat dans les deux langues.',
    en: 'Enter the result in both languages.',
  },
  REASON_REQUIRED: { fr: 'Saisissez le motif de la modification.', en: 'Enter the reason for the change.' },
  SOURCE_TITLE_REQUIRED: {
    fr: 'Saisissez le titre du document source.',
    en: 'Enter the title of the source document.',
  },
  SIRET_REQUIRED: { fr: 'Saisissez le SIRET.', en: 'Enter the SIRET.' },
  TOO_LONG: { fr: 'Ce texte est trop long.', en: 'This is too long.' },
  URL_INVALID: {
    fr: 'Saisissez un lien qui commence par https:// ou http://.',
    en: 'Enter a link that starts with https:// or http://.',
  },
  NUMBER_EMPTY: { fr: 'Saisissez le numéro de la délibération.', en: 'Enter the resolution number.' },
  NUMBER_OVER_15_CHARACTERS: {
    fr: 'Le numéro dépasse 15 caractères : la préfecture le refuserait. Saisissez un numéro plus court.',
    en: 'The préfecture does not accept numbers over 15 characters. Enter a shorter number.',
  },
  NUMBER_TAKEN: {
    fr: 'Une autre délibération de cette assemblée porte déjà ce numéro, ou un numéro qui serait identique dans le format de la préfecture. Choisissez un autre numéro.',
    en: 'Another resolution of this assembly already has this number, or one that would be identical in the préfecture’s format. Choose another number.',
  },
  NUMBER_PUBLISHED: {
    fr: 'Cette délibération est publiée. Pour corriger son numéro, ajoutez un rectificatif depuis la page de la délibération.',
    en: 'This resolution is published: to change its number, add a correction from the resolution’s page.',
  },
  MATTER_REQUIRED: {
    fr: 'Choisissez une matière de la nomenclature.',
    en: 'Choose a subject from the list.',
  },
  MATTER_CHANGED: {
    fr: 'La matière a été choisie par quelqu’un d’autre entre-temps : comparez, puis enregistrez de nouveau.',
    en: 'Someone else has just chosen a subject. Check it, then save again.',
  },
  matterNone: { fr: 'Choisir une matière', en: 'Choose a subject' },
  matterNow: {
    fr: (code: string, name: string) => `Matière enregistrée : ${code} ${name}.`,
    en: (code: string, name: string) => `Saved subject: ${code} ${name}.`,
  },
  SOURCE_REQUIRED: {
    fr: 'Indiquez le document source de ce numéro : la délibération n’a pas été votée dans Totem.',
    en: 'Enter the source document for this number, as the resolution was not voted on in Totem.',
  },
  COUNT_INVALID: {
    fr: 'Saisissez un nombre entier de 0 à 999, ou laissez vide si la source ne l’indique pas.',
    en: 'Enter a whole number from 0 to 999, or leave blank if the source does not give it.',
  },
  DATE_INVALID: {
    fr: 'Saisissez une date valide, par exemple 31/12/2026.',
    en: 'Enter a valid date, for example 31 Dec 2026.',
  },
  DATE_FUTURE: { fr: 'La date ne peut pas être dans le futur.', en: 'The date cannot be in the future.' },
  PRESENT_OVER_IN_OFFICE: {
    fr: 'Il y a plus de présents que de membres en exercice.',
    en: 'There are more members present than in office.',
  },
  REPRESENTED_OVER_PRESENT: {
    fr: 'Il y a plus de pouvoirs que de membres présents. Chaque membre ne peut détenir qu’un pouvoir (L2121-20 CGCT).',
    en: 'There are more proxies than members present. Each member can hold only one proxy (L2121-20 CGCT).',
  },
  VOTERS_OVER_PRESENT: {
    fr: 'Il y a plus de voix que de membres pouvant voter.',
    en: 'There are more votes than members who could vote.',
  },
  CHANGED_MEANWHILE: {
    fr: 'Quelqu’un d’autre a complété cette délibération entre-temps. Les valeurs enregistrées sont affichées sous chaque champ. Comparez-les, puis enregistrez de nouveau.',
    en: 'Someone else has just edited this resolution. The saved values are shown under each field. Compare them, then save again.',
  },
  SIRET_PATTERN: { fr: 'Un SIRET a quatorze chiffres.', en: 'A SIRET has fourteen digits.' },
  SIRET_LUHN: {
    fr: 'La clé de contrôle de ce SIRET est incorrecte. Vérifiez les chiffres.',
    en: 'The check digit of this SIRET is incorrect. Check the digits.',
  },
} as const;
