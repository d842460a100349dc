export const factWords = {
  title: { fr: 'Financements annoncés du programme', en: 'Announced programme funding' },
  lead: {
    fr: 'Ces montants proviennent de sources publiques. Ils ne sont pas gérés dans Totem et ne sont inclus dans aucun total.',
    en: 'These amounts come from public sources. They are not managed in Totem and are not included in any total.',
  },
  announced: { fr: 'Annonces du programme', en: 'Programme announcements' },
  more: { fr: 'Toutes les informations et leurs sources', en: 'All information and sources' },
  none: { fr: 'Aucune information enregistrée.', en: 'No information recorded.' },
  about: { fr: 'Sujet', en: 'Subject' },
  value: { fr: 'Information', en: 'Information' },
  sources: { fr: 'Sources', en: 'Sources' },
  noSource: { fr: 'aucune trouvée', en: 'none found' },
  since: { fr: (day: string) => `depuis le ${day}`, en: (day: string) => `since ${day}` },
  managerOn: {
    fr: (day: string, name: string) => `Dernier gestionnaire désigné au ${day} : ${name}`,
    en: (day: string, name: string) => `Most recently appointed manager as of ${day}: ${name}`,
  },
  whoManaged: { fr: 'Gestionnaires au', en: 'Managers as of' },
  funnel: {
    fr: 'Candidats et lauréats des concours',
    en: 'Competition applicants and winners',
  },
} as const;

export const topicNames = {
  amount: { fr: 'Montant annoncé', en: 'Amount announced' },
  legalBase: { fr: 'Base légale', en: 'Legal basis' },
  operator: { fr: 'Opérateur', en: 'Operator' },
  manager: { fr: 'Gestionnaire', en: 'Manager' },
  announced: { fr: 'Annonce', en: 'Announced' },
  blocked: { fr: 'Fonds encore bloqués en', en: 'Funds still blocked as of' },
  deadline: { fr: 'À investir d’ici', en: 'To be invested by' },
  firstDecision: { fr: 'Première décision', en: 'First decision' },
  firstPayment: { fr: 'Premier paiement', en: 'First payment' },
  committed: { fr: 'Engagé', en: 'Committed' },
  paid: { fr: 'Payé', en: 'Paid' },
  window: { fr: 'Ouverture de l’appel', en: 'Opening of the call' },
  rule: { fr: 'Rôle du fonds', en: 'Role of the fund' },
  eligible: { fr: 'Bénéficiaires éligibles', en: 'Who is eligible' },
  cap: { fr: 'Plafond', en: 'Cap' },
  privateShare: { fr: 'Part privée minimale', en: 'Minimum private share' },
  pariPassu: { fr: 'Pari passu', en: 'Pari passu' },
  public: { fr: 'Apport public', en: 'Public contribution' },
  private: { fr: 'Apport privé', en: 'Private contribution' },
  round: { fr: 'Tour de table', en: 'Funding round total' },
  results: { fr: 'Résultats déclarés', en: 'Results declared' },
  costShare: { fr: 'Part du coût financée', en: 'Share of the cost funded' },
  laureates: { fr: 'Lauréats', en: 'Winners' },
} as const;

export const factFormWords = {
  create: { fr: 'Créer une fiche', en: 'Create a factsheet' },
  createLead: {
    fr: 'Une fiche regroupe les informations publiées sur un financement géré hors de Totem. Elle est publique. Saisissez une première information.',
    en: 'A factsheet lists published information about funding managed outside Totem. It is public. Enter its first item.',
  },
  add: { fr: 'Ajouter une information', en: 'Add an item' },
  edit: { fr: 'Modifier la fiche', en: 'Edit the factsheet' },
  withdraw: { fr: 'Informations à retirer', en: 'Items to remove' },
  withdrawHint: {
    fr: 'Pour corriger une information, retirez-la puis ajoutez-la de nouveau. Une fiche vide n’est plus publiée.',
    en: 'To correct an item, remove it and add it again. An empty factsheet is no longer published.',
  },
  name: { fr: 'Nom de la fiche', en: 'Factsheet name' },
  kind: { fr: 'Objet de la fiche', en: 'Subject of the factsheet' },
  euros: { fr: 'Montant, en euros entiers', en: 'Amount, in whole euros' },
  day: { fr: 'Date de l’information', en: 'Date of the item' },
  text: { fr: 'Précision', en: 'Details' },
  textHint: {
    fr: 'Un nom, une règle, ou ce que le montant couvre.',
    en: 'A name, a rule, or what the amount covers.',
  },
  mark: { fr: 'Fiabilité', en: 'Reliability' },
  source: { fr: 'Source', en: 'Source' },
  moreSources: { fr: 'Ajouter une source', en: 'Add a source' },
  publisher: { fr: 'Auteur ou éditeur', en: 'Author or publisher' },
  sourceTitle: { fr: 'Titre', en: 'Title' },
  url: { fr: 'Adresse web', en: 'Web address' },
  published: { fr: 'Date de publication', en: 'Date of publication' },
} as const;

export const sheetKindNames = {
  envelope: { fr: 'Un fonds', en: 'A fund' },
  scheme: { fr: 'Un dispositif', en: 'A scheme' },
  deal: { fr: 'Un investissement', en: 'An investment' },
  call: { fr: 'Un appel', en: 'A call' },
} as const;

export const markNames = {
  S: { fr: 'tiré de la source citée', en: 'taken from the cited source' },
  P: { fr: 'tiré de la presse ou d’un tiers', en: 'taken from the press or a third party' },
  I: { fr: 'déduit des sources', en: 'inferred from the sources' },
  '?': { fr: 'non établi', en: 'not established' },
} as const;

export const factRefusals = {
  DATE_INVALID: {
    fr: 'Saisissez une année, un mois ou un jour : 2025, 01/2025 ou 16/01/2025.',
    en: 'Enter a year, a month or a day: 2025, 01/2025 or 16/01/2025.',
  },
  URL_INVALID: {
    fr: 'Saisissez une adresse qui commence par https://.',
    en: 'Enter a link that starts with https://.',
  },
  SOURCE_REQUIRED: {
    fr: 'Citez une source. Elle est obligatoire, sauf pour une information non établie et sans montant.',
    en: 'Cite a source. A source is optional only if the item is marked “not established” and has no amount.',
  },
  FACT_EMPTY: {
    fr: 'Saisissez un montant, une date ou une précision.',
    en: 'Enter an amount, a date or details.',
  },
  FACT_UNDATED: {
    fr: 'Un montant doit être daté. Saisissez la date de l’information ou celle de sa source.',
    en: 'An amount needs a date. Enter the date of the item or of its source.',
  },
  SHEET_CHANGED: {
    fr: 'La fiche a changé entre-temps. Vérifiez-la, puis renvoyez le formulaire.',
    en: 'The factsheet has changed. Check it, then send the form again.',
  },
} as const;
