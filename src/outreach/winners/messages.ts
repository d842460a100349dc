import { counted } from '#kit/base/grammar.ts';
import { callRefusals } from '../calls/messages.ts';

export const winnerWords = {
  winners: { fr: 'Lauréats', en: 'Winners' },
  winnersNote: {
    fr: 'Par ordre alphabétique. Liste publiée le {day} par {text}, et tenue à jour des désistements.',
    en: 'In alphabetical order. Published on {day} by {text}, and updated when a company gives up its place.',
  },
  noWinner: { fr: 'Aucun lauréat.', en: 'There are no winners.' },
  publishCall: { fr: 'Publier l’appel', en: 'Publish the call' },
  publishCallLead: {
    fr: 'Vérifiez le questionnaire, puis publiez. Vous pourrez encore corriger l’appel.',
    en: 'Check the questionnaire, then publish. You will still be able to correct the call.',
  },
  deleteDraft: { fr: 'Supprimer le brouillon', en: 'Delete the draft' },
  publish: { fr: 'Publier les lauréats', en: 'Publish the winners' },
  publishLead: {
    fr: (count: number) =>
      `${counted(count, 'fr', 'candidature retenue', 'candidatures retenues')}. Les noms des lauréats deviennent publics, et l’appel ne reçoit plus de candidature. Leurs réponses et les autres candidats restent privés.`,
    en: (count: number) =>
      `${counted(count, 'en', 'application')} chosen. The winners’ names become public, and the call takes no more applications. Their answers and the other applicants stay private.`,
  },
  joinsMission: {
    fr: 'Les lauréats rejoignent la délégation de la mission et son dossier de presse, avec les informations publiques de leur page dans l’annuaire. Ceux qui n’y sont pas paraissent avec leur SIREN.',
    en: 'The winners join the mission’s delegation and its press kit, with the public details of their page in the directory. Those that are not in it appear with their SIREN.',
  },
  noSeatYet: {
    fr: (names: string) =>
      `Sans SIRET : ${names}. Pour rejoindre la délégation, un lauréat doit être ajouté à l’annuaire, ou donner son SIRET dans une correction que vous lui demandez.`,
    en: (names: string) =>
      `No SIRET: ${names}. To join the delegation, a winner must be added to the directory, or give its SIRET in a correction that you ask for.`,
  },
  joinsCohort: {
    fr: 'Ceux qui sont dans l’annuaire forment un palmarès, publié sous le titre de l’appel avec leurs chiffres publics et une attestation chacun.',
    en: 'Those in the directory form a cohort, published under the call’s title with their public figures and a credential each.',
  },
  addAs: {
    fr: 'Ajouter à l’annuaire les lauréats qui n’y sont pas, comme',
    en: 'Add the winners that are not in the directory, as',
  },
  addHint: {
    fr: 'Leur nom, leur SIREN et leur commune y seront publics. Le candidat devient leur contact, visible de l’équipe seule. Ce choix vaut aussi pour les remplaçants.',
    en: 'Their name, SIREN and town will be public there. The applicant becomes their contact, which only the team sees. This choice also applies to replacements.',
  },
  doubtful: {
    fr: 'Ces lauréats ressemblent à une organisation de l’annuaire. Ouvrez leur candidature pour dire si c’est la même :',
    en: 'These winners resemble an organisation in the directory. Open their application to say whether it is the same one:',
  },
  teamOnly: {
    fr: 'Ces lauréats sont visibles seulement par l’équipe du territoire. Pour qu’ils figurent dans la liste publique, le palmarès ou la délégation, rendez leur fiche publique avant de publier les lauréats :',
    en: 'Only the territory’s team can see these winners. For them to appear in the public list, the cohort or the delegation, make their profile public before you publish the winners:',
  },
  incomplete: {
    fr: 'Il manque la commune ou la présentation de ces lauréats. Complétez leur page avant de diffuser le dossier de presse :',
    en: 'These winners have no town or no pitch. Complete their page before you share the press kit:',
  },
  staysOpen: {
    fr: 'Décider ne ferme pas l’appel. Il reçoit des candidatures jusqu’à sa clôture, ou jusqu’à ce que vous publiiez les lauréats.',
    en: 'Deciding does not close the call. It takes applications until its closing date, or until you publish the winners.',
  },
  alreadyChosen: {
    fr: (chosen: number, places: number) => `Places déjà attribuées : ${chosen} sur ${places}.`,
    en: (chosen: number, places: number) => `Places already given: ${chosen} of ${places}.`,
  },
  doNotAdd: { fr: 'Ne pas les ajouter', en: 'Do not add them' },
  unlinked: {
    fr: 'Ces lauréats ne sont liés à aucune organisation de l’annuaire :',
    en: 'These winners are not linked to an organisation in the directory:',
  },
  unpublish: { fr: 'Retirer la publication des lauréats', en: 'Unpublish the winners' },
  unpublishLead: {
    fr: 'Les lauréats quittent la page de l’appel, la délégation ou le palmarès. Les décisions ne changent pas.',
    en: 'The winners leave the call’s page, the delegation or the cohort. The decisions do not change.',
  },
  cancel: { fr: 'Annuler l’appel', en: 'Cancel the call' },
  cancelReason: { fr: 'Motif de l’annulation', en: 'Reason for cancelling' },
  cancelHint: {
    fr: 'Il est publié, et envoyé aux candidats.',
    en: 'It is published, and sent to the applicants.',
  },
  restore: { fr: 'Rétablir l’appel', en: 'Restore the call' },
  correct: { fr: 'Corriger la décision', en: 'Correct the decision' },
} as const;

export const shortlistSubject = {
  fr: 'Votre candidature est admise au second tour : {text}',
  en: 'Your application is shortlisted: {text}',
} as const;

export const decisionSubject = {
  fr: 'Réponse à votre candidature : {text}',
  en: 'Decision on your application: {text}',
} as const;

export const winnerMails = {
  chosen: {
    fr: 'La candidature de {text} est retenue. Si vous ne pouvez pas prendre cette place, dites-le au plus tôt : elle ira à une autre entreprise.',
    en: 'The application of {text} has been chosen. If you cannot take this place, say so as soon as you can, so that it goes to another company.',
  },
  waiting: {
    fr: 'La candidature de {text} est sur la liste d’attente. Vous serez prévenu si une place vous revient.',
    en: 'The application of {text} is on the waiting list. You will be told if a place becomes available for you.',
  },
  refused: {
    fr: 'La candidature de {text} n’est pas retenue.',
    en: 'The application of {text} has not been chosen.',
  },
  cancelled: { fr: 'L’appel est annulé : {text}', en: 'The call is cancelled: {text}' },
  restored: {
    fr: 'L’appel, qui avait été annulé, est rétabli.',
    en: 'The call, which had been cancelled, is restored.',
  },
} as const;

/** A cohort stores this text in French only. */
export const cohortWithdrawal = 'Les lauréats de l’appel ne sont plus publiés.';

export const winnerRefusals = {
  ...callRefusals,
  TOO_MANY_CHOSEN: {
    fr: 'Il n’y a pas assez de places. Places restantes : {text}.',
    en: 'There are not enough places. Places left: {text}.',
  },
  LINKS_TO_CONFIRM: {
    fr: 'Confirmez d’abord le lien avec l’annuaire, sur la page de ces candidatures : {text}.',
    en: 'First confirm the link to the directory, on the page of these applications: {text}.',
  },
  NOBODY_CHOSEN: { fr: 'Aucune candidature n’est retenue.', en: 'No application has been chosen.' },
  SOME_UNDECIDED: {
    fr: 'Décidez d’abord de chaque candidature. Candidatures sans décision : {text}.',
    en: 'Decide on every application first. Applications without a decision: {text}.',
  },
  NOT_ADDED: {
    fr: '« {text} » ne peut pas être ajouté à l’annuaire automatiquement. Ajoutez cette organisation depuis l’annuaire pour en connaître la raison.',
    en: '“{text}” cannot be added to the directory automatically. Add it from the directory to see why.',
  },
} as const;
