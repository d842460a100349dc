import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { formatDay, formatInstant } from '#kit/dates/instant.ts';
import { mailSaying } from '../../core/mail.messages.ts';
import type { SiteVisitState, VisitSide } from '../../model/site-visit.rules.ts';

export const visitStates: Readonly<Record<SiteVisitState, Said>> = {
  planned: { fr: 'Prévue', en: 'Scheduled' },
  sent: { fr: 'Compte rendu soumis à l’équipe', en: 'Report sent to the team' },
  closed: { fr: 'Compte rendu définitif', en: 'Final report' },
  cancelled: { fr: 'Annulée', en: 'Cancelled' },
};

export const sideNames: Readonly<Record<VisitSide, Said>> = {
  mission: { fr: 'Pour la direction du programme', en: 'For the programme office' },
  team: { fr: 'Pour la candidature', en: 'For the applicant' },
  others: { fr: 'Autres participants', en: 'Other participants' },
};

/** What the office and the team read of a visit. */
export const visitWords = {
  title: { fr: 'Visites sur place', en: 'Site visits' },
  lead: {
    fr: 'La direction du programme vérifie sur place le contenu du dossier. L’équipe est prévenue et peut répondre au compte rendu avant qu’il soit définitif.',
    en: 'The programme office visits to verify what the application says. The team is notified and can reply to the report before it is final.',
  },
  none: { fr: 'Aucune visite n’est prévue.', en: 'No visit is planned.' },
  of: { fr: (day: string) => `Visite du ${day}`, en: (day: string) => `Visit on ${day}` },
  // The plan.
  planOne: { fr: 'Préparer une visite', en: 'Plan a visit' },
  plan: { fr: 'Programme de la visite', en: 'Visit plan' },
  when: { fr: 'Date', en: 'Date' },
  day: { fr: 'Date', en: 'Date' },
  hour: { fr: 'Heure', en: 'Time' },
  hourHint: { fr: 'Heure locale, par exemple 9h30.', en: 'Local time, for example 9:30.' },
  places: { fr: 'Lieux, dans l’ordre', en: 'Places, in order' },
  placesHint: { fr: 'Un lieu par ligne.', en: 'One place per line.' },
  criteria: { fr: 'Critères à examiner', en: 'Criteria to check' },
  lookedAt: { fr: 'Critères examinés', en: 'Criteria checked' },
  rolesHint: {
    fr: 'Une fonction par ligne, sans nom : ces fonctions seront publiques. Ajoutez la traduction anglaise après une barre verticale : « directeur | director ».',
    en: 'One job title per line, without names: these titles will be public. Add the English translation after a vertical bar: “directeur | director”.',
  },
  names: { fr: 'Noms des participants', en: 'Participants’ names' },
  namesHint: {
    fr: 'Ces noms servent à préparer l’accueil. Seules la direction du programme et l’équipe les voient. Ils sont effacés à la fin de la visite.',
    en: 'Used to prepare the visit. Only the programme office and the team see them. They are deleted after the visit.',
  },
  planNow: { fr: 'Planifier la visite', en: 'Plan the visit' },
  change: { fr: 'Modifier le programme', en: 'Edit the plan' },
  changeNow: { fr: 'Enregistrer le programme', en: 'Save the plan' },
  changeUntil: {
    fr: 'Vous pouvez modifier le programme jusqu’à la veille de la visite. L’équipe est prévenue de chaque modification.',
    en: 'You can edit the plan until the day before the visit. The team is notified of each change.',
  },
  cancel: { fr: 'Annuler la visite', en: 'Cancel the visit' },
  cancelHint: {
    fr: 'L’équipe sera prévenue. L’annulation est définitive, mais vous pourrez prévoir une autre visite.',
    en: 'The team will be notified. This cannot be undone, but you can plan another visit.',
  },
  // The report.
  write: { fr: 'Compte rendu', en: 'Report' },
  writeHint: {
    fr: 'Vous pouvez rédiger à plusieurs : chaque version est conservée. L’équipe ne voit rien avant l’envoi.',
    en: 'Several people can work on the report, and every version is kept. The team sees nothing until you send it.',
  },
  present: { fr: 'Participants', en: 'Participants' },
  observations: { fr: 'Observations', en: 'Observations' },
  other: { fr: 'Autres observations', en: 'Other observations' },
  gaps: { fr: 'Écarts avec le dossier', en: 'Differences from the application' },
  gapsHint: {
    fr: 'Pour chaque écart, indiquez ce que dit le dossier et ce que vous avez vu. Enregistrez pour ajouter des lignes.',
    en: 'For each difference, enter what the application says and what you saw. Save to get more rows.',
  },
  gap: { fr: (number: number) => `Écart ${number}`, en: (number: number) => `Difference ${number}` },
  says: { fr: 'Ce que dit le dossier', en: 'What the application says' },
  seen: { fr: 'Ce qui a été vu', en: 'What was seen' },
  save: { fr: 'Enregistrer le compte rendu', en: 'Save the report' },
  saved: {
    fr: (version: number) => `Version ${version} enregistrée.`,
    en: (version: number) => `Version ${version} saved.`,
  },
  clashTitle: { fr: 'Quelqu’un a modifié le même texte', en: 'Someone else edited the same text' },
  clashLead: {
    fr: 'Voici son texte. Le vôtre est dans le formulaire : complétez-le si besoin, puis enregistrez.',
    en: 'Their text is below and yours is in the form. Add what you want to keep, then save.',
  },
  emptied: { fr: '(vide)', en: '(empty)' },
  // Photographs.
  photos: { fr: 'Photographies', en: 'Photographs' },
  noPhoto: { fr: 'Aucune photographie.', en: 'No photographs.' },
  photo: { fr: 'Photographie', en: 'Photograph' },
  photoHint: {
    fr: 'PNG ou JPEG, 40 Mo au plus. Évitez les visages : la photographie est gardée avec le dossier.',
    en: 'PNG or JPEG, up to 40 MB. Avoid showing faces: the photograph is kept with the application.',
  },
  taken: { fr: 'Prise le', en: 'Taken on' },
  caption: { fr: 'Légende', en: 'Caption' },
  captionEnglish: { fr: 'Légende en anglais', en: 'Caption in English' },
  captionHint: {
    fr: 'Saisissez la légende dans au moins une langue.',
    en: 'Enter the caption in at least one language.',
  },
  addPhoto: { fr: 'Ajouter la photographie', en: 'Add the photograph' },
  removePhoto: { fr: 'Retirer', en: 'Remove' },
  takenOn: { fr: (day: string) => `Prise le ${day}.`, en: (day: string) => `Taken on ${day}.` },
  // Sent, answered, closed.
  send: { fr: 'Soumettre le compte rendu à l’équipe', en: 'Send the report to the team' },
  sendHint: {
    fr: (days: number) =>
      `L’équipe aura ${counted(days, 'fr', 'jour')} pour répondre. Une fois envoyé, le texte ne peut plus être modifié. Vous pourrez conclure après sa réponse.`,
    en: (days: number) =>
      `The team will have ${counted(days, 'en', 'day')} to reply. Once sent, the text cannot be edited. You can add a conclusion after the reply.`,
  },
  sendNow: { fr: 'Envoyer à l’équipe', en: 'Send to the team' },
  report: { fr: 'Compte rendu', en: 'Report' },
  awaited: {
    fr: (day: string) => `L’équipe peut répondre jusqu’au ${day} inclus.`,
    en: (day: string) => `The team can reply until the end of ${day}.`,
  },
  replied: { fr: 'L’équipe a répondu.', en: 'The team has replied.' },
  silent: {
    fr: (day: string) => `Le délai a pris fin le ${day}, sans réponse de l’équipe.`,
    en: (day: string) => `The deadline passed on ${day} with no reply from the team.`,
  },
  close: { fr: 'Clore le compte rendu', en: 'Finalise the report' },
  closeHint: {
    fr: 'Le compte rendu définitif est visible par l’équipe, l’autorité de décision et les experts du dossier. Le public voit seulement la date de la visite et les fonctions des participants.',
    en: 'The team, the deciding authority and the application’s experts can read the final report. The public sees only the date of the visit and the participants’ job titles.',
  },
  conclusion: { fr: 'Conclusion de la direction du programme', en: 'Programme office conclusion' },
  conclusionHint: {
    fr: 'Indiquez si la réponse de l’équipe modifie vos observations.',
    en: 'State whether the team’s reply changes your observations.',
  },
  closeNow: { fr: 'Rendre le compte rendu définitif', en: 'Make the report final' },
  closedOn: {
    fr: (day: string) => `Définitif depuis le ${day}.`,
    en: (day: string) => `Final since ${day}.`,
  },
  hash: { fr: 'Code de contrôle du compte rendu', en: 'Check code of this report' },
  // The team's side.
  yours: { fr: 'Visites de la direction du programme', en: 'Programme office visits' },
  reply: { fr: 'Votre réponse', en: 'Your reply' },
  replyLead: {
    fr: 'Vous ne pouvez répondre qu’une fois. Votre réponse est jointe telle quelle au compte rendu.',
    en: 'You can reply only once. Your reply is attached to the report unchanged.',
  },
  replyUntil: {
    fr: (day: string) => `Vous pouvez répondre jusqu’au ${day} inclus.`,
    en: (day: string) => `You can reply until the end of ${day}.`,
  },
  replyAll: { fr: 'Réponse générale', en: 'General reply' },
  replyTo: { fr: (name: string) => `À propos de « ${name} »`, en: (name: string) => `About “${name}”` },
  replyNow: { fr: 'Envoyer la réponse', en: 'Send the reply' },
  leadReplies: {
    fr: 'Seul le responsable de l’équipe peut envoyer la réponse.',
    en: 'Only the team lead can send the reply.',
  },
  teamSaid: { fr: 'Réponse de l’équipe', en: 'Team’s reply' },
} as const;

/** What happened to a visit, for whoever is told by mail; what was seen stays on the page. */
const mails = {
  planned: {
    fr: (when: string) => `La direction du programme vous rendra visite le ${when}.`,
    en: (when: string) => `The programme office will visit you on ${when}.`,
  },
  changed: {
    fr: (when: string) => `Le programme de la visite a changé. Elle a lieu le ${when}.`,
    en: (when: string) => `The visit plan has changed. The visit is on ${when}.`,
  },
  cancelled: {
    fr: (when: string) => `La visite du ${when} est annulée.`,
    en: (when: string) => `The visit on ${when} is cancelled.`,
  },
  sent: {
    fr: (when: string) =>
      `Le compte rendu de la visite du ${when} est disponible. Vous pouvez y répondre avant qu’il soit définitif.`,
    en: (when: string) =>
      `The report of the visit on ${when} is available. You can reply before it becomes final.`,
  },
  answered: {
    fr: (when: string) => `L’équipe a répondu au compte rendu de la visite du ${when}.`,
    en: (when: string) => `The team has replied to the report of the visit on ${when}.`,
  },
  closed: {
    fr: (when: string) => `Le compte rendu de la visite du ${when} est définitif.`,
    en: (when: string) => `The report of the visit on ${when} is final.`,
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
    fr: `La direction du programme est venue sur place le ${formatDay(startsAt, 'fr')}.`,
    en: `The programme office made a site visit on ${formatDay(startsAt, 'en')}.`,
  };
}

/** Why an act on a site visit is refused, by code; the other codes are those of the instruction and of pieces. */
export const visitRefusals = {
  NOT_NOW: {
    fr: 'Une visite n’est possible que pendant l’instruction du dossier.',
    en: 'Visits can only take place while the application is under review.',
  },
  DAY_REQUIRED: {
    fr: 'Saisissez la date de la visite, par exemple 31/12/2026.',
    en: 'Enter the date of the visit, for example 31/12/2026.',
  },
  HOUR_REQUIRED: { fr: 'Saisissez l’heure, par exemple 9h30.', en: 'Enter the time, for example 9:30.' },
  DAY_PAST: { fr: 'Cette date est déjà passée.', en: 'This date is in the past.' },
  PLACES_REQUIRED: { fr: 'Saisissez au moins un lieu.', en: 'Enter at least one place.' },
  MISSION_REQUIRED: {
    fr: 'Saisissez les participants de la direction du programme.',
    en: 'Enter the participants from the programme office.',
  },
  TEAM_REQUIRED: {
    fr: 'Saisissez les participants de l’équipe candidate.',
    en: 'Enter the participants from the applicant’s team.',
  },
  CRITERIA_REQUIRED: {
    fr: 'Choisissez au moins un critère.',
    en: 'Choose at least one criterion.',
  },
  CRITERION_UNKNOWN: { fr: 'Ce critère n’est pas dans l’appel.', en: 'This criterion is not in the call.' },
  PLAN_FIXED: {
    fr: 'Le programme ne peut plus être modifié à partir du jour de la visite. Indiquez les participants dans le compte rendu.',
    en: 'The plan can only be edited until the day before the visit. List the participants in the report instead.',
  },
  PLAN_STALE: {
    fr: 'Quelqu’un a modifié le programme entre-temps. Sa version est affichée au-dessus du formulaire. Enregistrez à nouveau pour la remplacer par la vôtre.',
    en: 'Someone changed the plan in the meantime. Their version is shown above the form. Save again to replace it with yours.',
  },
  VISIT_OVER: { fr: 'Cette visite est terminée.', en: 'This visit is over.' },
  VISIT_AHEAD: {
    fr: 'La visite n’a pas encore eu lieu. Vous pourrez rédiger le compte rendu le jour même.',
    en: 'The visit has not taken place yet. You can start the report on the day of the visit.',
  },
  REPORT_SENT: {
    fr: 'Le compte rendu a déjà été envoyé à l’équipe et ne peut plus être modifié.',
    en: 'The report has already been sent to the team and cannot be edited.',
  },
  REPORT_CHANGED: {
    fr: 'Le compte rendu a changé entre-temps et n’a pas été envoyé. Relisez-le, puis envoyez-le.',
    en: 'The report changed in the meantime and was not sent. Check it, then send it.',
  },
  CLASH: {
    fr: 'Quelqu’un a modifié ce texte entre-temps. Sa version est affichée plus haut.',
    en: 'Someone changed this text in the meantime. Their version is shown above.',
  },
  NOTHING_OBSERVED: { fr: 'Saisissez au moins une observation.', en: 'Enter at least one observation.' },
  NOBODY_PRESENT: { fr: 'Saisissez les participants.', en: 'Enter the participants.' },
  GAP_HALF_SAID: {
    fr: 'Pour chaque écart, indiquez ce que dit le dossier et ce qui a été vu.',
    en: 'For each difference, enter what the application says and what was seen.',
  },
  TAKEN_REQUIRED: {
    fr: 'Saisissez la date de la photographie, par exemple 31/12/2026.',
    en: 'Enter the date of the photograph, for example 31/12/2026.',
  },
  TAKEN_LATER: {
    fr: 'La date de la photographie ne peut pas être dans le futur.',
    en: 'The date of the photograph cannot be in the future.',
  },
  CAPTION_REQUIRED: {
    fr: 'Saisissez une légende, dans au moins une langue.',
    en: 'Enter a caption in at least one language.',
  },
  FILE_TOO_LARGE: {
    fr: 'Cette photographie dépasse 40 Mo. Réduisez-la, puis réessayez.',
    en: 'This photograph is over 40 MB. Make it smaller and try again.',
  },
  FILE_TYPE_NOT_ALLOWED: {
    fr: 'Ce type de fichier n’est pas accepté. Utilisez un fichier PNG ou JPEG.',
    en: 'This file type is not accepted. Use PNG or JPEG.',
  },
  NOT_SENT: {
    fr: 'Soumettez d’abord le compte rendu à l’équipe : elle a le droit d’y répondre.',
    en: 'Send the report to the team first, as they have a right of reply.',
  },
  REPLY_AWAITED: {
    fr: 'L’équipe n’a pas répondu et le délai de réponse n’est pas écoulé.',
    en: 'The team has not replied yet and still has time to do so.',
  },
  REPLY_EMPTY: {
    fr: 'Saisissez votre réponse, même pour indiquer que vous n’avez rien à ajouter.',
    en: 'Enter your reply, even if only to say that you have nothing to add.',
  },
  REPLY_GIVEN: { fr: 'L’équipe a déjà répondu.', en: 'The team has already replied.' },
  REPLY_LATE: { fr: 'Le délai de réponse est passé.', en: 'The reply deadline has passed.' },
  TOO_LONG: { fr: 'Ce texte est trop long.', en: 'This text is too long.' },
} as const;

/** The same, for forms, whose rules give their codes as plain texts. */
export const visitFormRefusals: Readonly<Record<string, Said>> = {
  ...visitRefusals,
  FILE_MISSING: { fr: 'Choisissez un fichier.', en: 'Choose a file.' },
};
