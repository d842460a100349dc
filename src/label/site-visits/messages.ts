import type { Said } from '#kit/base/i18n.ts';
import { formatDay, formatInstant } from '#kit/dates/instant.ts';
import { mailSaying } from '../core/mail.messages.ts';
import type { SiteVisitState, VisitSide } from '../model/site-visit.rules.ts';

export const visitStates: Readonly<Record<SiteVisitState, Said>> = {
  planned: { fr: 'Prévue', en: 'Planned' },
  sent: { fr: 'Compte rendu soumis à l’équipe', en: 'Report with the team' },
  closed: { fr: 'Compte rendu définitif', en: 'Final report' },
  cancelled: { fr: 'Annulée', en: 'Cancelled' },
};

export const sideNames: Readonly<Record<VisitSide, Said>> = {
  mission: { fr: 'Pour la Mission', en: 'For the Mission' },
  team: { fr: 'Pour la candidature', en: 'For the candidature' },
  others: { fr: 'Autres participants', en: 'Other participants' },
};

/** What the office and the team read of a visit. */
export const visitWords = {
  title: { fr: 'Visites sur place', en: 'Site visits' },
  lead: {
    fr: 'La Mission va voir ce que le dossier décrit. L’équipe est prévenue, lit le compte rendu, et y répond avant qu’il soit définitif.',
    en: 'The Mission goes and sees what the file describes. The team is told, reads the report, and answers it before it becomes final.',
  },
  none: { fr: 'Aucune visite n’est prévue.', en: 'No visit is planned.' },
  of: { fr: (day: string) => `Visite du ${day}`, en: (day: string) => `Visit of ${day}` },
  // The plan.
  planOne: { fr: 'Préparer une visite', en: 'Plan a visit' },
  plan: { fr: 'Le plan de la visite', en: 'The plan of the visit' },
  when: { fr: 'Quand', en: 'When' },
  day: { fr: 'Jour', en: 'Day' },
  hour: { fr: 'Heure', en: 'Hour' },
  hourHint: { fr: 'Heure locale, par exemple 09:30.', en: 'Local time, for instance 09:30.' },
  places: { fr: 'Lieux, dans l’ordre', en: 'Places, in order' },
  placesHint: { fr: 'Un lieu par ligne.', en: 'One place a line.' },
  criteria: { fr: 'Ce qui sera regardé', en: 'What will be looked at' },
  lookedAt: { fr: 'Ce qui est regardé', en: 'What is looked at' },
  rolesHint: {
    fr: 'Un rôle par ligne, sans nom : le public lira ces rôles. Pour l’anglais, ajoutez-le après une barre : « directeur | director ».',
    en: 'One role a line, without a name: the public will read these roles. For English, add it after a bar: “directeur | director”.',
  },
  names: { fr: 'Noms des participants', en: 'Names of the participants' },
  namesHint: {
    fr: 'Seulement pour préparer l’accueil. La Mission et l’équipe les lisent ; ils sont effacés à la fin de la visite.',
    en: 'Only to prepare the welcome. The Mission and the team read them; they are erased once the visit is over.',
  },
  planNow: { fr: 'Prévoir la visite', en: 'Plan the visit' },
  change: { fr: 'Changer le plan', en: 'Change the plan' },
  changeNow: { fr: 'Enregistrer le nouveau plan', en: 'Save the new plan' },
  changeUntil: {
    fr: 'Le plan peut changer jusqu’à la veille de la visite. L’équipe est prévenue de chaque changement.',
    en: 'The plan may change until the eve of the visit. The team is told of each change.',
  },
  cancel: { fr: 'Annuler la visite', en: 'Cancel the visit' },
  cancelHint: {
    fr: 'L’équipe est prévenue. Une visite annulée ne reprend pas : vous pouvez en prévoir une autre.',
    en: 'The team is told. A cancelled visit does not resume: you can plan another.',
  },
  // The report.
  write: { fr: 'Le compte rendu', en: 'The report' },
  writeHint: {
    fr: 'Enregistrez aussi souvent que vous voulez, à plusieurs si besoin : chaque version est gardée. L’équipe ne lit rien avant l’envoi.',
    en: 'Save as often as you like, several of you if need be: every version is kept. The team reads nothing before it is sent.',
  },
  present: { fr: 'Qui était là', en: 'Who was there' },
  observations: { fr: 'Ce qui a été observé', en: 'What was observed' },
  other: { fr: 'Autres observations', en: 'Other observations' },
  gaps: { fr: 'Ce qui diffère du dossier', en: 'What differs from the file' },
  gapsHint: {
    fr: 'Pour chaque fait : ce que dit le dossier, ce que vous avez vu. Une nouvelle ligne vide apparaît à chaque enregistrement.',
    en: 'For each fact: what the file says, what you saw. A new empty line appears at each saving.',
  },
  gap: { fr: (number: number) => `Fait ${number}`, en: (number: number) => `Fact ${number}` },
  says: { fr: 'Ce que dit le dossier', en: 'What the file says' },
  seen: { fr: 'Ce qui a été vu', en: 'What was seen' },
  save: { fr: 'Enregistrer le compte rendu', en: 'Save the report' },
  saved: {
    fr: (version: number) => `Version ${version} enregistrée.`,
    en: (version: number) => `Version ${version} saved.`,
  },
  clashTitle: { fr: 'Quelqu’un a changé les mêmes mots', en: 'Somebody changed the same words' },
  clashLead: {
    fr: 'Rien n’est perdu. Voici son texte ; le vôtre est dans le formulaire. Reprenez ce qui doit l’être, puis enregistrez.',
    en: 'Nothing is lost. Here is their text; yours is in the form. Take what should be kept, then save.',
  },
  emptied: { fr: '(vide)', en: '(empty)' },
  // Photographs.
  photos: { fr: 'Photographies', en: 'Photographs' },
  noPhoto: { fr: 'Aucune photographie.', en: 'No photograph.' },
  photo: { fr: 'Photographie', en: 'Photograph' },
  photoHint: {
    fr: 'PNG ou JPEG, 10 Mo au plus. Évitez les visages : la photographie est gardée avec le dossier.',
    en: 'PNG or JPEG, 10 MB at most. Avoid faces: the photograph is kept with the file.',
  },
  taken: { fr: 'Prise le', en: 'Taken on' },
  caption: { fr: 'Légende', en: 'Caption' },
  captionEnglish: { fr: 'Légende en anglais', en: 'Caption in English' },
  captionHint: { fr: 'Dans une langue au moins.', en: 'In one language at least.' },
  addPhoto: { fr: 'Ajouter la photographie', en: 'Add the photograph' },
  removePhoto: { fr: 'Retirer', en: 'Remove' },
  takenOn: { fr: (day: string) => `Prise le ${day}.`, en: (day: string) => `Taken on ${day}.` },
  // Sent, answered, closed.
  send: { fr: 'Soumettre le compte rendu à l’équipe', en: 'Send the report to the team' },
  sendHint: {
    fr: (days: number) =>
      `L’équipe aura ${days} jours pour répondre. Le texte envoyé ne change plus ; vous pourrez conclure après sa réponse.`,
    en: (days: number) =>
      `The team will have ${days} days to answer. The text sent no longer changes; you can conclude after its reply.`,
  },
  sendNow: { fr: 'Envoyer à l’équipe', en: 'Send to the team' },
  report: { fr: 'Compte rendu', en: 'Report' },
  awaited: {
    fr: (day: string) => `L’équipe peut répondre jusqu’au ${day} inclus.`,
    en: (day: string) => `The team may answer until the end of ${day}.`,
  },
  replied: { fr: 'L’équipe a répondu.', en: 'The team answered.' },
  silent: {
    fr: (day: string) => `Le délai a pris fin le ${day}, sans réponse de l’équipe.`,
    en: (day: string) => `The period ended on ${day}, without a reply of the team.`,
  },
  close: { fr: 'Clore le compte rendu', en: 'Close the report' },
  closeHint: {
    fr: 'Définitif, il est lu par l’équipe, l’autorité qui décide et les experts du dossier. Le public apprend seulement que la visite a eu lieu, quand, et les rôles présents.',
    en: 'Once final, it is read by the team, the deciding authority and the experts of the file. The public only learns that the visit took place, when, and which roles were present.',
  },
  conclusion: { fr: 'Conclusion de la Mission', en: 'Conclusion of the Mission' },
  conclusionHint: {
    fr: 'Ce que la réponse de l’équipe change, ou ne change pas.',
    en: 'What the reply of the team changes, or does not.',
  },
  closeNow: { fr: 'Rendre le compte rendu définitif', en: 'Make the report final' },
  closedOn: {
    fr: (day: string) => `Définitif depuis le ${day}.`,
    en: (day: string) => `Final since ${day}.`,
  },
  hash: { fr: 'Empreinte du compte rendu', en: 'Fingerprint of the report' },
  // The team's side.
  yours: { fr: 'La Mission vient sur place', en: 'The Mission comes on site' },
  reply: { fr: 'Votre réponse', en: 'Your reply' },
  replyLead: {
    fr: 'Vous répondez une seule fois. Votre réponse est jointe au compte rendu, mot pour mot.',
    en: 'You answer once. Your reply joins the report, word for word.',
  },
  replyUntil: {
    fr: (day: string) => `Vous pouvez répondre jusqu’au ${day} inclus.`,
    en: (day: string) => `You may answer until the end of ${day}.`,
  },
  replyAll: { fr: 'Sur l’ensemble', en: 'On the whole' },
  replyTo: { fr: (name: string) => `À propos de « ${name} »`, en: (name: string) => `About “${name}”` },
  replyNow: { fr: 'Envoyer la réponse', en: 'Send the reply' },
  leadReplies: {
    fr: 'Seul le responsable de la candidature envoie la réponse.',
    en: 'Only the lead of the candidature sends the reply.',
  },
  teamSaid: { fr: 'Réponse de l’équipe', en: 'Reply of the team' },
} as const;

/** What happened to a visit, for whoever is told by mail; what was seen stays on the page. */
const mails = {
  planned: {
    fr: (when: string) => `La Mission vient vous voir le ${when}.`,
    en: (when: string) => `The Mission comes to see you on ${when}.`,
  },
  changed: {
    fr: (when: string) => `Le plan de la visite a changé. Elle a lieu le ${when}.`,
    en: (when: string) => `The plan of the visit changed. It takes place on ${when}.`,
  },
  cancelled: {
    fr: (when: string) => `La visite du ${when} est annulée.`,
    en: (when: string) => `The visit of ${when} is cancelled.`,
  },
  sent: {
    fr: (when: string) =>
      `Le compte rendu de la visite du ${when} vous attend. Vous pouvez y répondre avant qu’il soit définitif.`,
    en: (when: string) =>
      `The report of the visit of ${when} awaits you. You can answer it before it becomes final.`,
  },
  answered: {
    fr: (when: string) => `L’équipe a répondu au compte rendu de la visite du ${when}.`,
    en: (when: string) => `The team answered the report of the visit of ${when}.`,
  },
  closed: {
    fr: (when: string) => `Le compte rendu de la visite du ${when} est définitif.`,
    en: (when: string) => `The report of the visit of ${when} is final.`,
  },
} as const;

export function visitMail(
  what: keyof typeof mails,
  startsAt: Date,
  title: Said,
  link: string,
): { readonly subject: string; readonly body: string } {
  const { fr, en } = mails[what];
  const said = { fr: fr(formatInstant(startsAt, 'fr')), en: en(formatInstant(startsAt, 'en')) };
  return mailSaying(said, title, link);
}

/** What the history says to everybody of a visit (T9): that it took place, and when. */
export function visitStepBasis(startsAt: Date): Said {
  return {
    fr: `La Mission est venue sur place le ${formatDay(startsAt, 'fr')}.`,
    en: `The Mission came on site on ${formatDay(startsAt, 'en')}.`,
  };
}

/** Why an act on a site visit is refused, by code; the other codes are those of the instruction and of pieces. */
export const visitRefusals = {
  NOT_NOW: {
    fr: 'Le règlement ne prévoit de visite que pendant la co-construction.',
    en: 'The process provides for a visit during co-construction only.',
  },
  DAY_REQUIRED: { fr: 'Donnez le jour de la visite.', en: 'Give the day of the visit.' },
  HOUR_REQUIRED: { fr: 'Donnez l’heure, par exemple 09:30.', en: 'Give the hour, for instance 09:30.' },
  DAY_PAST: { fr: 'Ce jour est passé.', en: 'This day is past.' },
  PLACES_REQUIRED: { fr: 'Donnez un lieu au moins.', en: 'Give one place at least.' },
  MISSION_REQUIRED: { fr: 'Dites qui vient pour la Mission.', en: 'Say who comes for the Mission.' },
  TEAM_REQUIRED: { fr: 'Dites qui reçoit pour la candidature.', en: 'Say who receives for the candidature.' },
  CRITERIA_REQUIRED: {
    fr: 'Choisissez un critère au moins : l’équipe saura quoi préparer.',
    en: 'Choose one criterion at least: the team will know what to prepare.',
  },
  CRITERION_UNKNOWN: { fr: 'Ce critère n’est pas dans l’appel.', en: 'This criterion is not in the call.' },
  PLAN_FIXED: {
    fr: 'Le jour est venu : le plan ne change plus. Dites dans le compte rendu qui était là.',
    en: 'The day has come: the plan no longer changes. Say in the report who was there.',
  },
  PLAN_STALE: {
    fr: 'Quelqu’un a changé le plan entre-temps. Il est affiché au-dessus ; le vôtre est gardé ici. Enregistrez à nouveau pour le remplacer.',
    en: 'Somebody changed the plan meanwhile. It is shown above; yours is kept here. Save again to replace it.',
  },
  VISIT_OVER: { fr: 'Cette visite est terminée.', en: 'This visit is over.' },
  VISIT_AHEAD: {
    fr: 'La visite n’a pas encore eu lieu : son compte rendu s’ouvre le jour venu.',
    en: 'The visit has not taken place yet: its report opens on the day.',
  },
  REPORT_SENT: {
    fr: 'Le compte rendu est déjà chez l’équipe : son texte ne change plus.',
    en: 'The report is already with the team: its text no longer changes.',
  },
  REPORT_CHANGED: {
    fr: 'Le compte rendu a changé entre-temps et n’a pas été envoyé. Relisez-le, puis envoyez-le.',
    en: 'The report changed meanwhile and was not sent. Read it again, then send it.',
  },
  CLASH: {
    fr: 'Quelqu’un a changé ce texte entre-temps. Le sien est affiché plus haut.',
    en: 'Somebody changed this text meanwhile. Theirs is shown above.',
  },
  NOTHING_OBSERVED: { fr: 'Écrivez une observation au moins.', en: 'Write one observation at least.' },
  NOBODY_PRESENT: { fr: 'Dites qui était là.', en: 'Say who was there.' },
  GAP_HALF_SAID: {
    fr: 'Pour chaque fait différent, dites ce que dit le dossier et ce qui a été vu.',
    en: 'For each different fact, say what the file says and what was seen.',
  },
  TAKEN_REQUIRED: { fr: 'Donnez le jour de la photographie.', en: 'Give the day of the photograph.' },
  TAKEN_LATER: {
    fr: 'Une photographie ne peut pas dater de demain.',
    en: 'A photograph cannot be of tomorrow.',
  },
  CAPTION_REQUIRED: {
    fr: 'Dites ce que montre la photographie, dans une langue au moins.',
    en: 'Say what the photograph shows, in one language at least.',
  },
  FILE_TOO_LARGE: {
    fr: 'Cette photographie dépasse 10 Mo. Rien n’a été gardé : réduisez-la.',
    en: 'This photograph is over 10 MB. Nothing was kept: make it smaller.',
  },
  FILE_TYPE_NOT_ALLOWED: {
    fr: 'Ce type de fichier n’est pas accepté. Acceptés : PNG, JPEG.',
    en: 'This type of file is not accepted. Accepted: PNG, JPEG.',
  },
  NOT_SENT: {
    fr: 'Soumettez d’abord le compte rendu à l’équipe : elle a le droit d’y répondre.',
    en: 'Send the report to the team first: it has the right to answer.',
  },
  REPLY_AWAITED: {
    fr: 'L’équipe n’a pas répondu et son délai court encore.',
    en: 'The team has not answered and its period is still running.',
  },
  REPLY_EMPTY: {
    fr: 'Écrivez votre réponse. Si vous n’avez rien à ajouter, dites-le en un mot.',
    en: 'Write your reply. If you have nothing to add, say so in a word.',
  },
  REPLY_GIVEN: { fr: 'L’équipe a déjà répondu.', en: 'The team already answered.' },
  REPLY_LATE: { fr: 'Le délai de réponse est passé.', en: 'The period to answer is over.' },
  TOO_LONG: { fr: 'C’est trop long pour ce champ.', en: 'This is too long for this field.' },
} as const;

/** The same, for forms, whose rules give their codes as plain texts. */
export const visitFormRefusals: Readonly<Record<string, Said>> = {
  ...visitRefusals,
  FILE_MISSING: { fr: 'Choisissez une photo.', en: 'Choose a photo.' },
};
