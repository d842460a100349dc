import { counted } from '#kit/base/grammar.ts';

export const campaignWords = {
  title: { fr: 'Enquête annuelle', en: 'Annual survey' },
  lead: {
    fr: 'Chaque année, demandez aux entreprises de vérifier leur page et de donner leurs chiffres.',
    en: 'Each year, ask companies to check their page and give their figures.',
  },
  empty: { fr: 'Aucune enquête', en: 'No surveys yet' },
  emptyHint: {
    fr: 'Choisissez vos questions, invitez vos contacts, puis suivez leurs réponses ici.',
    en: 'Choose your questions, invite your contacts, then follow their answers here.',
  },
  createFirst: { fr: 'Préparer la première enquête', en: 'Prepare the first survey' },
  create: { fr: 'Créer une enquête', en: 'Create a survey' },
  edit: { fr: 'Modifier l’enquête', en: 'Edit the survey' },
  copy: { fr: 'Copier pour l’année suivante', en: 'Copy for the next year' },
  delete: { fr: 'Supprimer l’enquête', en: 'Delete the survey' },
  deleteLead: {
    fr: 'L’enquête et ses invitations seront supprimées. Les liens envoyés ne fonctionneront plus.',
    en: 'The survey and its invitations will be deleted. The links already sent will stop working.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  survey: { fr: 'Enquête', en: 'Survey' },
  name: { fr: 'Titre', en: 'Title' },
  nameHint: {
    fr: 'C’est l’objet du courriel, et la source citée sur les pages.',
    en: 'Used as the email subject, and as the source cited on pages.',
  },
  usualName: {
    fr: (year: number) => `Enquête annuelle ${year}`,
    en: (year: number) => `Annual survey ${year}`,
  },
  year: { fr: 'Année des chiffres', en: 'Year of the figures' },
  yearHint: {
    fr: 'L’année en cours ou une année passée. Il y a une seule enquête par année.',
    en: 'This year or an earlier one. There is only one survey for each year.',
  },
  yearAhead: {
    fr: (year: number) =>
      `L’enquête ${year} pourra être créée ou copiée à partir du 1er janvier ${year} : elle demande les chiffres de cette année-là.`,
    en: (year: number) =>
      `The ${year} survey can be created or copied from 1 January ${year}, because it asks for that year’s figures.`,
  },
  message: { fr: 'Message', en: 'Message' },
  messageHint: {
    fr: 'Le lien personnel, la date de clôture et votre signature sont ajoutés à la fin.',
    en: 'The personal link, the closing date and your signature are added at the end.',
  },
  english: { fr: 'Version anglaise', en: 'English version' },
  englishHint: {
    fr: 'Pour ceux qui utilisent le site en anglais. Sans elle, ils reçoivent le message habituel en anglais, suivi du vôtre.',
    en: 'For those who use the site in English, if you wrote in French. Without it, they get the usual message in English, followed by yours.',
  },
  titleEn: { fr: 'Titre en anglais', en: 'Title in English' },
  messageEn: { fr: 'Texte en anglais', en: 'Text in English' },
  usualMessage: {
    fr: 'Bonjour,\n\nMerci de vérifier la page de votre entreprise dans notre annuaire et de nous indiquer vos chiffres de l’année.',
    en: 'Hello,\n\nPlease check your company’s page in our directory and give us your figures for the year.',
  },
  closesOn: { fr: 'Date de clôture', en: 'Closing date' },
  questions: { fr: 'Vos questions', en: 'Your questions' },
  questionsHint: {
    fr: 'Les informations de l’annuaire, le logo, l’effectif, le chiffre d’affaires et les fonds levés sont toujours demandés.',
    en: 'The survey always asks for the directory’s information, logo, headcount, turnover and funds raised.',
  },
  column: { fr: 'Colonne à remplir', en: 'Column to fill' },
  unlikeColumn: {
    fr: (question: string) =>
      `Les choix de « ${question} » diffèrent de ceux de sa colonne. Enregistrez « Colonne à remplir » pour reprendre ceux de la colonne.`,
    en: (question: string) =>
      `The choices of “${question}” differ from those of its column. Save “Column to fill” to take the column’s choices.`,
  },
  columnHint: {
    fr: 'La question prend les choix de sa colonne. Une réponse acceptée remplit la colonne si elle convient à son type et à ses choix. Une réponse confidentielle n’y est pas copiée.',
    en: 'The question takes its column’s choices. An accepted answer fills the column if it fits the column’s type and choices. Confidential answers are not copied to the column.',
  },
  noColumn: { fr: 'Aucune', en: 'None' },
  invited: { fr: 'Organisations invitées', en: 'Organisations invited' },
  answered: { fr: 'Ont répondu', en: 'Answered' },
  summary: {
    fr: (invited: number, answered: number, day: string) =>
      `Organisations invitées : ${invited}. Ont répondu : ${answered}. Clôture le ${day}.`,
    en: (invited: number, answered: number, day: string) =>
      `Organisations invited: ${invited}. Answered: ${answered}. Closing date: ${day}.`,
  },
  task: { fr: 'Examiner les réponses à l’enquête', en: 'Review survey answers' },
} as const;

export const invitationWords = {
  title: { fr: 'Invitations', en: 'Invitations' },
  empty: { fr: 'Aucune invitation', en: 'No invitations yet' },
  emptyHint: {
    fr: 'Sélectionnez des lignes dans le tableau de l’annuaire ou dans les contacts, puis cliquez sur « Inviter à une enquête ».',
    en: 'Select rows in the directory’s table or in the contacts, then press “Invite to a survey”.',
  },
  inviteAll: { fr: 'Inviter tout l’annuaire', en: 'Invite the whole directory' },
  linksLead: {
    fr: 'Chaque contact a un lien personnel vers un questionnaire prérempli.',
    en: 'Each contact has a personal link to a prefilled questionnaire.',
  },
  inviteLead: {
    fr: 'Chaque contact reçoit un lien personnel vers un questionnaire prérempli. Les contacts déjà invités par courriel ne reçoivent pas de second courriel.',
    en: 'Each contact gets a personal link to a prefilled questionnaire. Contacts already invited by email are not emailed again.',
  },
  noCampaign: { fr: 'Aucune enquête n’est ouverte.', en: 'No survey is open.' },
  counts: {
    fr: (mailed: number, others: number) =>
      `Avec une adresse électronique : ${mailed}. Sans adresse : ${others}.`,
    en: (mailed: number, others: number) => `With an email address: ${mailed}. Without one: ${others}.`,
  },
  mailCount: {
    fr: (survey: string, count: number) => `Courriels qui seront envoyés pour « ${survey} » : ${count}.`,
    en: (survey: string, count: number) => `Emails that will be sent for “${survey}”: ${count}.`,
  },
  send: { fr: 'Envoyer', en: 'Send' },
  download: { fr: 'Télécharger les liens', en: 'Download the links' },
  noMail: {
    fr: 'Téléchargez les liens, puis envoyez-les depuis votre messagerie.',
    en: 'Download the links, then send them from your own email account.',
  },
  link: { fr: 'Lien', en: 'Link' },
  mailAll: { fr: 'Envoyer les invitations par courriel', en: 'Email the invitations' },
  mailLead: {
    fr: 'L’invitation est envoyée aux contacts qui ne l’ont pas reçue de ce site. Les liens déjà téléchargés restent valables.',
    en: 'The invitation goes to the contacts who have not had it from this site. Links already downloaded stay valid.',
  },
  remind: { fr: 'Relancer', en: 'Remind' },
  remindAll: { fr: 'Relancer les contacts sans réponse', en: 'Remind those who have not answered' },
  remindLead: {
    fr: 'Seules les organisations qui n’ont pas répondu sont relancées. Les liens déjà envoyés restent valables.',
    en: 'Only organisations that have not answered are reminded. Links already sent stay valid.',
  },
  revoke: { fr: 'Désactiver les liens', en: 'Revoke the links' },
  revokeLead: {
    fr: 'Les liens de ces contacts ne fonctionneront plus. Leurs réponses sont conservées, et vous pourrez leur envoyer un nouveau lien.',
    en: 'These contacts’ links will stop working. Their answers are kept, and you can send them a new link.',
  },
  revoked: { fr: 'Les liens sont désactivés.', en: 'The links are revoked.' },
  reissue: { fr: 'Envoyer un nouveau lien', en: 'Send a new link' },
  reissueLead: {
    fr: 'Les anciens liens de ce contact ne fonctionneront plus. Le nouveau permet aussi de corriger une réponse déjà acceptée.',
    en: 'This contact’s earlier links will stop working. The new one can also be used to correct an accepted answer.',
  },
  emailHint: {
    fr: 'Si vous corrigez cette adresse, elle est aussi modifiée dans vos contacts.',
    en: 'If you correct this address, it is also updated in your contacts.',
  },
  contact: { fr: 'Contact', en: 'Contact' },
  state: { fr: 'État', en: 'Status' },
  sentOn: { fr: 'Dernier envoi', en: 'Last sent' },
  actions: { fr: 'Actions', en: 'Actions' },
  unreached: {
    fr: (count: number) =>
      `Invitations non remises : ${count}. Corrigez l’adresse avec « Envoyer un nouveau lien », ou téléchargez les liens.`,
    en: (count: number) =>
      `Invitations not delivered: ${count}. Correct the address with “Send a new link”, or download the links.`,
  },
} as const;

export const invitationStates = {
  failed: { fr: 'Courriel non remis', en: 'Email not delivered' },
  unsent: { fr: 'Non envoyée', en: 'Not sent' },
  sent: { fr: 'Sans réponse', en: 'No answer yet' },
  answered: { fr: 'Réponse reçue', en: 'Answered' },
  unsubscribed: { fr: 'Adresse désabonnée', en: 'Unsubscribed' },
  revoked: { fr: 'Lien désactivé', en: 'Link revoked' },
} as const;

export const mailWords = {
  reminder: { fr: (title: string) => `Rappel : ${title}`, en: (title: string) => `Reminder: ${title}` },
  link: {
    fr: (name: string, day: string) => `Répondez pour ${name} jusqu’au ${day}, sans créer de compte :`,
    en: (name: string, day: string) =>
      `Please respond on behalf of ${name} by ${day}. You do not need an account:`,
  },
  personal: {
    fr: 'Ne transmettez ce lien qu’à une personne de votre organisation.',
    en: 'Share this link only with someone in your organisation.',
  },
} as const;

export const questionnaireWords = {
  lead: {
    fr: (team: string, day: string) =>
      `Enquête menée par ${team}. Vous pouvez modifier votre réponse jusqu’au ${day}, tant que l’équipe ne l’a pas acceptée.`,
    en: (team: string, day: string) =>
      `This survey is run by ${team}. You can change your answer until ${day}, unless the team has already accepted it.`,
  },
  profile: { fr: 'Votre page publique', en: 'Your public page' },
  profileHint: { fr: 'Corrigez ce qui a changé.', en: 'Correct anything that has changed.' },
  logoKept: {
    fr: 'Nous avons votre logo. Choisissez un fichier pour le remplacer.',
    en: 'We have your logo. Choose a file to replace it.',
  },
  activeFromHint: { fr: 'L’année suffit, par exemple 2019.', en: 'The year is enough, for example 2019.' },
  sectors: { fr: 'Choisir les domaines d’activité', en: 'Choose the sectors' },
  logo: { fr: 'Logo', en: 'Logo' },
  figures: { fr: 'Vos chiffres', en: 'Your figures' },
  figuresHint: {
    fr: 'Ils seront publiés sur votre page, sauf ceux que vous déclarez confidentiels plus bas.',
    en: 'They will be published on your page, except those that you mark confidential below.',
  },
  questions: { fr: 'Nos questions', en: 'Our questions' },
  published: {
    fr: 'Cette réponse sera publiée sur votre page, sauf si vous la déclarez confidentielle.',
    en: 'This answer will be published on your page, unless you mark it confidential.',
  },
  kept: {
    fr: 'Une réponse confidentielle est enregistrée. Laissez vide pour la conserver.',
    en: 'A confidential answer is saved. Leave blank to keep it.',
  },
  hidden: {
    fr: 'Votre entreprise garde ce chiffre confidentiel. Seul un responsable peut le rendre public, dans « Notre page ».',
    en: 'Your company keeps this figure confidential. Only a manager can make it public, in “Our page”.',
  },
  confidential: { fr: 'Réponses confidentielles', en: 'Confidential answers' },
  confidentialHint: {
    fr: 'Seule l’équipe voit ces réponses. Elles peuvent être incluses dans un total publié, à condition que ce total ne permette pas de les déduire.',
    en: 'Only the team sees these answers. They may be included in a published total, but only if individual answers cannot be worked out from that total.',
  },
  forget: {
    fr: 'Effacer les réponses confidentielles déjà enregistrées',
    en: 'Delete the confidential answers already saved',
  },
  you: { fr: 'Vos coordonnées', en: 'Your details' },
  youHint: { fr: 'Elles ne sont pas publiées.', en: 'They are not published.' },
  author: { fr: 'Votre nom', en: 'Your name' },
  email: { fr: 'Votre adresse électronique', en: 'Your email address' },
  knownEmailHint: {
    fr: 'Laissez vide si l’équipe vous a adressé ce lien. Si on vous l’a transféré, ou si vous changez le nom, saisissez votre adresse.',
    en: 'Leave blank if the team sent you this link. If it was forwarded to you, or you change the name, enter your address.',
  },
  send: { fr: 'Envoyer ma réponse', en: 'Send my answer' },
  saved: {
    fr: (day: string) => `Une réponse a été enregistrée le ${day}. Merci. Vous pouvez fermer cette page.`,
    en: (day: string) => `An answer was saved on ${day}. Thank you. You can close this page.`,
  },
  corrected: {
    fr: 'L’équipe a corrigé votre réponse. Les valeurs ci-dessous tiennent compte de ses corrections.',
    en: 'The team has corrected your answer. The values below include its corrections.',
  },
  raisedHint: {
    fr: 'Le total de l’année, toutes levées comprises. Une levée déjà annoncée reste publiée, même si ce total est confidentiel.',
    en: 'The total for the year, including every round. A round already announced stays published, even if this total is confidential.',
  },
  refused: {
    fr: 'L’équipe n’a pas retenu la dernière réponse. Vous pouvez la corriger.',
    en: 'The team did not accept the last answer. You can correct it.',
  },
  unknown: {
    fr: 'Ce lien n’est pas valable, ou a été désactivé. Demandez un nouveau lien à l’équipe qui vous a écrit.',
    en: 'This link is not valid, or was revoked. Ask the team that wrote to you for a new one.',
  },
} as const;

export const answerWords = {
  title: { fr: 'Réponses', en: 'Answers' },
  count: {
    fr: (count: number) => counted(count, 'fr', 'réponse'),
    en: (count: number) => counted(count, 'en', 'answer'),
  },
  empty: { fr: 'Aucune réponse', en: 'No answers yet' },
  emptyHint: {
    fr: 'Les réponses des organisations invitées s’afficheront ici.',
    en: 'Answers from the organisations you invited will appear here.',
  },
  author: { fr: 'Saisie par', en: 'Entered by' },
  date: { fr: 'Date', en: 'Date' },
  changed: { fr: 'Modifications de l’organisation', en: 'Organisation changes' },
  decide: { fr: 'Accepter ou refuser', en: 'Accept or refuse' },
  reviewAll: { fr: 'Examiner les réponses en attente', en: 'Review pending answers' },
  decideLead: {
    fr: 'Si vous acceptez, les organisations et les chiffres sont mis à jour, avec l’enquête pour source. Une seule réponse est retenue par organisation.',
    en: 'Accepting updates organisations and figures, with the survey as their source. Only one answer is used for each organisation.',
  },
  accept: { fr: 'Accepter', en: 'Accept' },
  refuse: { fr: 'Refuser', en: 'Refuse' },
  undo: { fr: 'Annuler', en: 'Undo' },
  undoAll: {
    fr: (count: number) => `Annuler pour les ${count} réponses`,
    en: (count: number) => `Undo for all ${count} answers`,
  },
  accepted: {
    fr: (count: number) => `Réponses acceptées : ${count}.`,
    en: (count: number) => `Answers accepted: ${count}.`,
  },
  refused: {
    fr: (count: number) => `Réponses refusées : ${count}.`,
    en: (count: number) => `Answers refused: ${count}.`,
  },
  undone: {
    fr: 'La décision est annulée. Les valeurs modifiées depuis sont conservées.',
    en: 'The decision has been undone. Values changed since then have been kept.',
  },
  several: {
    fr: (names: string) =>
      `Plusieurs réponses pour : ${names}. La plus récente est retenue, sauf si vous en acceptez une autre.`,
    en: (names: string) =>
      `More than one answer was received for: ${names}. The latest is used unless you accept a different one.`,
  },
  field: { fr: 'Champ', en: 'Field' },
  current: { fr: 'Valeur actuelle', en: 'Current value' },
  answer: { fr: 'Réponse', en: 'Answer' },
  noChange: {
    fr: 'Les informations sont confirmées sans modification.',
    en: 'The information is confirmed with no change.',
  },
  blank: { fr: 'non renseigné', en: 'not provided' },
  confidential: { fr: 'confidentiel', en: 'confidential' },
  lastYear: {
    fr: (year: number, value: string) => `en ${year} : ${value}`,
    en: (year: number, value: string) => `in ${year}: ${value}`,
  },
  jump: { fr: 'écart important, à vérifier', en: 'large change, please check' },
  jumps: {
    fr: (names: string) => `Écart important avec l’année précédente, à vérifier : ${names}.`,
    en: (names: string) => `Large change from the previous year, please check: ${names}.`,
  },
  includesRounds: {
    fr: (amount: string) => `comprend ${amount} de levées déjà enregistrées`,
    en: (amount: string) => `includes ${amount} of rounds already recorded`,
  },
  belowRounds: {
    fr: (amount: string) =>
      `inférieur aux ${amount} de levées déjà enregistrées, qui seront comptées à la place`,
    en: (amount: string) => `less than the ${amount} of rounds already recorded, which will count instead`,
  },
  uncountedRounds: {
    fr: (rounds: string) => `levées enregistrées sans montant en euros : ${rounds}`,
    en: (rounds: string) => `rounds recorded without an amount in euros: ${rounds}`,
  },
  roundsStayPublic: { fr: 'les levées publiques restent publiées', en: 'public rounds stay published' },
  clearsColumn: {
    fr: (name: string) => `sera retiré de la colonne « ${name} »`,
    en: (name: string) => `will be removed from the “${name}” column`,
  },
  correct: { fr: 'Corriger la réponse', en: 'Correct the answer' },
  correctLead: {
    fr: 'La réponse de l’entreprise reste lisible à côté de vos corrections. Rien n’est publié avant l’acceptation.',
    en: 'The company’s own answer stays readable beside your corrections. Nothing is published until you accept.',
  },
  saveCorrection: { fr: 'Enregistrer la correction', en: 'Save the correction' },
  makeConfidential: { fr: 'Rendre confidentiel', en: 'Make confidential' },
  markedByCompany: {
    fr: 'Déclaré confidentiel par l’entreprise.',
    en: 'Marked confidential by the company.',
  },
  original: {
    fr: (value: string) => `corrigé ; réponse de l’entreprise : ${value}`,
    en: (value: string) => `corrected; the company answered: ${value}`,
  },
  originals: { fr: 'Réponses de l’entreprise avant correction', en: 'Company’s answers before correction' },
  unchanged: { fr: 'sans modification', en: 'no change' },
  correctedBy: {
    fr: (name: string, day: string) => `corrigée par ${name} le ${day}`,
    en: (name: string, day: string) => `corrected by ${name} on ${day}`,
  },
} as const;

export const answerStates = {
  waiting: { fr: 'En attente', en: 'Pending' },
  accepted: { fr: 'Acceptée', en: 'Accepted' },
  refused: { fr: 'Refusée', en: 'Refused' },
  replaced: { fr: 'Autre réponse retenue', en: 'Another answer used' },
} as const;

export const answerMeanings = {
  waiting: 'waiting',
  accepted: 'good',
  refused: 'failed',
  replaced: 'neutral',
} as const;

export const surveyRefusals = {
  YEAR_TAKEN: {
    fr: 'Une enquête existe déjà pour cette année.',
    en: 'There is already a survey for this year.',
  },
  DAY_PAST: { fr: 'Choisissez une date à venir.', en: 'Choose a future date.' },
  COLUMN_TWICE: {
    fr: 'Une autre question remplit déjà cette colonne.',
    en: 'Another question already fills this column.',
  },
  HAS_ANSWERS: {
    fr: 'L’enquête a reçu des réponses. Vous ne pouvez plus la supprimer ni changer son année. Vous ne pouvez plus retirer une question ni en changer le type.',
    en: 'This survey has received answers. You can no longer delete it, change its year, remove a question or change a question’s type.',
  },
  CAMPAIGN_CLOSED: {
    fr: 'Cette enquête est close. Repoussez sa date de clôture pour envoyer des liens.',
    en: 'This survey is closed. Extend its closing date to send links.',
  },
  NOBODY: {
    fr: 'Aucun lien à envoyer : ces contacts sont déjà invités, ont répondu, sont désabonnés ou n’ont pas d’adresse.',
    en: 'There are no links to send: these contacts have already been invited, have answered, have unsubscribed or have no email address.',
  },
  UNSUBSCRIBED: { fr: 'Cette adresse est désabonnée.', en: 'This address has unsubscribed.' },
  TOO_MANY: {
    fr: 'Vous pouvez inviter 5 000 contacts à la fois. Filtrez la liste pour les inviter en plusieurs fois.',
    en: 'You can invite 5,000 contacts at a time. Filter the list to invite them in several batches.',
  },
  EXPIRED: {
    fr: 'Cette enquête est close. Pour répondre, demandez à l’équipe qui vous a écrit de la prolonger.',
    en: 'This survey is closed. To answer, ask the team that wrote to you to extend it.',
  },
  ACCEPTED: {
    fr: 'L’équipe a accepté la réponse de votre organisation. Merci. Pour la corriger, demandez un nouveau lien.',
    en: 'The team has accepted your organisation’s answer. Thank you. To correct it, ask for a new link.',
  },
  TOO_MANY_ANSWERS: {
    fr: 'Trop de personnes ont répondu avec ce lien. Écrivez à l’équipe qui vous l’a envoyé.',
    en: 'Too many people have answered with this link. Write to the team that sent it.',
  },
  NOTHING_TO_DECIDE: {
    fr: 'Aucune ligne de la sélection n’attend de décision.',
    en: 'None of the selected rows is awaiting a decision.',
  },
  NOT_CORRECTABLE: {
    fr: 'Cette réponse est acceptée, ou l’organisation est archivée. Annulez la décision ou restaurez l’organisation pour la corriger.',
    en: 'This answer has been accepted, or the organisation is archived. Undo the decision or restore the organisation to correct it.',
  },
  ANSWER_CHANGED: {
    fr: 'Cette réponse a été modifiée entre-temps. Vérifiez les valeurs, puis enregistrez à nouveau.',
    en: 'This answer was changed in the meantime. Check the values, then save again.',
  },
  DECIDED_SINCE: {
    fr: 'Une autre décision a été prise depuis sur ces réponses. Annulez-la d’abord.',
    en: 'Another decision has since been made on these answers. Undo it first.',
  },
} as const;
