import type { Said } from '#kit/base/i18n.ts';
import type { DeliberationStanding } from '../model/deliberation.rules.ts';
import type { DeadlineKey, DeadlineRule, DeadlineState } from './deadlines.rules.ts';

/** What the pages of deadlines, transmission and publication say. */
export const deadlineWords = {
  title: { fr: 'Échéances après les séances', en: 'Deadlines after meetings' },
  lead: {
    fr: 'Les obligations légales après chaque séance, avec l’article, la date limite et la date de réalisation. Si la date de départ n’est pas connue, l’échéance n’est pas calculée.',
    en: 'The legal requirements after each meeting, with the relevant article of law, the deadline and the completion date. If the start date is not known, no deadline is calculated.',
  },
  none: { fr: 'Aucune séance levée.', en: 'No meeting has closed yet.' },
  late: {
    fr: (count: number) => `${count} échéance${count > 1 ? 's' : ''} dépassée${count > 1 ? 's' : ''}`,
    en: (count: number) => `${count} deadline${count === 1 ? '' : 's'} missed`,
  },
  nothingLate: { fr: 'Aucune échéance n’est dépassée.', en: 'No deadlines missed.' },
  closedOn: {
    fr: (day: string) => `Séance levée le ${day}.`,
    en: (day: string) => `Meeting closed on ${day}.`,
  },
  ofSitting: {
    fr: (title: string) => `Échéances de la séance « ${title} »`,
    en: (title: string) => `Deadlines for the meeting “${title}”`,
  },
  ofAct: {
    fr: (title: string) => `Échéances de la délibération « ${title} »`,
    en: (title: string) => `Deadlines for the resolution “${title}”`,
  },
  what: { fr: 'Échéance', en: 'Deadline' },
  from: { fr: 'À partir du', en: 'Start date' },
  due: { fr: 'Dernier jour', en: 'Last day' },
  state: { fr: 'État', en: 'Status' },
  metOn: { fr: 'Fait le', en: 'Done on' },
  notYet: { fr: 'pas encore', en: 'not yet' },
  nothingToDo: { fr: 'sans objet', en: 'not applicable' },
  unknown: { fr: 'non connu', en: 'not known' },
  sendTitle: { fr: 'Envoi aux conseillers municipaux', en: 'Copy to municipal councillors' },
  sendWhat: { fr: 'Document envoyé', en: 'Document sent' },
  examined_list: { fr: 'liste des délibérations examinées', en: 'list of resolutions considered' },
  minutes: { fr: 'procès-verbal', en: 'minutes' },
  sentOn: { fr: 'Date d’envoi', en: 'Date sent' },
  recordSending: { fr: 'Enregistrer cet envoi', en: 'Record as sent' },
  publicity: { fr: 'Publication et transmission', en: 'Publication and submission to the préfecture' },
  publicityLead: {
    fr: 'Une délibération est exécutoire une fois publiée et transmise à la préfecture (L2131-1 CGCT).',
    en: 'A resolution takes effect once it is published and sent to the préfecture (L2131-1 CGCT).',
  },
  manage: { fr: 'Publier et transmettre', en: 'Publish and send to the préfecture' },
  stampSent: {
    fr: (day: string) => `Envoyé en préfecture le ${day}`,
    en: (day: string) => `Sent to the préfecture on ${day}`,
  },
  stampReceived: {
    fr: (day: string) => `Reçu en préfecture le ${day}`,
    en: (day: string) => `Received by the préfecture on ${day}`,
  },
  stampPublished: { fr: (day: string) => `Publié le ${day}`, en: (day: string) => `Published on ${day}` },
  stampId: { fr: (id: string) => `ID : ${id}`, en: (id: string) => `ID: ${id}` },
  byAuthor: {
    fr: (name: string, capacity: string) => `Auteur de l’acte : ${name}, ${capacity} (R2131-1 CGCT).`,
    en: (name: string, capacity: string) => `Issued by ${name}, ${capacity} (R2131-1 CGCT).`,
  },
  notSent: { fr: 'Envoi en préfecture : non connu.', en: 'Date sent to the préfecture: not known.' },
  notReceived: {
    fr: 'Réception en préfecture : non connue.',
    en: 'Date received by the préfecture: not known.',
  },
  notPublished: {
    fr: 'Publication officielle : pas encore faite.',
    en: 'Not officially published yet.',
  },
  executory: {
    fr: (day: string) => `Exécutoire depuis le ${day} (L2131-1 CGCT).`,
    en: (day: string) => `In effect since ${day} (L2131-1 CGCT).`,
  },
  notExecutory: {
    fr: (missing: string) => `Pas encore exécutoire : il manque ${missing} (L2131-1 CGCT).`,
    en: (missing: string) => `Not in effect yet: awaiting ${missing} (L2131-1 CGCT).`,
  },
  publication: { fr: 'la publication', en: 'publication' },
  transmission: { fr: 'la transmission', en: 'submission to the préfecture' },
  and: { fr: ' et ', en: ' and ' },
  rehearsal: {
    fr: 'Essai : rien n’est envoyé à la préfecture, ces dates sont fictives.',
    en: 'Test: nothing is sent to the préfecture and these dates are fictitious.',
  },
  transmitTitle: { fr: 'Transmission à la préfecture', en: 'Submission to the préfecture' },
  transmitHint: {
    fr: 'Pour corriger, enregistrez de nouveau. Les saisies précédentes restent au journal.',
    en: 'To correct an entry, save it again. Earlier entries stay in the audit log.',
  },
  receivedOn: { fr: 'Date de réception', en: 'Date received' },
  receipt: { fr: 'Identifiant de l’accusé de réception', en: 'Receipt ID' },
  receiptHint: {
    fr: 'Par exemple 042-244200770-20220324-2022_00112-DE.',
    en: 'For example 042-244200770-20220324-2022_00112-DE.',
  },
  recordTransmission: { fr: 'Enregistrer la transmission', en: 'Record as sent' },
  publishTitle: { fr: 'Publication', en: 'Publication' },
  publishHint: {
    fr: 'La délibération sera mise en ligne à la date d’aujourd’hui, avec le nom et la qualité de son auteur (R2131-1 CGCT). L’extrait publié est définitif : notez d’abord la transmission pour qu’elle y figure.',
    en: 'The resolution will be published with today’s date and its author’s name and position (R2131-1 CGCT). The published extract is final. If you want it to show the date the resolution was sent to the préfecture, record that date first.',
  },
  author: { fr: 'Prénom et nom de l’auteur', en: 'Author’s full name' },
  capacity: { fr: 'Qualité', en: 'Position' },
  capacityHint: { fr: 'Par exemple : présidente, président, maire.', en: 'For example: president.' },
  publish: { fr: 'Publier', en: 'Publish' },
  deliberations: { fr: 'Délibérations', en: 'Resolutions' },
  minutesLink: { fr: 'Procès-verbal', en: 'Minutes' },
} as const;

export const deadlineNames: Readonly<Record<DeadlineKey, Said>> = {
  examined_list: {
    fr: 'Liste des délibérations examinées, affichée et en ligne',
    en: 'List of resolutions considered, displayed on the noticeboard and published online',
  },
  list_to_communes: {
    fr: 'Liste envoyée aux conseillers municipaux des communes membres',
    en: 'List sent to the municipal councillors of the member communes',
  },
  minutes_online: { fr: 'Procès-verbal adopté mis en ligne', en: 'Adopted minutes put online' },
  minutes_to_communes: {
    fr: 'Procès-verbal envoyé aux conseillers municipaux des communes membres',
    en: 'Minutes sent to the municipal councillors of the member communes',
  },
  act_online: {
    fr: 'Durée minimale de mise en ligne de la délibération',
    en: 'Minimum period the resolution stays online',
  },
  prefect_reference: {
    fr: 'Délai de recours du préfet (déféré)',
    en: 'Period in which the préfet can challenge the resolution in court',
  },
};

export const deadlineStates: Readonly<Record<DeadlineState, Said>> = {
  unknown: { fr: 'non connu', en: 'not known' },
  to_come: { fr: 'à faire', en: 'to be done' },
  met: { fr: 'fait', en: 'done' },
  met_late: { fr: 'fait en retard', en: 'done late' },
  late: { fr: 'en retard', en: 'late' },
  running: { fr: 'en cours', en: 'in progress' },
  over: { fr: 'terminée', en: 'ended' },
};

export const markWords: Readonly<Record<DeadlineRule['mark'], Said>> = {
  L: { fr: 'texte de la loi', en: 'stated in the law' },
  S: { fr: 'source secondaire', en: 'secondary source' },
  I: { fr: 'déduit', en: 'inferred' },
};

/** What an extract bears besides the deliberation itself. */
export const extractWords = {
  extract: { fr: 'Extrait', en: 'Extract' },
  assembly: { fr: 'Assemblée', en: 'Assembly' },
  date: { fr: 'Date', en: 'Date' },
  number: { fr: 'Numéro', en: 'Number' },
  matter: { fr: 'Matière', en: 'Category' },
  object: { fr: 'Objet', en: 'Subject' },
  rapporteur: { fr: 'Rapporteur', en: 'Rapporteur' },
  mode: { fr: 'Mode de scrutin', en: 'Voting method' },
  unknown: { fr: 'non connu', en: 'not known' },
  unknownDate: {
    fr: (after: string, before: string) => `non connue (entre le ${after} et le ${before})`,
    en: (after: string, before: string) => `not known (between ${after} and ${before})`,
  },
  noted: { fr: 'prise d’acte, sans vote', en: 'noted, without a vote' },
  members: { fr: 'Nombre de membres', en: 'Number of members' },
  decision: { fr: 'La délibération', en: 'The resolution' },
  recital: {
    fr: 'Vu le code général des collectivités territoriales, notamment ses articles L2121-17 (quorum), L2121-20 (majorité des suffrages exprimés) et L5211-1 ;',
    en: 'Having regard to the general code of local authorities, notably its articles L2121-17 (quorum), L2121-20 (majority of the votes cast) and L5211-1;',
  },
  // Nothing was put to the vote: no majority is cited.
  recitalNoted: {
    fr: 'Vu le code général des collectivités territoriales, notamment ses articles L2121-17 (quorum) et L5211-1 ;',
    en: 'Having regard to the general code of local authorities, notably its articles L2121-17 (quorum) and L5211-1;',
  },
  recitalAppointed: {
    fr: 'Vu le code général des collectivités territoriales, notamment ses articles L2121-17 (quorum), L2121-21 (nominations) et L5211-1 ;',
    en: 'Having regard to the general code of local authorities, notably its articles L2121-17 (quorum), L2121-21 (appointments) and L5211-1;',
  },
  positions: { fr: 'Ce que les groupes ont dit', en: 'What the groups said' },
  positionsNote: {
    fr: 'La position d’un groupe ne préjuge pas du vote de ses membres.',
    en: 'A group’s position does not show how its members voted.',
  },
  positionsCaption: { fr: 'Position de chaque groupe', en: 'Position of each group' },
  presentation: { fr: 'Présentation', en: 'Presentation' },
  total: { fr: 'Durée totale', en: 'Total duration' },
  group: { fr: 'Groupe', en: 'Group' },
  position: { fr: 'Position', en: 'Position' },
  sources: { fr: 'Sources', en: 'Sources' },
  sent: { fr: 'Envoyé en préfecture', en: 'Sent to the préfecture' },
  received: { fr: 'Reçu en préfecture', en: 'Received by the préfecture' },
  online: { fr: 'Mis en ligne', en: 'Put online' },
  author: { fr: 'Auteur de l’acte', en: 'Issued by' },
  actId: { fr: 'Identifiant de l’acte', en: 'Document ID' },
  executory: { fr: 'Exécutoire', en: 'In effect' },
  on: { fr: (day: string) => `le ${day}`, en: (day: string) => `on ${day}` },
  since: {
    fr: (day: string) => `depuis le ${day} (L2131-1 CGCT)`,
    en: (day: string) => `since ${day} (L2131-1 CGCT)`,
  },
  draftFooter: { fr: 'Exemplaire avant publication', en: 'Pre-publication copy' },
  unpublished: {
    fr: 'Pas encore publié : cet extrait n’est pas l’acte mis en ligne (R2131-1 CGCT).',
    en: 'Not published yet: this is not the official published extract (R2131-1 CGCT).',
  },
  published: { fr: 'L’extrait publié (PDF)', en: 'The published extract (PDF)' },
  kept: {
    fr: (day: string) => `Publié le ${day}. Ce fichier ne sera plus modifié.`,
    en: (day: string) => `Published on ${day}. This file will not change.`,
  },
  print: { fr: 'Code de contrôle (SHA-256)', en: 'Check code (SHA-256)' },
  today: {
    fr: 'L’extrait à jour (PDF)',
    en: 'Up-to-date extract (PDF)',
  },
  todayHint: {
    fr: 'Les informations saisies depuis la publication, comme la réception en préfecture, figurent ci-dessous et dans ce second fichier :',
    en: 'Details recorded since publication, such as receipt by the préfecture, appear below and in this second file:',
  },
  courtesy: {
    fr: '',
    en: 'Courtesy translation: only the French text is legally binding.',
  },
  pdf: { fr: 'Télécharger en PDF', en: 'Download as PDF' },
  back: { fr: 'Retour à la délibération', en: 'Back to the resolution' },
} as const;

/** What the sheet is, and is not: it never passes for a signed extract of a register. */
export const extractTitles: Readonly<Record<DeliberationStanding, Said>> = {
  historical: {
    fr: 'Délibération, d’après un compte rendu de la séance',
    en: 'Resolution, based on an account of the meeting',
  },
  rehearsal: {
    fr: 'Extrait du registre des délibérations',
    en: 'Extract from the register of resolutions',
  },
  real: {
    fr: 'Extrait du registre des délibérations',
    en: 'Extract from the register of resolutions',
  },
};

export const extractNotes: Readonly<Record<'historical' | 'rehearsal', Said>> = {
  historical: {
    fr: 'Sans valeur juridique : reconstitué d’après les sources citées. Ce n’est pas l’extrait du registre.',
    en: 'This document has no legal effect. It was compiled from the sources cited and is not an official extract from the register.',
  },
  rehearsal: { fr: 'Exemple, sans valeur juridique.', en: 'Example only, with no legal effect.' },
};
