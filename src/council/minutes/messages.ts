import type { Lang, Said } from '#kit/base/i18n.ts';
import { citation } from '../core/wording.rules.ts';
import { excusesFinal } from '../model/messages.ts';
import {
  type MinutesField,
  type MinutesState,
  type RecordRefusalCode,
  recordArticles,
} from './checks.rules.ts';
import type { Examined } from './examined.rules.ts';

/** What the pages of the record say: secretaries, minutes, their adoption, the list of deliberations examined. */
export const recordWords = {
  notInDemo: {
    fr: 'Ce procès-verbal cite de vraies personnes. Il n’est pas accessible en démonstration.',
    en: 'These minutes name real people and are not available in the demo.',
  },
  after: { fr: 'Après la séance', en: 'After the meeting' },
  minutes: { fr: 'Procès-verbal', en: 'Minutes' },
  draftMinutes: { fr: 'Projet de procès-verbal', en: 'Draft minutes' },
  secretaries: { fr: 'Secrétaires de séance', en: 'Meeting secretaries' },
  secretariesAre: {
    fr: (who: string) => `Secrétaires de séance : ${who} (L2121-15 CGCT).`,
    en: (who: string) => `Meeting secretaries: ${who} (L2121-15 CGCT).`,
  },
  noSecretary: {
    fr: 'Secrétaires de séance : personne n’est encore nommé (L2121-15 CGCT).',
    en: 'No meeting secretary has been appointed yet (L2121-15 CGCT).',
  },
  nameThem: { fr: 'Nommer les secrétaires', en: 'Appoint the secretaries' },
  secretariesLead: {
    fr: 'Au début de la séance, le conseil nomme un ou plusieurs secrétaires parmi ses membres (L2121-15 CGCT). Une nouvelle nomination remplace la précédente, qui reste au journal.',
    en: 'At the start of the meeting, the council appoints one or more members as secretaries (L2121-15 CGCT). A new appointment replaces the previous one, which stays in the audit log.',
  },
  seats: { fr: 'Secrétaire de séance', en: 'Meeting secretary' },
  lateChair: { fr: 'Présidence de séance', en: 'Chair of the meeting' },
  lateChairHint: {
    fr: 'Aucun président n’était présent. Indiquez qui a présidé la séance, si ce n’est pas déjà fait : le procès-verbal doit le nommer.',
    en: 'No president attended. Say who chaired the meeting, unless that is already recorded: the minutes must name them.',
  },
  moreSecretaries: { fr: 'Ajouter des secrétaires', en: 'Add more secretaries' },
  otherSecretary: { fr: (rank: number) => `Secrétaire ${rank}`, en: (rank: number) => `Secretary ${rank}` },
  listed: { fr: 'Délibérations examinées', en: 'Resolutions considered' },
  listedLead: {
    fr: 'Tout ce que le conseil a examiné dans cette séance : adopté, mais aussi rejeté, retiré ou reporté (L2121-25 CGCT).',
    en: 'Every item the council considered at this meeting, whether adopted, rejected, withdrawn or postponed (L2121-25 CGCT).',
  },
  online: {
    fr: (day: string, due: string) => `En ligne depuis le ${day}. Date limite de publication : ${due}.`,
    en: (day: string, due: string) => `Online since ${day}. Publication deadline: ${due}.`,
  },
  nothingExamined: { fr: 'Aucun point n’a été examiné.', en: 'No items were considered.' },
  notReached: {
    fr: (ranks: string) => `Points non examinés : ${ranks}.`,
    en: (ranks: string) => `Agenda items not considered: ${ranks}.`,
  },
  item: { fr: 'Point', en: 'Item' },
  object: { fr: 'Objet', en: 'Subject' },
  fate: { fr: 'Décision', en: 'Decision' },
  pdf: { fr: 'PDF', en: 'PDF' },
  rtf: { fr: 'Texte modifiable (RTF)', en: 'Editable text (RTF)' },
  back: { fr: 'Retour à la séance', en: 'Back to the meeting' },
  minutesLead: {
    fr: 'Le projet reprend les notes, les textes des délibérations et ce qui a été saisi pendant la séance.',
    en: 'The draft is built from the notes, the texts of the resolutions and what was recorded during the meeting.',
  },
  missing: { fr: 'Mentions obligatoires', en: 'Mandatory fields' },
  nothingMissing: {
    fr: 'Les douze mentions obligatoires sont renseignées (L2121-15 CGCT).',
    en: 'All twelve mandatory fields are complete (L2121-15 CGCT).',
  },
  missingCount: {
    fr: (count: number) => `Il manque ${count} mention${count > 1 ? 's' : ''} sur douze (L2121-15 CGCT).`,
    en: (count: number) =>
      `${count} of the twelve fields ${count > 1 ? 'are' : 'is'} missing (L2121-15 CGCT).`,
  },
  atItem: { fr: (rank: number) => `point ${rank}`, en: (rank: number) => `item ${rank}` },
  byItem: { fr: 'Point par point', en: 'Item by item' },
  byItemHint: {
    fr: 'Résumez les points qui ont donné lieu à un débat. Pour les autres, le procès-verbal indique qu’aucune prise de parole n’a été relevée.',
    en: 'Summarise the items that were debated. For the others, the minutes say that no speech was recorded.',
  },
  excused: { fr: 'Absents excusés', en: 'Apologies for absence' },
  excusedHint: {
    fr: 'Les membres qui ont annoncé leur absence en réponse à la convocation sont déjà cochés. Vérifiez cette liste avant de publier les extraits.',
    en: 'Members who replied to the meeting notice that they would be absent are already ticked. Check this list before you publish the extracts.',
  },
  excusesFinal: {
    fr: (who: string) => `${who && `Absents excusés : ${who}. `}${excusesFinal.fr}`,
    en: (who: string) => `${who && `Apologies for absence: ${who}. `}${excusesFinal.en}`,
  },
  saveAll: { fr: 'Enregistrer le brouillon', en: 'Save the draft' },
  unwritten: {
    fr: 'Le texte adopté manque : le procès-verbal ne donne que l’objet et la note de ces points. Rédigez leurs articles avant de l’arrêter (L2121-15 CGCT).',
    en: 'The adopted text is missing: the minutes only give the subject and the note of these items. Write their articles before you finalise them (L2121-15 CGCT).',
  },
  outdated: {
    fr: 'Un amendement a été adopté après la dernière modification de ces textes. Le procès-verbal donne le texte initial et l’amendement.',
    en: 'An amendment was adopted after these texts were last saved. The minutes give the original text and the amendment.',
  },
  allTexts: { fr: 'Tous les textes sur une page', en: 'All texts on one page' },
  changedSince: {
    fr: 'Le brouillon a changé depuis la dernière version arrêtée. Arrêtez-le de nouveau pour que ces changements soient soumis au conseil.',
    en: 'The draft has changed since the last finalised version. Finalise it again to submit these changes to the council.',
  },
  draftPdf: { fr: 'Relire le brouillon (PDF)', en: 'Read the draft (PDF)' },
  preview: { fr: 'Aperçu du projet', en: 'Preview of the draft' },
  settle: { fr: 'Arrêter le projet', en: 'Finalise the draft' },
  settleBlocked: {
    fr: 'Disponible une fois la séance levée et toutes les mentions obligatoires renseignées.',
    en: 'Available once the meeting is closed and all mandatory fields are complete.',
  },
  settleHint: {
    fr: 'Cette version sera conservée telle quelle et proposée à l’ordre du jour de la prochaine séance. Vous pouvez en arrêter une autre jusqu’à l’adoption.',
    en: 'This version will be kept unchanged and proposed for the next meeting’s agenda. You can finalise another one until the minutes are adopted.',
  },
  versions: { fr: 'Versions arrêtées', en: 'Finalised versions' },
  version: { fr: (version: number) => `Version ${version}`, en: (version: number) => `Version ${version}` },
  settledAt: {
    fr: (version: number, at: string) => `Version ${version}, arrêtée le ${at}`,
    en: (version: number, at: string) => `Version ${version}, finalised on ${at}`,
  },
  print: { fr: 'Empreinte SHA-256 du texte', en: 'SHA-256 checksum of the text' },
  noVersion: { fr: 'Aucune version n’est arrêtée.', en: 'No version has been finalised.' },
  adopt: { fr: 'Enregistrer l’adoption', en: 'Record the adoption' },
  adoptTitle: { fr: 'Adoption du procès-verbal', en: 'Adoption of the minutes' },
  adoptLead: {
    fr: (version: number) =>
      `La version ${version} est soumise au conseil au début d’une prochaine séance. Le conseil l’adopte et peut demander des corrections (L2121-15 CGCT). Elle n’est ensuite plus modifiable.`,
    en: (version: number) =>
      `Version ${version} is submitted at the start of a later meeting. The council adopts it and may request corrections (L2121-15 CGCT). After that it cannot be edited.`,
  },
  correctAdoption: {
    fr: 'Corriger l’adoption ou une date de signature',
    en: 'Correct the adoption or a signature date',
  },
  correctAdoptionLead: {
    fr: 'Vous pouvez corriger une erreur de saisie tant que la dernière signature n’est pas enregistrée. Le texte adopté ne change pas.',
    en: 'You can correct a mistake until the last signature is recorded. The adopted text does not change.',
  },
  adoptionFinal: {
    fr: 'Le procès-verbal est publié. L’adoption et les dates de signature ne sont plus modifiables.',
    en: 'The minutes are published. The adoption and the signature dates cannot be changed.',
  },
  lastSignature: {
    fr: 'Vérifiez l’adoption et les dates avant d’enregistrer la dernière signature. Elles ne seront plus modifiables.',
    en: 'Check the adoption and the dates before you record the last signature. You cannot change them afterwards.',
  },
  adopting: { fr: 'Séance d’adoption', en: 'Meeting that adopted the minutes' },
  choose: { fr: 'Choisir une séance', en: 'Choose a meeting' },
  noLater: {
    fr: 'Aucune séance n’a été ouverte depuis. Vous pourrez enregistrer l’adoption lors d’une prochaine séance.',
    en: 'No later meeting has opened yet. Record the adoption during a later meeting.',
  },
  corrections: { fr: 'Corrections demandées', en: 'Corrections requested' },
  correctionsHint: {
    fr: 'Elles sont jointes au texte, qui reste tel qu’il a été arrêté.',
    en: 'Corrections are attached to the minutes. The finalised text itself does not change.',
  },
  voteHint: {
    fr: 'Si le conseil a voté, saisissez les trois nombres. Sinon, laissez-les vides.',
    en: 'If the council voted, enter all three numbers. Otherwise leave them blank.',
  },
  for: { fr: 'Pour', en: 'For' },
  against: { fr: 'Contre', en: 'Against' },
  abstain: { fr: 'Abstentions', en: 'Abstentions' },
  adoptedBy: {
    fr: (sitting: string, day: string) => `Adopté lors d’une séance ultérieure : ${sitting}, ${day}.`,
    en: (sitting: string, day: string) => `Adopted at a later meeting: ${sitting}, ${day}.`,
  },
  adoptedAt: {
    fr: (sitting: string) => `Adopté lors d’une séance ultérieure : ${sitting}.`,
    en: (sitting: string) => `Adopted at a later meeting: ${sitting}.`,
  },
  withoutVote: { fr: 'Sans vote.', en: 'Without a vote.' },
  withVote: {
    fr: (inFavour: number, against: number, abstain: number) =>
      `${inFavour} pour, ${against} contre, ${abstain} abstention${abstain > 1 ? 's' : ''}.`,
    en: (inFavour: number, against: number, abstain: number) =>
      `${inFavour} for, ${against} against, ${abstain} abstaining.`,
  },
  noCorrection: { fr: 'Sans correction.', en: 'No corrections.' },
  signatures: { fr: 'Signatures', en: 'Signatures' },
  signaturesHint: {
    fr: 'Le président et les secrétaires signent le procès-verbal adopté ; il devient public avec la dernière signature (L2121-15 CGCT).',
    en: 'The chair and the secretaries sign the adopted minutes. The minutes become public once everyone has signed (L2121-15 CGCT).',
  },
  president: { fr: 'président', en: 'president' },
  chairing: { fr: 'présidence de séance', en: 'chair' },
  secretary: { fr: 'secrétaire', en: 'secretary' },
  signed: {
    fr: (who: string, capacity: string, day: string) => `${who}, ${capacity}, signé le ${day}`,
    en: (who: string, capacity: string, day: string) => `${who}, ${capacity}, signed on ${day}`,
  },
  signature: {
    fr: (who: string, capacity: string, day: string) => `${who}, ${capacity} : signature le ${day}`,
    en: (who: string, capacity: string, day: string) => `${who}, ${capacity}, signed on ${day}`,
  },
  signedOn: {
    fr: (who: string, capacity: string) => `Date de signature par ${who} (${capacity})`,
    en: (who: string, capacity: string) => `Date signed by ${who} (${capacity})`,
  },
  recordSignatures: { fr: 'Enregistrer les signatures', en: 'Record the signatures' },
  save: { fr: 'Enregistrer', en: 'Save' },
  itemTitle: {
    fr: (rank: number) => `Procès-verbal, point ${rank}`,
    en: (rank: number) => `Minutes, item ${rank}`,
  },
  report: { fr: 'Rapport au vu duquel il a été délibéré', en: 'Report on which the decision was based' },
  reportHint: {
    fr: 'Numéro, titre et date du rapport. Par défaut, la note jointe à la convocation.',
    en: 'The report’s number, title and date. By default, the note sent with the meeting notice.',
  },
  summary: { fr: 'Teneur des discussions', en: 'Summary of the discussion' },
  summaryHint: {
    fr: 'Résumez les échanges, ou indiquez qu’il n’y a pas eu de débat. Les orateurs figurent déjà au procès-verbal.',
    en: 'Summarise what was said, or state that there was no debate. Speakers are already in the minutes.',
  },
  tooLong: { fr: 'Ce texte est trop long.', en: 'This text is too long.' },
  savedVersion: {
    fr: (version: number, at: string) => `Version ${version}, enregistrée le ${at}.`,
    en: (version: number, at: string) => `Version ${version}, saved on ${at}.`,
  },
  conflict: { fr: 'Un collègue a modifié ce texte entre-temps', en: 'A colleague has edited this text' },
  conflictLead: {
    fr: 'Votre texte n’est pas encore enregistré. Choisissez l’un des deux textes, ou fusionnez-les.',
    en: 'Your text is not saved yet. Choose one of the two texts, or merge them.',
  },
  mine: { fr: 'Votre texte', en: 'Your text' },
  theirs: { fr: 'Le texte enregistré', en: 'The saved text' },
  keepMine: { fr: 'Garder le mien', en: 'Keep mine' },
  keepTheirs: { fr: 'Garder le texte enregistré', en: 'Keep the saved text' },
  keepMerged: { fr: 'Enregistrer le texte fusionné', en: 'Save the merged text' },
  merged: { fr: 'Fusionner les deux textes', en: 'Merge both texts' },
  nothing: { fr: 'Non renseigné.', en: 'Not provided.' },
  closedToWriting: {
    fr: 'Le procès-verbal est adopté : le texte n’est plus modifiable (L2121-15 CGCT).',
    en: 'The minutes are adopted and can no longer be edited (L2121-15 CGCT).',
  },
  rehearsalFile: { fr: 'Exemple, sans valeur juridique.', en: 'Example only, with no legal effect.' },
  notSettled: {
    fr: 'Brouillon, non arrêté.',
    en: 'Draft, not finalised.',
  },
  projectFooter: {
    fr: (version: number) => `Projet, version ${version}, non encore adopté.`,
    en: (version: number) => `Draft, version ${version}, not adopted yet.`,
  },
  adoptedFooter: {
    fr: (version: number) => `Version ${version}, adoptée.`,
    en: (version: number) => `Version ${version}, adopted.`,
  },
} as const;

/** What the public is told of the minutes, on the page of the sitting. */
export const minutesStates: Readonly<Record<MinutesState, Said>> = {
  draft: {
    fr: 'Procès-verbal : en cours de rédaction. Il sera public une fois adopté lors d’une prochaine séance, puis signé.',
    en: 'Minutes: being written. They will be public once adopted at a later meeting and signed.',
  },
  settled: {
    fr: 'Procès-verbal : projet arrêté, pas encore adopté. Il sera public une fois adopté lors d’une prochaine séance, puis signé.',
    en: 'Minutes: draft finalised, not adopted yet. They will be public once adopted at a later meeting and signed.',
  },
  adopted: {
    fr: 'Procès-verbal : adopté, en cours de signature.',
    en: 'Minutes: adopted, being signed.',
  },
  published: { fr: 'Procès-verbal : adopté, signé et public.', en: 'Minutes: adopted, signed and public.' },
};

/** The twelve fields as people name them. */
export const fieldWords: Readonly<Record<MinutesField, Said>> = {
  TIME: { fr: 'la date et l’heure, de l’ouverture à la levée', en: 'date and time, from opening to close' },
  PRESIDENT: { fr: 'le président', en: 'the president' },
  PRESENT: { fr: 'les membres présents', en: 'the members present' },
  REPRESENTED: {
    fr: 'les membres représentés, avec le mandataire et la date de chaque pouvoir',
    en: 'the members represented, with each proxy’s holder and date',
  },
  SECRETARIES: { fr: 'le ou les secrétaires', en: 'the secretary or secretaries' },
  QUORUM: { fr: 'le quorum', en: 'the quorum' },
  AGENDA: { fr: 'l’ordre du jour', en: 'the agenda' },
  DELIBERATIONS: { fr: 'les délibérations', en: 'the resolutions' },
  REPORTS: {
    fr: 'les rapports au vu desquels elles ont été adoptées',
    en: 'the reports on which the resolutions were based',
  },
  REQUESTS: { fr: 'les demandes de scrutin particulier', en: 'the requests for a specific voting method' },
  BALLOTS: {
    fr: 'les résultats des scrutins, avec le nom des votants pour un scrutin public',
    en: 'the results of votes, with voters’ names for a roll-call vote',
  },
  DISCUSSIONS: { fr: 'la teneur des discussions', en: 'the summary of the discussions' },
};

export const fateWords: Readonly<Record<Examined, Said>> = {
  adopted: { fr: 'Adoptée', en: 'Adopted' },
  rejected: { fr: 'Rejetée', en: 'Rejected' },
  not_adopted: { fr: 'Non adoptée', en: 'Not adopted' },
  noted: { fr: 'Il en est pris acte', en: 'Noted' },
  appointed: { fr: 'Nomination', en: 'Appointment' },
  withdrawn: { fr: 'Retirée', en: 'Withdrawn' },
  postponed: { fr: 'Reportée', en: 'Postponed' },
};

const sentences: Readonly<Record<RecordRefusalCode, Said>> = {
  ALREADY_DONE: { fr: 'C’est déjà fait.', en: 'This is already done.' },
  SITTING_NOT_OPENED: {
    fr: 'La séance n’est pas encore ouverte. Nommez les secrétaires après l’ouverture.',
    en: 'The meeting has not opened yet. Appoint the secretaries once it opens.',
  },
  SITTING_NOT_CLOSED: {
    fr: 'La séance n’est pas levée.',
    en: 'The meeting is not closed.',
  },
  SEATS_MISSING: {
    fr: 'Choisissez au moins un secrétaire.',
    en: 'Choose at least one secretary.',
  },
  SEAT_UNKNOWN: {
    fr: 'Un de ces sièges est vacant ou n’existe pas.',
    en: 'One of these seats is vacant or does not exist.',
  },
  CHAIR_NEVER_CAME: {
    fr: 'Ce membre n’a pas été noté présent, ou s’est déporté de tous les points. Choisissez un autre membre.',
    en: 'This member is not recorded as present, or withdrew from every item. Choose another member.',
  },
  CHAIR_RECORDED: {
    fr: 'La présidence de cette séance ne se modifie pas ici.',
    en: 'The chair of this meeting cannot be changed here.',
  },
  SECRETARY_NEVER_CAME: {
    fr: 'Un de ces membres n’a pas été noté présent. Choisissez les secrétaires parmi les membres qui assistent à la séance.',
    en: 'One of these members is not recorded as present. A secretary must attend the meeting.',
  },
  NAMED_TWICE: { fr: 'Un membre est choisi deux fois.', en: 'The same member has been selected twice.' },
  NAMED_MEANWHILE: {
    fr: 'Quelqu’un vient de nommer des secrétaires. Vérifiez les noms, puis recommencez si nécessaire.',
    en: 'Someone else has just appointed secretaries. Check them, then try again if needed.',
  },
  MINUTES_INCOMPLETE: {
    fr: 'Il manque une ou plusieurs des douze mentions obligatoires.',
    en: 'One or more of the twelve mandatory fields is missing.',
  },
  SETTLED_MEANWHILE: {
    fr: 'Quelqu’un a arrêté une version du projet entre-temps : relisez-la.',
    en: 'Someone else has just finalised a version. Check it first.',
  },
  MINUTES_ADOPTED: {
    fr: 'Le procès-verbal est adopté : il n’est plus modifiable.',
    en: 'The minutes are adopted and can no longer be edited.',
  },
  EXCUSES_FINAL: excusesFinal,
  MINUTES_NOT_SETTLED: {
    fr: 'Aucune version du projet n’est arrêtée : il n’y a rien à adopter.',
    en: 'Finalise a version of the draft before recording its adoption.',
  },
  VERSION_NOT_LAST: {
    fr: 'Une version plus récente a été arrêtée. Relisez-la, puis enregistrez son adoption.',
    en: 'A newer version has been finalised. Check it, then record its adoption.',
  },
  NAMED_SINCE_SETTLED: {
    fr: 'Les secrétaires ont changé depuis cette version. Arrêtez une nouvelle version du projet.',
    en: 'The secretaries have changed since this version. Finalise a new one.',
  },
  ADOPTING_SITTING_UNKNOWN: {
    fr: 'Choisissez la séance qui a adopté le procès-verbal.',
    en: 'Choose the meeting that adopted the minutes.',
  },
  ADOPTING_SITTING_NOT_LATER: {
    fr: 'Choisissez une séance ouverte après la fin de celle-ci.',
    en: 'Choose a meeting that opened after this one closed.',
  },
  VOTES_INVALID: {
    fr: 'Saisissez un nombre entier de 0 à 999.',
    en: 'Enter a whole number from 0 to 999.',
  },
  VOTES_INCOMPLETE: {
    fr: 'Si le conseil a voté, saisissez les trois nombres : pour, contre et abstentions.',
    en: 'If the council voted, enter all three numbers: for, against and abstentions.',
  },
  NOT_ADOPTED_BY_VOTE: {
    fr: 'Ce résultat ne permet pas d’adopter le procès-verbal : il faut plus de voix pour que de voix contre.',
    en: 'The minutes cannot be adopted with this result. There must be more votes for than against.',
  },
  MINUTES_NOT_ADOPTED: {
    fr: 'Le procès-verbal n’est pas adopté.',
    en: 'The minutes have not been adopted yet.',
  },
  SIGNATURE_NOT_DUE: {
    fr: 'Seuls le président et les secrétaires de cette séance signent, une fois chacun.',
    en: 'Only the chair and the secretaries of this meeting sign, once each.',
  },
  SIGNATURE_DATE_MISSING: {
    fr: 'Saisissez la date d’au moins une signature.',
    en: 'Enter the date of at least one signature.',
  },
  WRITTEN_MEANWHILE: {
    fr: 'Un collègue vient de modifier un de ces textes. Enregistrez de nouveau.',
    en: 'A colleague has just edited one of these texts. Save again.',
  },
  ALREADY_SIGNED: { fr: 'Cette signature est déjà notée.', en: 'This signature is already recorded.' },
  DATE_INVALID: {
    fr: 'Saisissez une date, par exemple 31/12/2026.',
    en: 'Enter a date, for example 31/12/2026.',
  },
  DATE_TO_COME: { fr: 'Cette date est dans le futur.', en: 'This date is in the future.' },
  SIGNED_BEFORE_ADOPTION: {
    fr: 'La signature ne peut pas précéder l’adoption du procès-verbal.',
    en: 'The minutes cannot be signed before they are adopted.',
  },
  SENT_BEFORE_SITTING: {
    fr: 'La date d’envoi ne peut pas précéder la séance.',
    en: 'The date sent cannot be before the meeting.',
  },
  SENT_BEFORE_DECISION: {
    fr: 'La date d’envoi ne peut pas précéder la délibération.',
    en: 'The date sent cannot be before the resolution.',
  },
  RECEIVED_BEFORE_SENT: {
    fr: 'La date de réception ne peut pas précéder l’envoi.',
    en: 'The date received cannot be before the date sent.',
  },
  RECEIPT_PATTERN: {
    fr: 'Saisissez un identifiant au format 042-244200770-20220324-2022_00112-DE.',
    en: 'Enter an ID in the format 042-244200770-20220324-2022_00112-DE.',
  },
  RECEIPT_REQUIRED: {
    fr: 'Saisissez aussi l’identifiant de l’accusé de réception.',
    en: 'Also enter the receipt ID.',
  },
  RECEPTION_REQUIRED: {
    fr: 'Saisissez aussi la date de réception.',
    en: 'Also enter the date received.',
  },
  TRANSMITTED_MEANWHILE: {
    fr: 'Quelqu’un vient d’enregistrer la transmission à la préfecture. Vérifiez les informations et corrigez-les si nécessaire.',
    en: 'Someone else has just recorded this as sent to the préfecture. Check the details and correct them if needed.',
  },
  ALREADY_PUBLISHED: {
    fr: 'La délibération est déjà publiée.',
    en: 'The resolution is already published.',
  },
  AUTHOR_REQUIRED: {
    fr: 'Saisissez le prénom et le nom de l’auteur de l’acte.',
    en: 'Enter the author’s full name.',
  },
  CAPACITY_REQUIRED: { fr: 'Saisissez la qualité de l’auteur.', en: 'Enter the author’s position.' },
};

/** Every sentence with its article, by code. */
export const recordRefusals = Object.fromEntries(
  Object.entries(sentences).map(([code, sentence]) => {
    const article = recordArticles[code as RecordRefusalCode];
    const cited = (lang: Lang): string =>
      article === null ? sentence[lang] : `${sentence[lang]} (${citation(article, lang)})`;
    return [code, { fr: cited('fr'), en: cited('en') }];
  }),
) as Readonly<Record<RecordRefusalCode, Said>>;
