import { counted } from '#kit/base/grammar.ts';
/** What the pages of those who prepare and take decisions say. What the candidate reads is in `team.messages.ts`. */
export const decisionWords = {
  firstAdvice: {
    fr: 'Avis du comité sur la candidature initiale',
    en: 'Committee’s opinion on the original application',
  },
  report: { fr: 'Rapport du bilan', en: 'Audit report' },
  reportLink: {
    fr: (version: number, day: string) => `Rapport envoyé le ${day}, version ${version}`,
    en: (version: number, day: string) => `Report sent on ${day}, version ${version}`,
  },
  reportReply: { fr: 'Réponse au rapport', en: 'Reply to the report' },
  reportReplyLink: {
    fr: (day: string) => `Réponse de l’équipe du ${day}`,
    en: (day: string) => `Team’s reply of ${day}`,
  },
  reportReplyNone: { fr: 'Aucune réponse reçue.', en: 'No reply received.' },
  noSecondLabel: {
    fr: 'Ce dossier est une demande de renouvellement. Accordez-le depuis la page du label existant.',
    en: 'This is a renewal application. Grant the renewal from the existing label’s page.',
  },
  title: { fr: 'Décisions', en: 'Decisions' },
  lead: {
    fr: 'Les décisions à prendre après l’avis du comité, et la personne qui doit agir pour chacune.',
    en: 'Decisions to take after the committee’s opinion, and who needs to act on each one.',
  },
  toDecide: { fr: 'À décider', en: 'Awaiting a decision' },
  toDecideNone: {
    fr: 'Aucune candidature n’attend de décision. Les candidatures s’affichent ici après l’avis du comité.',
    en: 'No application is awaiting a decision. Applications appear here once the committee has given its opinion.',
  },
  appealsAwaited: { fr: 'Recours à traiter', en: 'Appeals to answer' },
  labels: { fr: 'Labels en cours', en: 'Current labels' },
  onePersonPerStep: {
    fr: 'Chaque étape doit être validée par une personne différente : si vous transmettez ce projet, quelqu’un d’autre devra le signer. Si l’autorité décide seule dans votre programme, modifiez le circuit avant de rédiger le projet. Si le projet est déjà transmis, demandez d’abord sa modification.',
    en: 'Each step needs a different person: if you send this draft for approval, someone else must sign it. If the authority makes decisions on its own in your programme, edit the approval steps before you write the draft. If the draft has already been sent, request changes to it first.',
  },
  announce: { fr: 'Annoncer les lauréats', en: 'Announce the results' },
  announceCall: {
    fr: (call: string) => `Préparer l’annonce de « ${call} »`,
    en: (call: string) => `Prepare the announcement for “${call}”`,
  },
  chainLink: { fr: 'Circuit d’approbation', en: 'Approval steps' },
  candidature: { fr: 'Candidature', en: 'Application' },
  goTo: {
    fr: {
      sign: 'Aller à la signature',
      reply: 'Aller à l’envoi au candidat',
      taken: 'Aller au recours',
      suspension: 'Aller à la suspension',
    },
    en: {
      sign: 'Go to signing',
      reply: 'Go to the applicant’s notice',
      taken: 'Go to the appeal',
      suspension: 'Go to the suspension',
    },
  },
  waits: { fr: 'Action attendue', en: 'Waiting for' },
  waitsWriter: {
    fr: (who: string) => `${who}, pour rédiger le projet`,
    en: (who: string) => `${who}, to write the draft`,
  },
  waitsSignature: {
    fr: (who: string) => `${who}, pour examiner le projet`,
    en: (who: string) => `${who}, to review the draft`,
  },
  waitsTelling: {
    fr: (who: string) => `${who}, pour prévenir le candidat`,
    en: (who: string) => `${who}, to notify the applicant`,
  },
  waitsReport: {
    fr: 'La direction du programme, pour transmettre le rapport du bilan au territoire',
    en: 'The programme office, to send the audit report to the territory',
  },
  waitsCandidate: {
    fr: (day: string) => `Le candidat, qui peut répondre jusqu’au ${day}`,
    en: (day: string) => `The applicant, who can reply until ${day}`,
  },
  appealDue: {
    fr: (day: string) => `Sans réponse au ${day}, le recours est réputé rejeté`,
    en: (day: string) => `If there is no reply by ${day}, the appeal is deemed dismissed`,
  },
  file: { fr: 'Le dossier', en: 'Application' },
  deposit: { fr: 'Version déposée', en: 'Submitted version' },
  depositNone: { fr: 'Aucune version déposée ici', en: 'No version submitted here' },
  depositLink: {
    fr: (number: number, day: string) => `Version ${number}, ${day}`,
    en: (number: number, day: string) => `Version ${number}, ${day}`,
  },
  advice: { fr: 'Avis du comité', en: 'Committee’s opinion' },
  adviceNone: { fr: 'L’avis n’est pas enregistré ici', en: 'The opinion is not recorded here' },
  adviceReasons: { fr: 'Motifs par critère', en: 'Reasons for each criterion' },
  adviceWhole: { fr: 'Lire l’avis en entier', en: 'Read the full opinion' },
  openPoints: { fr: 'Points laissés vides ou non exigés', en: 'Items left blank or not required' },
  openPointsCount: {
    fr: (count: number) => counted(count, 'fr', 'point'),
    en: (count: number) => counted(count, 'en', 'item'),
  },
  openPointsShort: { fr: 'Vides ou non exigés', en: 'Blank or not required' },
  openPointsNone: { fr: 'Aucun', en: 'None' },
  blankPoint: {
    fr: (name: string, reason: string) => `${name} : laissé vide (${reason})`,
    en: (name: string, reason: string) => `${name}: left blank (${reason})`,
  },
  waivedPoint: {
    fr: (name: string) => `${name} : non exigé`,
    en: (name: string) => `${name}: not required`,
  },
  draft: { fr: 'Projet de décision', en: 'Draft decision' },
  draftNone: {
    fr: 'Aucun projet n’est rédigé. Seules la direction du programme et l’autorité ont accès au projet.',
    en: 'There is no draft yet. Only the programme office and the authority can see drafts.',
  },
  draftSecret: {
    fr: 'Visible uniquement par la direction du programme et l’autorité.',
    en: 'Visible only to the programme office and the authority.',
  },
  outcome: { fr: 'Décision proposée', en: 'Proposed decision' },
  outcomeNone: { fr: 'Pas encore choisie', en: 'Not chosen yet' },
  write: { fr: 'Rédiger la décision', en: 'Write the decision' },
  rewrite: { fr: 'Modifier le projet', en: 'Edit the draft' },
  approvals: { fr: 'Approbations', en: 'Approvals' },
  step: { fr: 'Étape', en: 'Step' },
  answer: { fr: 'Réponse', en: 'Answer' },
  comment: { fr: 'Commentaire', en: 'Comment' },
  approved: { fr: 'Approuvé', en: 'Approved' },
  requires_modification: { fr: 'Modification demandée', en: 'Changes requested' },
  awaited: { fr: 'En attente', en: 'Pending' },
  toCome: { fr: 'À venir', en: 'Later step' },
  earlier: { fr: 'Versions précédentes', en: 'Earlier versions' },
  versionSaid: {
    fr: (version: number) => `Version ${version}`,
    en: (version: number) => `Version ${version}`,
  },
  sign: { fr: 'Votre réponse', en: 'Your answer' },
  commentHint: {
    fr: 'Obligatoire pour demander une modification : indiquez ce qui doit changer.',
    en: 'Required when you request changes: explain what must change.',
  },
  approve: { fr: 'Approuver', en: 'Approve' },
  decide: { fr: 'Signer la décision', en: 'Sign the decision' },
  decideHint: {
    fr: 'Une fois signée, la décision est prise. Elle est aussitôt notifiée à l’équipe et publiée.',
    en: 'Once you sign, the decision is taken. The team is notified immediately and the decision is published.',
  },
  sendBack: { fr: 'Demander une modification', en: 'Request changes' },
  reply: { fr: 'Réponse du candidat', en: 'Applicant’s reply' },
  tell: { fr: 'Prévenir le candidat', en: 'Notify the applicant' },
  tellHint: {
    fr: (days: number) =>
      `Avant une décision défavorable, le candidat en reçoit les motifs et a ${counted(days, 'fr', 'jour')} pour répondre. La loi impose cette étape avant le retrait d’un label (articles L121-1 et L122-1 du code des relations entre le public et l’administration) ; pour une première demande, c’est une garantie du programme.`,
    en: (days: number) =>
      `Before an unfavourable decision, the applicant is given the reasons and has ${counted(days, 'en', 'day')} to reply. This is required by law before a label is withdrawn (articles L121-1 and L122-1 of the French Code of Relations between the Public and the Administration). For a first application, it is a safeguard offered by the programme.`,
  },
  daysInferred: {
    fr: 'L’appel ne fixe pas ce délai : Totem applique 15 jours par défaut.',
    en: 'The call does not set this period, so Totem uses 15 days by default.',
  },
  toldOn: {
    fr: (day: string, last: string) => `Prévenu le ${day}. Il peut répondre jusqu’au ${last} inclus.`,
    en: (day: string, last: string) => `Notified on ${day}. They can reply up to and including ${last}.`,
  },
  replied: {
    fr: (day: string) => `Réponse du candidat, ${day}`,
    en: (day: string) => `Applicant’s reply, ${day}`,
  },
  repliedNot: { fr: 'Pas de réponse pour l’instant.', en: 'No reply yet.' },
  repliedNever: { fr: 'Le délai est passé sans réponse.', en: 'The deadline passed without a reply.' },
  taken: {
    fr: (number: number) => `Décision n° ${number}`,
    en: (number: number) => `Decision no. ${number}`,
  },
  grantedOn: { fr: 'Accordé le', en: 'Granted on' },
  extractPdf: {
    fr: 'Télécharger l’extrait de la décision (PDF)',
    en: 'Download the extract of the decision (PDF)',
  },
  actPdf: { fr: 'Télécharger la décision (PDF)', en: 'Download the decision (PDF)' },
  appealReasons: { fr: 'Motifs de la réponse', en: 'Reasons for your reply' },
  uphold: { fr: 'Accueillir le recours', en: 'Uphold the appeal' },
  dismiss: { fr: 'Rejeter le recours', en: 'Dismiss the appeal' },
  suspend: { fr: 'Suspendre le label', en: 'Suspend the label' },
  suspendHint: {
    fr: 'Réservé aux cas urgents. Justifiez l’urgence : elle vous dispense de prévenir le candidat au préalable (article L121-2, 1° du code des relations entre le public et l’administration). Les motifs sont publics.',
    en: 'For urgent cases only. Explain the urgency, which allows you to act without first notifying the applicant (article L121-2, 1° of the French Code of Relations between the Public and the Administration). The reasons are public.',
  },
  lift: { fr: 'Lever la suspension', en: 'Lift the suspension' },
  liftHint: { fr: 'Le label redevient valide.', en: 'The label becomes valid again.' },
  reasons: { fr: 'Motifs', en: 'Reasons' },
} as const;

/** Why an act on a decision is refused, by code. */
export const limitWords = {
  used: {
    fr: (maximum: number, granted: number) =>
      `Nombre maximal de labels\u00a0: ${maximum}. Déjà accordés\u00a0: ${granted}.`,
    en: (maximum: number, granted: number) =>
      `Maximum number of labels: ${maximum}. Already granted: ${granted}.`,
  },
  excess: {
    fr: (more: number, excess: number) =>
      `En accorder ${more} de plus dépasserait de ${excess} le maximum. Un label en trop ne peut pas être signé.`,
    en: (more: number, excess: number) =>
      `Granting ${more} more would exceed the maximum by ${excess}. A label over the maximum cannot be signed.`,
  },
  others: {
    fr: (count: number) => `Autres projets de décision qui accordent le label\u00a0: ${count}.`,
    en: (count: number) => `Other draft decisions that grant the label: ${count}.`,
  },
  excessWithOthers: {
    fr: (excess: number) => `Avec eux, il y aurait ${excess} label${excess > 1 ? 's' : ''} de trop.`,
    en: (excess: number) => `With them, the maximum would be exceeded by ${excess}.`,
  },
} as const;

export const decisionRefusals = {
  LABEL_LIMIT: {
    fr: 'Le nombre maximal de labels de l’appel serait dépassé. Accordez moins de labels, ou faites publier un erratum de l’appel qui relève ce nombre.',
    en: 'This would exceed the call’s maximum number of labels. Grant fewer labels, or have a correction to the call published that raises the maximum.',
  },
  NOT_OPEN: {
    fr: 'Aucun projet de décision n’est en attente d’approbation.',
    en: 'No draft is awaiting approval.',
  },
  NOT_YOUR_STEP: {
    fr: 'Votre rôle ne permet pas d’agir à cette étape.',
    en: 'Your role does not allow you to act at this step.',
  },
  AUTHORITY_ONLY: {
    fr: 'Votre rôle ne permet pas cette action. Elle est réservée à l’autorité qui décide.',
    en: 'Your role does not allow this. Only the deciding authority can do it.',
  },
  ANSWER_NOT_ALLOWED: {
    fr: 'Cette action n’est pas possible à cette étape du circuit d’approbation.',
    en: 'This action is not allowed at this approval step.',
  },
  COMMENT_REQUIRED: { fr: 'Indiquez ce qui doit changer.', en: 'Explain what must change.' },
  OUTCOME_REQUIRED: { fr: 'Choisissez la décision proposée.', en: 'Choose the proposed decision.' },
  OUTCOME_NOT_POSSIBLE: {
    fr: 'Cette décision n’est pas possible dans l’état actuel de la candidature.',
    en: 'This decision cannot be taken at this stage of the application.',
  },
  REASONS_REQUIRED: {
    fr: 'Saisissez un motif pour au moins un critère.',
    en: 'Enter a reason for at least one criterion.',
  },
  GROUND_REQUIRED: {
    fr: 'Pour une décision défavorable, indiquez au moins un critère défavorable.',
    en: 'For an unfavourable decision, mark at least one criterion as unfavourable.',
  },
  RECOMMENDATION_REQUIRED: {
    fr: 'Pour renvoyer le dossier à l’équipe, saisissez au moins une recommandation.',
    en: 'To send the application back, enter at least one recommendation.',
  },
  NOT_TOLD: {
    fr: 'Le candidat n’a pas été prévenu : il doit pouvoir répondre avant une décision défavorable.',
    en: 'The applicant has not been notified. They must be able to reply before an unfavourable decision.',
  },
  REPLY_RUNNING: {
    fr: 'Le candidat a encore le temps de répondre.',
    en: 'The applicant still has time to reply.',
  },
  REPORT_NOT_GIVEN: {
    fr: 'Le rapport du bilan n’a pas été envoyé au territoire, qui doit pouvoir répondre avant la décision.',
    en: 'The audit report has not been sent to the territory’s team. They must be able to reply before the decision.',
  },
  REPORT_REPLY_RUNNING: {
    fr: 'Le territoire a encore le temps de répondre au rapport du bilan.',
    en: 'The territory’s team still has time to reply to the audit report.',
  },
  CALL_TERM_PAST: {
    fr: 'La date de fin des labels prévue par l’appel est passée. Saisissez le dernier jour de ce label.',
    en: 'The end date that the call sets for its labels has passed. Enter the last day on which this label is valid.',
  },
  UNTIL_PAST: {
    fr: 'Le dernier jour du label doit être une date future.',
    en: 'The label’s end date must be in the future.',
  },
  GROUND_NOT_TOLD: {
    fr: 'Le candidat n’a pas été informé de l’un des motifs défavorables. Prévenez-le de nouveau.',
    en: 'The applicant was not notified of one of the unfavourable reasons. Notify them again.',
  },
  TEXT_CHANGED: {
    fr: 'Le projet a changé depuis que vous l’avez lu. Voici la version enregistrée : relisez-la.',
    en: 'The draft has changed since you opened it. Check the saved version on this page.',
  },
  SIGNED_ALREADY: {
    fr: 'Vous avez déjà approuvé ce texte à une autre étape. Même si vous avez plusieurs rôles, l’étape en cours doit être validée par une autre personne.',
    en: 'You already approved this text at another step. Someone else must approve this step, whatever roles you have.',
  },
  NOTHING_TO_DECIDE: {
    fr: 'Aucune décision n’est possible dans l’état actuel de la candidature.',
    en: 'No decision can be taken at this stage of the application.',
  },
  IN_APPROVAL: {
    fr: 'Le projet est en cours d’approbation. Vous pourrez le modifier si quelqu’un demande une modification.',
    en: 'The draft is awaiting approval. You can edit it if someone requests changes.',
  },
  NOTHING_ADVERSE: {
    fr: 'Aucune décision défavorable n’est proposée.',
    en: 'No unfavourable decision is proposed.',
  },
  ALREADY_TOLD: {
    fr: 'Le candidat a déjà été informé de cette version du projet.',
    en: 'The applicant has already been notified of this version.',
  },
  NOT_FROM_THIS_STATE: {
    fr: 'Ce n’est pas possible dans l’état actuel du label.',
    en: 'This is not possible with the label’s current status.',
  },
  TEXT_REQUIRED: { fr: 'Saisissez votre texte.', en: 'Enter your text.' },
  TEXT_TOO_LONG: { fr: 'Votre texte dépasse 20 000 caractères.', en: 'Your text is over 20,000 characters.' },
  ANSWER_REQUIRED: { fr: 'Accueillez ou rejetez le recours.', en: 'Uphold or dismiss the appeal.' },
  OUT_OF_TIME: {
    fr: 'Ce recours est arrivé hors délai : il est conservé et n’appelle pas de réponse.',
    en: 'This appeal arrived after the deadline. It is kept, but needs no reply.',
  },
  ALREADY_ANSWERED: {
    fr: 'Ce recours a déjà reçu une réponse.',
    en: 'This appeal has already been answered.',
  },
} as const;

/** What the page of a decision says of withdrawing a label that runs (T26). */
export const withdrawalWords = {
  title: { fr: 'Retirer le label', en: 'Withdraw the label' },
  how: {
    fr: 'Un retrait suit le circuit d’approbation habituel, et le territoire peut répondre avant la signature.',
    en: 'A withdrawal follows the usual approval steps, and the territory’s team can reply before it is signed.',
  },
  drop: { fr: 'Maintenir le label', en: 'Keep the label' },
} as const;

/** The page where a draft decision is written. */
export const writeDecisionWords = {
  title: { fr: 'Projet de décision', en: 'Draft decision' },
  lead: {
    fr: 'L’équipe lira ces motifs tels quels. Ils seront publics une fois la décision prise.',
    en: 'The team will read these reasons exactly as written. They become public once the decision is taken.',
  },
  outcome: { fr: 'Décision proposée', en: 'Proposed decision' },
  until: { fr: 'Dernier jour du label', en: 'Last day of the label' },
  untilHint: {
    fr: 'Pour un label accordé ou confirmé. Laissez vide pour appliquer la durée prévue par l’appel, s’il en prévoit une.',
    en: 'For a label that is granted or confirmed. Leave blank to use the duration set by the call, if any.',
  },
  criteria: { fr: 'Motifs, critère par critère', en: 'Reasons for each criterion' },
  criteriaHint: {
    fr: 'Si la décision ne se fonde pas sur un critère, laissez-le vide.',
    en: 'Leave a criterion blank if the decision is not based on it.',
  },
  side: { fr: 'Appréciation', en: 'Assessment' },
  sideNone: { fr: 'Critère non pris en compte', en: 'Criterion not considered' },
  sideFor: { fr: 'Favorable', en: 'Favourable' },
  sideAgainst: { fr: 'Défavorable', en: 'Unfavourable' },
  reason: { fr: 'Motif', en: 'Reason' },
  recommendations: { fr: 'Recommandations', en: 'Recommendations' },
  recommendationsHint: {
    fr: 'Une par ligne. Obligatoires pour renvoyer le dossier à l’équipe.',
    en: 'One per line. Required to send an application back.',
  },
  considerations: { fr: 'Autres motifs', en: 'Other reasons' },
  considerationsHint: {
    fr: 'Par exemple, la prise en compte de la réponse du candidat.',
    en: 'For example, how the applicant’s reply was taken into account.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  handOn: { fr: 'Enregistrer et transmettre', en: 'Save and send for approval' },
  handOnAlone: { fr: 'Enregistrer et signer la décision', en: 'Save and sign the decision' },
  saved: {
    fr: 'Le projet est enregistré, mais il n’est pas transmis.',
    en: 'The draft was saved, but not sent for approval.',
  },
} as const;

export const writeDecisionRefusals = {
  ...decisionRefusals,
  UNTIL_INVALID: {
    fr: 'Saisissez une date, par exemple 31/12/2026, ou laissez vide.',
    en: 'Enter a date, for example 31/12/2026, or leave blank.',
  },
  SIDE_REQUIRED: {
    fr: 'Indiquez si ce critère est favorable ou défavorable.',
    en: 'Choose whether this criterion is favourable or unfavourable.',
  },
  REASON_REQUIRED: { fr: 'Saisissez le motif pour ce critère.', en: 'Enter the reason for this criterion.' },
  REASON_TOO_LONG: { fr: 'Un motif dépasse 5 000 caractères.', en: 'A reason is over 5,000 characters.' },
} as const;

/** The page where the office says who approves a decision, and in which order. */
export const chainWords = {
  title: { fr: 'Circuit d’approbation', en: 'Approval steps' },
  lead: {
    fr: 'Indiquez qui approuve un projet de décision, et dans quel ordre. La première personne le rédige. La dernière le signe ou demande une modification.',
    en: 'Choose who approves a draft decision, and in what order. The first person writes it. The last one signs it or requests changes.',
  },
  toCome: {
    fr: 'Les modifications s’appliquent aux prochains projets. Les projets en cours gardent leur circuit.',
    en: 'Changes apply to new drafts. Drafts in progress keep their current steps.',
  },
  for: { fr: 'Ce circuit s’applique à', en: 'These steps apply to' },
  programme: { fr: 'Tous les appels', en: 'All calls' },
  asProgramme: {
    fr: 'Cet appel utilise le circuit commun. Si vous enregistrez, un circuit propre à cet appel sera créé.',
    en: 'This call uses the default steps. Save to create separate steps for this call.',
  },
  step: { fr: (rank: number) => `Étape ${rank}`, en: (rank: number) => `Step ${rank}` },
  role: { fr: 'Rôle', en: 'Role' },
  roleNone: { fr: 'pas d’étape', en: 'no step' },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  anyOrganisation: { fr: 'toutes', en: 'any' },
  capacity: { fr: 'Fonction', en: 'Job title' },
  capacityHint: {
    fr: 'La fonction figure sur la décision. Par défaut, le nom du rôle est utilisé.',
    en: 'Shown on the decision. If left blank, the name of the role is used.',
  },
  modify: { fr: 'Peut demander une modification', en: 'Can request changes' },
  more: { fr: 'Ajouter des étapes', en: 'Add steps' },
  save: { fr: 'Enregistrer le circuit', en: 'Save the steps' },
  officeOnly: {
    fr: 'Seule la direction du programme peut modifier le circuit.',
    en: 'Only the programme office can edit these steps.',
  },
} as const;

export const chainRefusals = {
  CHAIN_EMPTY: { fr: 'Ajoutez au moins une étape.', en: 'Add at least one step.' },
  AUTHORITY_LAST: {
    fr: 'La dernière étape revient à l’autorité qui décide.',
    en: 'The last step must be assigned to the deciding authority.',
  },
  CHAIN_CHANGED: {
    fr: 'Quelqu’un a modifié ce circuit entre-temps. Vérifiez-le, puis enregistrez de nouveau.',
    en: 'Someone changed these steps while you were editing. Check them, then save again.',
  },
} as const;
