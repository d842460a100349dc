export const callWords = {
  publish: { fr: 'Publier un appel', en: 'Publish a call' },
  publishLead: {
    fr: 'Ces règles sont vérifiées au dépôt, à l’attribution et à chaque tranche. Vous pourrez ensuite joindre un règlement, corriger ou prolonger l’appel.',
    en: 'These rules are checked at submission, at the time of the award and for each instalment. After publishing, you can attach a rules document, and correct or extend the call.',
  },
  presentation: { fr: 'Présentation', en: 'About the call' },
  contact: { fr: 'Contact', en: 'Contact' },
  contactHint: {
    fr: 'L’adresse électronique ou le téléphone du service. Ce texte est public.',
    en: 'The department’s e-mail address or phone number. This text is public.',
  },
  questionsNext: {
    fr: 'Pour écrire vos questions et la liste des documents avant que l’appel soit public, choisissez « Garder en brouillon » en bas de page.',
    en: 'To write your questions and the list of documents before the call is public, choose “Keep as a draft” at the bottom of the page.',
  },
  alreadyAsked: {
    fr: 'Le formulaire demande déjà le SIRET, la raison sociale, le territoire, le titre et la description du projet, son coût, le montant demandé et une explication pour chaque condition d’éligibilité.',
    en: 'The form already asks for the SIRET, legal name and territory, the project’s title, description and cost, the amount requested and an explanation for each eligibility condition.',
  },
  questionnaireLead: {
    fr: 'La publication crée une version de l’appel, et les demandeurs en sont prévenus. Les brouillons passent au nouveau questionnaire ; les demandes déposées gardent le leur.',
    en: 'Publishing creates a new version of the call, and applicants are notified. Drafts move to the new questionnaire. Submitted applications keep theirs.',
  },
  questionnaireReason: { fr: 'Mise à jour du questionnaire', en: 'Questionnaire updated' },
  closingRule: {
    fr: 'Les demandes sont acceptées jusqu’à 23 h 59 min 59 s le dernier jour, dans le fuseau horaire du site. L’heure de réception fait foi.',
    en: 'Applications must be received by 23:59:59 on the last day, in this site’s time zone.',
  },
  rulesFile: { fr: 'Règlement', en: 'Rules document' },
  newRulesFile: { fr: 'Nouveau règlement', en: 'New rules document' },
  rulesFileHint: {
    fr: 'Un PDF de 20 Mo au plus. Il est public.',
    en: 'One PDF of 20 MB at most. It is public.',
  },
  downloadRules: { fr: 'Télécharger le règlement (PDF)', en: 'Download the rules (PDF)' },
  addRules: { fr: 'Joindre le règlement', en: 'Attach the rules' },
  addRulesLead: {
    fr: 'Si vous ne joignez pas de règlement, les demandeurs peuvent télécharger la page de l’appel en PDF.',
    en: 'If you do not attach a rules document, applicants can download the call’s page as a PDF instead.',
  },
  rulesAdded: { fr: 'Le règlement est publié.', en: 'The rules document is published.' },
  rulesReplaced: {
    fr: 'Cette version a un nouveau règlement.',
    en: 'This version has a new rules document.',
  },
  prepare: { fr: 'Ce qu’il faut préparer', en: 'What to prepare' },
  prepareBasics: {
    fr: 'Votre SIRET, une description du projet, son coût total et le montant demandé',
    en: 'Your SIRET, a description of the project, its total cost and the amount requested',
  },
  allowsFounders: {
    fr: 'Accepter les porteurs de projet sans entreprise',
    en: 'Accept founders without a company',
  },
  allowsFoundersHint: {
    fr: 'Ils déposent leur demande sans SIRET. L’aide n’est attribuée, et sa convention émise, qu’une fois le SIRET donné.',
    en: 'They apply without a SIRET. The award is made, and its agreement issued, only once they have given it.',
  },
  prepareFounder: {
    fr: 'Une description du projet, son coût total et le montant demandé. Si l’entreprise n’est pas encore créée, son SIRET sera demandé avant l’attribution',
    en: 'A description of the project, its total cost and the amount requested. If the company does not exist yet, its SIRET is asked for before the award',
  },
  prepareChecks: {
    fr: 'Une explication pour chaque condition d’éligibilité',
    en: 'An explanation for each eligibility condition',
  },
  prepareDeMinimis: {
    fr: 'Le total des aides de minimis reçues en trois ans',
    en: 'The total de minimis aid received over three years',
  },
  prepareAnswer: { fr: 'Une réponse à la question : {text}', en: 'An answer to the question: {text}' },
  prepareDocument: { fr: 'Un document : {text}', en: 'A document: {text}' },
  prepareTable: { fr: 'Un tableau à remplir : {text}', en: 'A table to fill in: {text}' },
  prepareUnlessFounder: {
    fr: '(sauf si l’entreprise n’existe pas encore)',
    en: '(unless the company does not exist yet)',
  },
  prepareIfNeeded: { fr: '(selon vos réponses)', en: '(depending on your answers)' },
  ineligibility: { fr: 'Cas d’inéligibilité', en: 'Who cannot apply' },
  howToApply: {
    fr: 'Créez un compte, remplissez un brouillon seul ou avec des collègues, puis déposez-le. Vous recevez un récépissé.',
    en: 'Create an account, fill in a draft alone or with colleagues, then submit it. You will get a receipt.',
  },
  correct: { fr: 'Corriger ou prolonger', en: 'Correct or extend' },
  correctLead: {
    fr: 'Les demandes déjà déposées restent soumises aux règles en vigueur à leur dépôt.',
    en: 'Applications already submitted remain subject to the earlier rules.',
  },
  reason: { fr: 'Motif de la modification', en: 'Reason for the change' },
  reasonHint: { fr: 'Ce texte est public.', en: 'This text is public.' },
  publishVersion: { fr: 'Publier la nouvelle version', en: 'Publish the new version' },
  versionPublished: { fr: 'La nouvelle version est publiée.', en: 'The new version is published.' },
  versions: { fr: 'Versions de l’appel', en: 'Versions of the call' },
  replaced: {
    fr: 'Vous lisez une ancienne version de l’appel.',
    en: 'You are reading an earlier version of the call.',
  },
  seeLast: { fr: 'Voir la version en vigueur', en: 'See the current version' },
  signUpRejected: { fr: 'L’inscription est refusée.', en: 'The sign-up has been rejected.' },
  title: { fr: 'Titre', en: 'Title' },
  purpose: { fr: 'Objet de l’appel', en: 'Purpose of the call' },
  opensOn: { fr: 'Ouverture', en: 'Opens' },
  closesOn: { fr: 'Dernier jour', en: 'Last day' },
  untilSpent: { fr: 'au fil de l’eau, jusqu’à épuisement des fonds', en: 'rolling, until funds run out' },
  instruments: { fr: 'Instruments', en: 'Instruments' },
  check: { fr: 'Condition d’éligibilité', en: 'Eligibility condition' },
  checklist: { fr: 'Conditions d’éligibilité', en: 'Eligibility conditions' },
  wording: { fr: 'Énoncé', en: 'Wording' },
  checksHint: {
    fr: 'Facultatif. Le demandeur explique comment il remplit chaque condition. Le questionnaire peut aussi avoir des règles d’éligibilité.',
    en: 'Optional. The applicant explains how they meet each condition. The questionnaire can also have eligibility rules.',
  },
  moreChecks: { fr: 'Ajouter une condition', en: 'Add a condition' },
  track: { fr: 'Volet', en: 'Track' },
  tracks: { fr: 'Volets', en: 'Tracks' },
  tracksNote: {
    fr: 'En euros. Le plafond s’applique au total reçu par un même bénéficiaire (même SIREN) dans le volet.',
    en: 'In euros. The maximum applies to the total that one beneficiary (same SIREN) receives in the track.',
  },
  trackName: { fr: 'Nom du volet', en: 'Name of the track' },
  min: { fr: 'Plancher', en: 'Minimum' },
  max: { fr: 'Plafond', en: 'Maximum' },
  moreTracks: { fr: 'Ajouter un volet', en: 'Add a track' },
  rules: { fr: 'Règles', en: 'Rules' },
  unset: { fr: 'non fixé par l’appel', en: 'not set by the call' },
  demands: { fr: 'Exigences', en: 'Requirements' },
  budgetRules: { fr: 'Règles du budget', en: 'Budget rules' },
  costShareMax: { fr: 'Part maximale du coût', en: 'Maximum share of the cost' },
  stakeBelow: { fr: 'Part du capital : strictement inférieure à', en: 'Stake must be below' },
  privateShareMin: {
    fr: 'Part privée minimale du tour de table',
    en: 'Minimum private share of the funding round',
  },
  perCent: { fr: 'En pourcentage.', en: 'As a percentage.' },
  acceptMonths: { fr: 'Délai pour accepter, en mois', en: 'Time allowed to accept, in months' },
  threshold: { fr: 'Seuil imposant une convention signée', en: 'Threshold for a signed agreement' },
  thresholdLaw: {
    fr: 'Total des subventions d’une année à un même bénéficiaire (loi 2000-321, art. 10 ; décret 2001-495, art. 1).',
    en: 'Total grants to one beneficiary in one year (law 2000-321, art. 10; decree 2001-495, art. 1).',
  },
  operator: { fr: 'La convention est exigée', en: 'The agreement is required' },
  above: { fr: 'au-delà de ce seuil', en: 'above this threshold' },
  from: { fr: 'dès ce seuil', en: 'at or above this threshold' },
  laureates: { fr: 'Lauréats', en: 'Winners' },
  openAfterAwards: {
    fr: 'Des aides sont déjà attribuées, mais l’appel reste ouvert. Une nouvelle demande ne peut être financée que sur ce qui reste du fonds.',
    en: 'Some awards have already been made, but the call is still open. A new application can only be funded from what is left of the fund.',
  },
  staysOpen: {
    fr: 'Décider ne ferme pas l’appel : sa page continue d’inviter à déposer, à côté des lauréats. Pour le fermer, avancez sa date de clôture :',
    en: 'Deciding does not close the call: its page goes on inviting applications, beside the winners. To close it, bring its closing date forward:',
  },
  noLaureate: { fr: 'Rien n’a encore été attribué.', en: 'Nothing has been awarded yet.' },
  invite: { fr: 'Inviter un porteur de projet', en: 'Invite an applicant' },
  inviteLead: {
    fr: 'Cette personne reçoit un compte pour déposer et suivre ses demandes.',
    en: 'This person gets an account to submit and track applications.',
  },
  invited: { fr: 'L’invitation est envoyée.', en: 'The invitation has been sent.' },
  accountOpened: { fr: 'Le compte du porteur est créé.', en: 'The applicant’s account has been created.' },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  person: { fr: 'Nom de la personne', en: 'Name of the person' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  apply: { fr: 'Déposer une demande', en: 'Apply' },
  applyLead: {
    fr: 'Votre demande reste confidentielle. Si elle est retenue, votre nom, le titre et la description du projet, ainsi que les montants sont publiés.',
    en: 'Your application stays confidential. If it is successful, your name, the project’s title and description, and the amounts are published.',
  },
  onBehalf: { fr: 'Au nom de', en: 'On behalf of' },
  legalName: { fr: 'Raison sociale', en: 'Legal name' },
  territoryHint: {
    fr: 'La ville ou la métropole où se déroule le projet.',
    en: 'The city or metropolitan area where the project takes place.',
  },
  kind: { fr: 'Vous êtes', en: 'You are' },
  company: { fr: 'une société d’accélération', en: 'an accelerator company' },
  fund: { fr: 'un fonds d’investissement', en: 'an investment fund' },
  startup: { fr: 'une start-up', en: 'a startup' },
  description: { fr: 'Description', en: 'Description' },
  cost: { fr: 'Coût total', en: 'Total cost' },
  asked: { fr: 'Montant demandé', en: 'Amount requested' },
  inEuros: { fr: 'En euros.', en: 'In euros.' },
  answerHint: {
    fr: 'Expliquez comment chaque condition est remplie.',
    en: 'Explain how each condition is met.',
  },
  deMinimis: { fr: 'Aides de minimis reçues ailleurs', en: 'De minimis aid received elsewhere' },
  deMinimisHint: {
    fr: 'Total en euros depuis le {day}, entreprises liées comprises. Saisissez 0 si vous n’en avez pas reçu. Plafond : {limit} (règlement (UE) {text}).',
    en: 'In euros, since {day}, including linked enterprises. Enter 0 if there is none. Ceiling: {limit} (Regulation (EU) {text}).',
  },
  linkedSirens: { fr: 'SIREN des entreprises liées', en: 'SIRENs of linked companies' },
  linkedSirensHint: {
    fr: 'Celles qui vous contrôlent ou que vous contrôlez, directement ou non, et celles qui ont la même société mère. Le plafond de minimis vaut pour elles et vous ensemble (règlement (UE) 2023/2831, art. 2, § 2). Séparez les numéros par des virgules.',
    en: 'Those that control you or that you control, directly or not, and those with the same parent company. The de minimis ceiling applies to them and you together (Regulation (EU) 2023/2831, art. 2(2)). Separate the numbers with commas.',
  },
  attests: {
    fr: 'J’atteste que ces déclarations sont exactes',
    en: 'I certify that these statements are true',
  },
} as const;

export const purposeNames = {
  accelerator: { fr: 'Programmes d’accélération', en: 'Acceleration programmes' },
  event_abroad: { fr: 'Événements à l’étranger', en: 'Events abroad' },
  competition: { fr: 'Lauréats d’un concours', en: 'Winners of a competition' },
  project: { fr: 'Projets des communautés ou des entreprises', en: 'Company or community projects' },
} as const;

export const demandNames = {
  committee: { fr: 'Vote du comité d’engagement', en: 'Vote of the investment committee' },
  seat: { fr: 'Siège dans la gouvernance', en: 'Seat on a governing body' },
  pari_passu: {
    fr: 'Mêmes conditions que les investisseurs privés',
    en: 'Same terms as the private investors',
  },
  de_minimis: { fr: 'Déclaration de minimis', en: 'De minimis declaration' },
} as const;

export const versionWords = {
  version: { fr: (number: number) => `version ${number}`, en: (number: number) => `version ${number}` },
  changes: {
    fr: (count: number) => `Voir les ${count} modifications`,
    en: (count: number) => `See the ${count} changes`,
  },
  versionOn: {
    fr: (number: number, day: string) => `Version ${number} du ${day}`,
    en: (number: number, day: string) => `Version ${number}, dated ${day}`,
  },
} as const;

export const reportFormWords = {
  title: { fr: 'Questions des rapports', en: 'Report questions' },
  intro: {
    fr: 'Un rapport demande déjà un compte rendu, les dépenses et les justificatifs. Vos modifications valent aussitôt pour les prochains rapports. Les réponses ne sont pas publiées.',
    en: 'A report already asks for an account, spending and receipts. Your changes apply at once to future reports. The answers are not published.',
  },
  indicators: { fr: 'Indicateurs demandés', en: 'Indicators requested' },
  indicatorsHint: {
    fr: 'Leurs valeurs sont publiées quand le rapport est accepté. Les conventions ne citent que les indicateurs que vous enregistrez ici.',
    en: 'Their values are published once the report is accepted. Agreements cite only the indicators that you save here.',
  },
  save: { fr: 'Enregistrer les indicateurs', en: 'Save the indicators' },
} as const;
