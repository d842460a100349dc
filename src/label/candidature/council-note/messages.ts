export const noteWords = {
  title: { fr: 'Préparer le vote du conseil', en: 'Prepare the council’s vote' },
  lead: {
    fr: 'Obtenez une note explicative et un projet de délibération, avec les chiffres et les soutiens du dossier.',
    en: 'Get an explanatory note and a draft resolution, in French, with the application’s figures and supporters.',
  },
  law: {
    fr: 'Dans une intercommunalité ou une commune de 3 500 habitants et plus, cette note est jointe à la convocation, cinq jours francs avant la séance (L2121-12 et L5211-1 CGCT).',
    en: 'In a group of communes, or a commune of 3,500 people or more, this note goes with the meeting notice, five clear days ahead (L2121-12 and L5211-1 CGCT).',
  },
  another: { fr: 'Préparer une note pour une autre assemblée', en: 'Prepare a note for another council' },
  titleOnly: { fr: 'Proposer la candidature sans note', en: 'Send the application without a note' },
  council: { fr: 'Collectivité qui vote', en: 'Local authority that votes' },
  councilHint: {
    fr: 'Métropole, commune, département ou région. Ses engagements porteront ce nom.',
    en: 'The commitments will be recorded under this name.',
  },
  project: { fr: 'Le projet en bref', en: 'The project in brief' },
  projectHint: {
    fr: 'La note donne déjà l’ambition, les cibles, l’équipe, le lieu, les actions et le budget du plan. Ce texte les précède, et sera public avec la séance.',
    en: 'The note already gives the plan’s ambition, targets, team, building, actions and budget. This text comes before them, and becomes public with the meeting.',
  },
  noPlan: {
    fr: 'Le plan n’a pas d’action : la note ne donne ni les actions ni leur financement.',
    en: 'The plan has no action, so the note gives neither the actions nor their financing.',
  },
  pledge: { fr: 'Engagement demandé', en: 'Requested commitment' },
  pledgeHint: {
    fr: 'Les engagements de cette collectivité sont ceux du dossier : ce que vous saisissez ici y est repris.',
    en: 'This authority’s commitments are those of the application: what you enter here goes there too.',
  },
  recorded: { fr: 'Engagements déjà dans le dossier', en: 'Commitments already in the application' },
  recordedHint: {
    fr: 'La note reprend les engagements du dossier pris par cette collectivité. Ne les saisissez pas à nouveau.',
    en: 'The note includes this authority’s commitments from the application. Do not enter them again.',
  },
  distinct: {
    fr: 'Les engagements ajoutés ici sont distincts de ceux du dossier',
    en: 'The commitments added here are separate from those in the application',
  },
  withdrawPledge: {
    fr: 'Retirer un engagement du dossier',
    en: 'Withdraw a commitment from the application',
  },
  editedReason: { fr: 'Modifié dans la note au conseil', en: 'Edited in the note for the council' },
  morePledges: { fr: 'Ajouter un engagement', en: 'Add a commitment' },
  wording: { fr: 'Ce que fera la collectivité', en: 'What the authority will do' },
  wordingHint: {
    fr: 'Pour une subvention, nommez son bénéficiaire.',
    en: 'For a grant, name its beneficiary.',
  },
  kind: { fr: 'Nature', en: 'Type' },
  amount: { fr: 'Montant total, en euros', en: 'Total amount, in euros' },
  due: { fr: 'Échéance', en: 'Due date' },
  create: { fr: 'Créer la note et la délibération', en: 'Create the note and the resolution' },
  save: { fr: 'Enregistrer', en: 'Save' },
  edit: { fr: 'Modifier', en: 'Edit' },
  editTitle: { fr: 'Modifier la note', en: 'Edit the note' },
  remove: { fr: 'Supprimer cette note', en: 'Delete this note' },
  removeHint: {
    fr: 'Ce qui est déjà inscrit à un ordre du jour ou dans les engagements du dossier y reste.',
    en: 'Anything already on an agenda or among the application’s commitments stays there.',
  },
  noteFor: {
    fr: (council: string) => `Note et délibération\u00a0: ${council}`,
    en: (council: string) => `Note and resolution: ${council}`,
  },
  note: { fr: 'Note explicative', en: 'Explanatory note' },
  deliberation: { fr: 'Projet de délibération', en: 'Draft resolution' },
  download: { fr: 'Télécharger', en: 'Download' },
  unnamed: {
    fr: 'La note ne nomme que les soutiens qui ont accepté d’être cités en public.',
    en: 'The note names only the supporters who agreed to be named in public.',
  },
  sending: { fr: 'Envoi au conseil', en: 'Sending to the council' },
  recipient: { fr: 'Assemblée', en: 'Council' },
  send: { fr: 'Envoyer au secrétariat', en: 'Send to the clerk' },
  sendAgain: { fr: 'Envoyer la nouvelle version', en: 'Send the new version' },
  sendHint: {
    fr: 'Le secrétariat reçoit les deux textes ci-dessous. Relisez-les : ils deviennent publics avec la séance.',
    en: 'The clerk gets the two texts below. Read them first: they become public with the meeting.',
  },
  leadSends: {
    fr: 'La personne responsable du territoire peut envoyer ces textes au secrétariat depuis cette page.',
    en: 'The territory’s lead can send these texts to the clerk from this page.',
  },
  sendYourself: {
    fr: 'Transmettez les deux fichiers au secrétariat de l’assemblée.',
    en: 'Send both files to the council’s clerk.',
  },
  sent: {
    fr: (council: string, day: string) => `Dans l’espace du secrétariat depuis le ${day} : ${council}.`,
    en: (council: string, day: string) => `In the clerk’s workspace since ${day}: ${council}.`,
  },
  convened: {
    fr: (day: string) => `À l’ordre du jour du ${day}. La note jointe à la convocation ne peut plus changer.`,
    en: (day: string) =>
      `On the agenda for ${day}. The note that went with the meeting notice can no longer change.`,
  },
  changed: { fr: 'La note a changé depuis cet envoi.', en: 'The note has changed since it was sent.' },
  cancel: { fr: 'Annuler l’envoi', en: 'Cancel the sending' },
  afterVote: { fr: 'Après le vote', en: 'After the vote' },
  recordVote: { fr: 'Enregistrer la délibération signée', en: 'Record the signed resolution' },
  voted: { fr: 'Engagements votés', en: 'Commitments that were voted' },
  votedHint: {
    fr: 'Comparez avec la délibération. Si un montant a changé en séance, corrigez-le ci-dessous.',
    en: 'Compare with the resolution. If an amount changed at the meeting, correct it below.',
  },
  votedAmount: {
    fr: (wording: string) => `Montant voté, en euros\u00a0: ${wording}`,
    en: (wording: string) => `Amount voted, in euros: ${wording}`,
  },
  otherName: {
    fr: 'Ce vote est enregistré sous un autre nom d’assemblée. Ne cochez rien s’il ne répond pas à cette note.',
    en: 'This vote is recorded under another council’s name. Tick nothing if it is not about this note.',
  },
  replaces: {
    fr: 'Met à jour l’engagement du dossier qui a le même texte.',
    en: 'Updates the application’s commitment that has the same wording.',
  },
  settle: { fr: 'Confirmer ces engagements', en: 'Confirm these commitments' },
  votedReason: { fr: 'Vote du conseil', en: 'Council’s vote' },
  toSettle: {
    fr: (council: string) => `Confirmer les engagements votés : ${council}`,
    en: (council: string) => `Confirm the commitments that were voted: ${council}`,
  },
  needsSitting: {
    fr: 'Créez d’abord la séance : ils vous y seront proposés.',
    en: 'Create the meeting first: they will be offered there.',
  },
  mailBody: {
    fr: (link: string) =>
      `Une note explicative et un projet de délibération vous attendent. Vous pouvez les inscrire à l’ordre du jour d’une séance en préparation :\n${link}`,
    en: (link: string) =>
      `An explanatory note and a draft resolution are waiting for you. You can add them to the agenda of a meeting being prepared:\n${link}`,
  },
  clerks: { fr: 'chaque personne du secrétariat', en: 'each of the council’s clerks' },
  toTake: {
    fr: (title: string) => `Textes reçus pour l’ordre du jour : ${title}`,
    en: (title: string) => `Texts received for the agenda: ${title}`,
  },
} as const;

export const pledgeKindNames = {
  cash: { fr: 'Financement', en: 'Funding' },
  in_kind: { fr: 'Apport en nature (locaux, personnel)', en: 'In kind (premises, staff)' },
  result: { fr: 'Action sans montant', en: 'Action without an amount' },
} as const;

export const noteRefusals = {
  NOTE_EXISTS: {
    fr: 'Ce dossier a déjà une note pour cette collectivité. Modifiez-la.',
    en: 'This application already has a note for this authority. Edit that one.',
  },
  COUNCIL_HAS_NOTE: {
    fr: 'Cette assemblée a déjà reçu une autre note de ce dossier. Annulez d’abord cet envoi.',
    en: 'This council already has another note from this application. Cancel that sending first.',
  },
  NOTE_CHANGED: {
    fr: 'La note a changé depuis l’ouverture de cette page. Relisez-la, puis envoyez-la.',
    en: 'The note has changed since you opened this page. Read it again, then send it.',
  },
  NOTE_TOO_LONG: {
    fr: 'Cette note est trop longue pour l’ordre du jour. Téléchargez les deux textes, et transmettez-les au secrétariat.',
    en: 'This note is too long for an agenda. Download both texts, and send them to the clerk.',
  },
  PLEDGE_GONE: {
    fr: 'Un de ces engagements a été retiré du dossier ou attribué à une autre organisation. Rouvrez cette page.',
    en: 'One of these commitments was withdrawn or given to another organisation. Open this page again.',
  },
  PLEDGE_RESEMBLES: {
    fr: 'Le dossier a déjà un engagement de cette collectivité avec le même texte ou le même montant. Si c’est le même, videz sa ligne : la note le reprendra. Sinon, cochez cette case.',
    en: 'The application already has a commitment from this authority with the same wording or amount. If it is the same one, clear its row: the note will include it. Otherwise, tick this box.',
  },
  OWNER_DOUBTFUL: {
    fr: 'Le dossier a des engagements qui sont peut-être ceux de cette assemblée. Répondez d’abord sous « Un engagement de cette collectivité manque dans la note ? ».',
    en: 'The application has commitments that may be this council’s. First answer under “Is one of this authority’s commitments missing from the note?”',
  },
  PLEDGE_TWICE: {
    fr: 'Le même engagement est saisi deux fois.',
    en: 'The same commitment is entered twice.',
  },
} as const;
