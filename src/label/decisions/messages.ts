/** What the pages of those who prepare and take decisions say. What the candidate reads is in `team.messages.ts`. */
export const decisionWords = {
  noSecondLabel: {
    fr: 'Ce dossier demande un renouvellement : il s’accorde sur la page du label, sans en créer un second.',
    en: 'This file asks for a renewal: it is granted on the label’s page, without making a second one.',
  },
  title: { fr: 'Décisions', en: 'Decisions' },
  lead: {
    fr: 'Ce que l’autorité décide sur l’avis du comité, et de qui chaque décision attend quelque chose.',
    en: 'What the authority decides on the committee’s advice, and whom each decision waits for.',
  },
  toDecide: { fr: 'À décider', en: 'To decide' },
  toDecideNone: {
    fr: 'Aucune candidature n’attend de décision. Elles viennent ici quand le comité a rendu son avis.',
    en: 'No candidature waits for a decision. They come here once the committee has given its advice.',
  },
  appealsAwaited: { fr: 'Recours à traiter', en: 'Appeals to answer' },
  labels: { fr: 'Labels en cours', en: 'Labels in force' },
  onePersonPerStep: {
    fr: 'Chaque étape demande une personne différente : si vous transmettez ce projet, quelqu’un d’autre devra le signer. Si l’autorité décide seule dans votre programme, modifiez le circuit, puis rédigez le projet (s’il est déjà transmis, demandez-en d’abord la modification).',
    en: 'Each step takes a different person: if you hand this draft on, somebody else must sign it. If the authority decides alone in your programme, edit the chain, then write the draft (if it was already handed on, first ask for it to be modified).',
  },
  chainLink: { fr: 'Circuit d’approbation', en: 'Approval chain' },
  candidature: { fr: 'Candidature', en: 'Candidature' },
  waits: { fr: 'Attend', en: 'Waits for' },
  waitsWriter: {
    fr: (who: string) => `${who}, pour rédiger le projet`,
    en: (who: string) => `${who}, to write the draft`,
  },
  waitsSignature: {
    fr: (who: string) => `${who}, pour répondre au projet`,
    en: (who: string) => `${who}, to answer the draft`,
  },
  waitsTelling: {
    fr: (who: string) => `${who}, pour prévenir le candidat`,
    en: (who: string) => `${who}, to tell the candidate`,
  },
  waitsReport: {
    fr: 'La Mission, pour donner le rapport du bilan au territoire',
    en: 'The programme office, to give the report of the audit to the territory',
  },
  waitsCandidate: {
    fr: (day: string) => `Le candidat, qui peut répondre jusqu’au ${day}`,
    en: (day: string) => `The candidate, who may answer until ${day}`,
  },
  appealDue: {
    fr: (day: string) => `Sans réponse le ${day}, le recours est rejeté`,
    en: (day: string) => `Without an answer on ${day}, the appeal is dismissed`,
  },
  file: { fr: 'Le dossier', en: 'The file' },
  deposit: { fr: 'Version déposée', en: 'Filed version' },
  depositNone: { fr: 'Aucune version déposée ici', en: 'No version filed here' },
  depositLink: {
    fr: (number: number, day: string) => `Version ${number}, ${day}`,
    en: (number: number, day: string) => `Version ${number}, ${day}`,
  },
  advice: { fr: 'Avis du comité', en: 'Advice of the committee' },
  adviceNone: { fr: 'L’avis n’est pas enregistré ici', en: 'The advice is not recorded here' },
  adviceReasons: { fr: 'Ses motifs, critère par critère', en: 'Its reasons, criterion by criterion' },
  adviceWhole: { fr: 'Lire l’avis en entier', en: 'Read the whole advice' },
  openPoints: { fr: 'Points ouverts', en: 'Open points' },
  openPointsCount: {
    fr: (count: number) => (count === 1 ? '1 point' : `${count} points`),
    en: (count: number) => (count === 1 ? '1 point' : `${count} points`),
  },
  openPointsNone: { fr: 'Aucun', en: 'None' },
  blankPoint: {
    fr: (name: string, reason: string) => `${name} : laissé vide (${reason})`,
    en: (name: string, reason: string) => `${name}: left blank (${reason})`,
  },
  waivedPoint: { fr: (name: string) => `${name} : dispensé`, en: (name: string) => `${name}: waived` },
  draft: { fr: 'Projet de décision', en: 'Draft decision' },
  draftNone: {
    fr: 'Rien n’est rédigé. Le projet n’est vu que par la Mission et l’autorité.',
    en: 'Nothing is written. The draft is seen by the office and the authority only.',
  },
  draftSecret: {
    fr: 'Vu par la Mission et l’autorité seulement.',
    en: 'Seen by the office and the authority only.',
  },
  outcome: { fr: 'Décision proposée', en: 'Proposed decision' },
  outcomeNone: { fr: 'Pas encore choisie', en: 'Not chosen yet' },
  write: { fr: 'Rédiger le projet', en: 'Write the draft' },
  rewrite: { fr: 'Reprendre le projet', en: 'Work on the draft' },
  approvals: { fr: 'Approbations', en: 'Approvals' },
  step: { fr: 'Étape', en: 'Step' },
  who: { fr: 'Qui', en: 'Who' },
  answer: { fr: 'Réponse', en: 'Answer' },
  comment: { fr: 'Commentaire', en: 'Comment' },
  approved: { fr: 'Approuvé', en: 'Approved' },
  requires_modification: { fr: 'Modification demandée', en: 'Modification asked for' },
  awaited: { fr: 'Attendue', en: 'Awaited' },
  toCome: { fr: 'À venir', en: 'To come' },
  earlier: { fr: 'Versions précédentes', en: 'Earlier versions' },
  versionSaid: {
    fr: (version: number) => `Version ${version}`,
    en: (version: number) => `Version ${version}`,
  },
  sign: { fr: 'Votre réponse', en: 'Your answer' },
  commentHint: {
    fr: 'Nécessaire pour demander une modification : dites ce qui doit changer.',
    en: 'Needed to ask for a modification: say what must change.',
  },
  approve: { fr: 'Approuver', en: 'Approve' },
  decide: { fr: 'Signer la décision', en: 'Sign the decision' },
  decideHint: {
    fr: 'Votre signature prend la décision. L’équipe est prévenue aussitôt, et la décision devient publique.',
    en: 'Your signature takes the decision. The team is told at once, and the decision becomes public.',
  },
  sendBack: { fr: 'Demander une modification', en: 'Ask for a modification' },
  reply: { fr: 'Réponse du candidat', en: 'The candidate’s answer' },
  tell: { fr: 'Prévenir le candidat', en: 'Tell the candidate' },
  tellHint: {
    fr: (days: number) =>
      `Avant une décision défavorable, le candidat en reçoit les motifs et a ${days} jours pour répondre. La loi l’exige avant un retrait (articles L121-1 et L122-1 du code des relations entre le public et l’administration) ; pour une première demande, c’est une garantie du programme.`,
    en: (days: number) =>
      `Before an unfavourable decision, the candidate receives its reasons and has ${days} days to answer. The law requires it before a withdrawal (articles L121-1 and L122-1 of the code of relations between the public and the administration); for a first request, it is a guarantee of the programme.`,
  },
  daysInferred: {
    fr: 'L’appel ne fixe pas ce délai : 15 jours est notre déduction.',
    en: 'The call does not set this time: 15 days is our inference.',
  },
  toldOn: {
    fr: (day: string, last: string) => `Prévenu le ${day}. Il peut répondre jusqu’au ${last} inclus.`,
    en: (day: string, last: string) => `Told on ${day}. They may answer up to and including ${last}.`,
  },
  replied: {
    fr: (day: string) => `Réponse du candidat, ${day}`,
    en: (day: string) => `The candidate’s answer, ${day}`,
  },
  repliedNot: { fr: 'Pas de réponse pour l’instant.', en: 'No answer so far.' },
  repliedNever: { fr: 'Le délai est passé sans réponse.', en: 'The time passed without an answer.' },
  taken: {
    fr: (number: number) => `Décision n° ${number}`,
    en: (number: number) => `Decision no. ${number}`,
  },
  actPdf: { fr: 'L’acte (PDF)', en: 'The act (PDF)' },
  answerAppeal: { fr: 'Répondre au recours', en: 'Answer the appeal' },
  appealReasons: { fr: 'Motifs de la réponse', en: 'Reasons of the answer' },
  uphold: { fr: 'Accueillir le recours', en: 'Uphold the appeal' },
  dismiss: { fr: 'Rejeter le recours', en: 'Dismiss the appeal' },
  suspend: { fr: 'Suspendre le label', en: 'Suspend the label' },
  suspendHint: {
    fr: 'Pour ce qui ne peut pas attendre : dites aussi l’urgence, qui dispense de prévenir le candidat (article L121-2, 1° du code des relations entre le public et l’administration). Les motifs sont publics.',
    en: 'For what cannot wait: say the urgency too, which lets you act before telling the candidate (article L121-2, 1° of the code of relations between the public and the administration). The reasons are public.',
  },
  lift: { fr: 'Lever la suspension', en: 'Lift the suspension' },
  liftHint: { fr: 'Le label reprend là où il en était.', en: 'The label goes on from where it stood.' },
  reasons: { fr: 'Motifs', en: 'Reasons' },
} as const;

/** Why an act on a decision is refused, by code. */
export const decisionRefusals = {
  NOT_OPEN: { fr: 'Aucun projet n’attend de réponse.', en: 'No draft waits for an answer.' },
  NOT_YOUR_STEP: {
    fr: 'Votre mandat n’est pas celui que cette étape attend.',
    en: 'Your mandate is not the one that this step waits for.',
  },
  AUTHORITY_ONLY: {
    fr: 'Votre mandat ne permet pas de décider : seule l’autorité qui décide le fait.',
    en: 'Your mandate does not let you decide: only the deciding authority does.',
  },
  ANSWER_NOT_ALLOWED: {
    fr: 'Le circuit ne prévoit pas cette réponse à cette étape.',
    en: 'The chain does not allow this answer at this step.',
  },
  COMMENT_REQUIRED: { fr: 'Dites ce qui doit changer.', en: 'Say what must change.' },
  OUTCOME_REQUIRED: { fr: 'Choisissez la décision proposée.', en: 'Choose the proposed decision.' },
  OUTCOME_NOT_POSSIBLE: {
    fr: 'Cette décision n’est pas possible dans l’état de la candidature.',
    en: 'This decision is not possible from where the candidature stands.',
  },
  REASONS_REQUIRED: {
    fr: 'Donnez au moins un motif, sur un critère.',
    en: 'Give one reason at least, on a criterion.',
  },
  GROUND_REQUIRED: {
    fr: 'Une décision défavorable dit au moins un critère qui pèse contre.',
    en: 'An unfavourable decision names one criterion at least that weighs against.',
  },
  RECOMMENDATION_REQUIRED: {
    fr: 'Un renvoi porte au moins une recommandation.',
    en: 'Sending back carries one recommendation at least.',
  },
  NOT_TOLD: {
    fr: 'Le candidat n’a pas été prévenu : il doit pouvoir répondre avant une décision défavorable.',
    en: 'The candidate was not told: they must be able to answer before an unfavourable decision.',
  },
  REPLY_RUNNING: {
    fr: 'Le candidat a encore le temps de répondre.',
    en: 'The candidate still has time to answer.',
  },
  REPORT_NOT_GIVEN: {
    fr: 'Le rapport du bilan n’a pas été donné au territoire : il doit pouvoir y répondre avant la décision.',
    en: 'The report of the audit was not given to the territory: it must be able to answer before the decision.',
  },
  REPORT_REPLY_RUNNING: {
    fr: 'Le territoire a encore le temps de répondre au rapport du bilan.',
    en: 'The territory still has time to answer the report of the audit.',
  },
  CALL_TERM_PAST: {
    fr: 'Le terme que l’appel fixe à ses labels est passé. Donnez le dernier jour de celui-ci.',
    en: 'The term that the call sets for its labels has passed. Give the last day of this one.',
  },
  UNTIL_PAST: {
    fr: 'Le dernier jour du label doit être à venir.',
    en: 'The last day of the label must be to come.',
  },
  GROUND_NOT_TOLD: {
    fr: 'Un critère est retenu contre le candidat sans qu’il en ait été prévenu. Prévenez-le de nouveau.',
    en: 'A criterion is held against the candidate who was never told of it. Tell them again.',
  },
  TEXT_CHANGED: {
    fr: 'Le projet a changé depuis que vous l’avez lu. Voici la version enregistrée : relisez-la.',
    en: 'The draft changed since you read it. Here is the saved version: read it again.',
  },
  SIGNED_ALREADY: {
    fr: 'Vous avez déjà approuvé ce texte à une autre étape. Quelqu’un d’autre doit le faire ici, quels que soient vos mandats.',
    en: 'You already approved this text at another step. Somebody else must do it here, whatever your mandates.',
  },
  NOTHING_TO_DECIDE: {
    fr: 'Rien ne peut être décidé dans l’état de la candidature.',
    en: 'Nothing can be decided from where the candidature stands.',
  },
  IN_APPROVAL: {
    fr: 'Le projet est en cours d’approbation. Il se reprend si quelqu’un demande une modification.',
    en: 'The draft is being approved. It is written again if somebody asks for a modification.',
  },
  NOTHING_ADVERSE: {
    fr: 'Aucune décision défavorable n’est proposée.',
    en: 'No unfavourable decision is proposed.',
  },
  ALREADY_TOLD: {
    fr: 'Le candidat est déjà prévenu de ce texte.',
    en: 'The candidate was already told of this text.',
  },
  NOT_FROM_THIS_STATE: {
    fr: 'Ce n’est pas possible dans l’état du label.',
    en: 'This is not possible from where the label stands.',
  },
  TEXT_REQUIRED: { fr: 'Écrivez votre texte.', en: 'Write your text.' },
  TEXT_TOO_LONG: { fr: 'Votre texte dépasse 20 000 signes.', en: 'Your text is over 20,000 characters.' },
  ANSWER_REQUIRED: { fr: 'Accueillez ou rejetez le recours.', en: 'Uphold or dismiss the appeal.' },
  OUT_OF_TIME: {
    fr: 'Ce recours est arrivé hors délai : il est conservé et n’appelle pas de réponse.',
    en: 'This appeal came too late: it is kept, and calls for no answer.',
  },
  ALREADY_ANSWERED: { fr: 'Ce recours a déjà sa réponse.', en: 'This appeal already has its answer.' },
} as const;

/** What the page of a decision says of withdrawing a label that runs (T26). */
export const withdrawalWords = {
  title: { fr: 'Retirer le label', en: 'Withdraw the label' },
  how: {
    fr: 'Aucun retrait n’est envisagé. Un retrait suit le circuit de toute décision, et le territoire est entendu avant la signature.',
    en: 'No withdrawal is being considered. A withdrawal follows the chain of any decision, and the territory is heard before it is signed.',
  },
  drop: { fr: 'Renoncer au retrait', en: 'Give up the withdrawal' },
} as const;

/** The page where a draft decision is written. */
export const writeDecisionWords = {
  title: { fr: 'Projet de décision', en: 'Draft decision' },
  lead: {
    fr: 'L’équipe lira ces motifs tels quels, et le public aussi une fois la décision prise.',
    en: 'The team will read these reasons as they are, and so will the public once the decision is taken.',
  },
  outcome: { fr: 'Décision proposée', en: 'Proposed decision' },
  until: { fr: 'Dernier jour du label', en: 'Last day of the label' },
  untilHint: {
    fr: 'Pour un label accordé ou confirmé. Vide : la durée que l’appel prévoit, s’il en prévoit une.',
    en: 'For a label given or confirmed. Empty: the duration that the call provides for, if it does.',
  },
  criteria: { fr: 'Motifs, critère par critère', en: 'Reasons, criterion by criterion' },
  criteriaHint: {
    fr: 'Laissez vide un critère sur lequel la décision ne se fonde pas.',
    en: 'Leave blank a criterion on which the decision does not rest.',
  },
  side: { fr: 'Ce critère', en: 'This criterion' },
  sideNone: { fr: 'n’est pas invoqué', en: 'is not invoked' },
  sideFor: { fr: 'pèse pour', en: 'weighs for' },
  sideAgainst: { fr: 'pèse contre', en: 'weighs against' },
  reason: { fr: 'Motif', en: 'Reason' },
  recommendations: { fr: 'Recommandations', en: 'Recommendations' },
  recommendationsHint: {
    fr: 'Une par ligne. Nécessaires pour un renvoi en co-construction.',
    en: 'One a line. Needed to send back.',
  },
  considerations: { fr: 'Autres motifs', en: 'Other reasons' },
  considerationsHint: {
    fr: 'Par exemple ce que la réponse du candidat a changé.',
    en: 'For example what the candidate’s answer changed.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  handOn: { fr: 'Enregistrer et transmettre', en: 'Save and hand on' },
  handOnAlone: { fr: 'Enregistrer et signer la décision', en: 'Save and sign the decision' },
  saved: {
    fr: 'Le projet est enregistré, mais il n’est pas transmis.',
    en: 'The draft is saved, but not handed on.',
  },
  theirs: { fr: 'La version enregistrée entre-temps', en: 'The version saved meanwhile' },
} as const;

export const writeDecisionRefusals = {
  ...decisionRefusals,
  UNTIL_INVALID: { fr: 'Donnez un jour entier, ou aucun.', en: 'Give a whole day, or none.' },
  SIDE_REQUIRED: {
    fr: 'Dites si ce critère pèse pour ou contre.',
    en: 'Say whether this criterion weighs for or against.',
  },
  REASON_REQUIRED: { fr: 'Écrivez le motif de ce critère.', en: 'Write the reason on this criterion.' },
  REASON_TOO_LONG: { fr: 'Un motif dépasse 5 000 signes.', en: 'A reason is over 5,000 characters.' },
} as const;

/** The page where the office says who approves a decision, and in which order. */
export const chainWords = {
  title: { fr: 'Circuit d’approbation', en: 'Approval chain' },
  lead: {
    fr: 'Qui approuve un projet de décision, dans l’ordre. La première étape rédige ; la dernière signe et prend la décision, et peut toujours demander une modification.',
    en: 'Who approves a draft decision, in order. The first step writes; the last one signs and takes the decision, and may always ask for a modification.',
  },
  toCome: {
    fr: 'Un changement vaut pour les projets à venir. Ceux qui sont ouverts gardent leur circuit.',
    en: 'A change is for the drafts to come. Those that are open keep their chain.',
  },
  for: { fr: 'Ce circuit vaut pour', en: 'This chain is for' },
  programme: { fr: 'Tous les appels', en: 'Every call' },
  asProgramme: {
    fr: 'Cet appel suit le circuit de tous les appels. Enregistrez pour lui en donner un.',
    en: 'This call follows the chain of every call. Save to give it its own.',
  },
  step: { fr: (rank: number) => `Étape ${rank}`, en: (rank: number) => `Step ${rank}` },
  role: { fr: 'Mandat', en: 'Mandate' },
  roleNone: { fr: 'pas d’étape', en: 'no step' },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  anyOrganisation: { fr: 'toutes', en: 'any' },
  capacity: { fr: 'Fonction', en: 'Function' },
  capacityHint: {
    fr: 'Telle que l’acte la nomme. Sinon, le nom du mandat.',
    en: 'As the act names it. Otherwise, the name of the mandate.',
  },
  modify: { fr: 'Peut demander une modification', en: 'May ask for a modification' },
  more: { fr: 'Ajouter des étapes', en: 'Add steps' },
  save: { fr: 'Enregistrer le circuit', en: 'Save the chain' },
  officeOnly: { fr: 'Seule la Mission change le circuit.', en: 'Only the office changes the chain.' },
} as const;

export const chainRefusals = {
  CHAIN_EMPTY: { fr: 'Donnez au moins une étape.', en: 'Give one step at least.' },
  AUTHORITY_LAST: {
    fr: 'La dernière étape revient à l’autorité qui décide.',
    en: 'The last step belongs to the deciding authority.',
  },
  CHAIN_CHANGED: {
    fr: 'Quelqu’un a changé ce circuit entre-temps. Relisez-le, puis recommencez.',
    en: 'Somebody changed this chain meanwhile. Read it again, then start over.',
  },
} as const;
