export const words = {
  englishStillRight: { fr: 'Le texte anglais reste juste', en: 'The English text is still right' },
  frenchChanged: {
    fr: 'Le français a changé depuis la traduction.',
    en: 'The French changed after it was translated.',
  },
  dates: {
    fr: (from: string, to: string) => `du ${from} au ${to}`,
    en: (from: string, to: string) => `${from} to ${to}`,
  },
  abroad: { fr: 'International', en: 'International' },
  tool: { fr: 'Missions et concours à l’étranger', en: 'Missions and competitions abroad' },
  lead: {
    fr: 'Les actions du programme à l’étranger, leur coût et leurs résultats.',
    en: 'The programme’s activities abroad, their cost and their results.',
  },
  ownMissions: { fr: 'Missions à l’étranger', en: 'Missions abroad' },
  cohorts: { fr: 'Palmarès', en: 'Cohorts' },
  raised: { fr: 'Fonds levés', en: 'Funds raised' },
  unknown: { fr: 'non connu', en: 'not known' },
  rehearsal: { fr: 'essai', en: 'test' },
  name: { fr: 'Nom', en: 'Name' },
  place: { fr: 'Ville et pays', en: 'City and country' },
  placeHint: { fr: 'Par exemple : Montréal, Canada.', en: 'For example: Montreal, Canada.' },
  date: { fr: 'Date', en: 'Date' },
  actions: { fr: 'Actions', en: 'Actions' },
  number: { fr: 'Nombre', en: 'Number' },
  source: { fr: 'Source', en: 'Source' },
  ledger: { fr: 'Grand livre, hors aides annulées', en: 'Ledger, excluding cancelled awards' },
  tie: { fr: 'Financement', en: 'Funding' },
  untied: { fr: 'Aucun financement rattaché', en: 'No linked funding' },
  ownFunds: {
    fr: (name: string) => `Budget du territoire : ${name}`,
    en: (name: string) => `The territory’s budget: ${name}`,
  },
  nothingToTie: {
    fr: 'Aucun financement n’est disponible dans vos fonds d’attractivité pour l’instant.',
    en: 'No funding is available from your international promotion funds yet.',
  },
  noEuros: {
    fr: 'Montant payé non connu : aucun financement du grand livre n’est rattaché à cette action.',
    en: 'The amount paid is not known because this activity is not linked to any funding in the ledger.',
  },
  money: { fr: 'Résultats et dépenses', en: 'Results and spending' },
  seeReal: { fr: 'Voir les comptes réels', en: 'See the real accounts' },
  seeRehearsal: { fr: 'Voir les comptes d’essai', en: 'See the test accounts' },
  calls: { fr: 'Appels pour des événements et des concours', en: 'Calls for events and competitions' },
  noCall: { fr: 'Aucun appel à projets n’est enregistré.', en: 'No calls for projects have been recorded.' },
  call: { fr: 'Appel', en: 'Call' },
  state: { fr: 'État', en: 'Status' },
  to_come: { fr: 'À venir', en: 'Upcoming' },
  open: { fr: 'Ouvert', en: 'Open' },
  closed: { fr: 'Clos', en: 'Closed' },
  committed: { fr: 'Engagé', en: 'Committed' },
  paid: { fr: 'Payé', en: 'Paid' },
  total: { fr: 'Total', en: 'Total' },
  project: { fr: 'Projet', en: 'Project' },
  awards: { fr: 'Aides attribuées', en: 'Awards' },
  noAward: { fr: 'Aucune aide attribuée pour l’instant.', en: 'No awards yet.' },
  awardsNote: {
    fr: 'Grand livre au {day}. Engagé : attribué, annulations déduites. Payé : effectivement versé. Chaque résultat provient du dernier rapport accepté qui le mentionne, ou à défaut de la mission financée.',
    en: 'Ledger as of {day}. Committed: awarded, less cancellations. Paid: actually paid out. Each result comes from the latest accepted report that mentions it, or else from the funded mission.',
  },
  fromMissions: { fr: 'selon la mission', en: 'according to the mission' },
  costs: { fr: 'Coût des résultats', en: 'Cost of results' },
  costsNote: {
    fr: 'Une aide n’est comptée que si elle a donné lieu à un paiement et si son bénéficiaire a déclaré ce résultat. Une même aide peut figurer sur plusieurs lignes : n’additionnez pas les lignes.',
    en: 'An award is counted only if a payment has been made and its beneficiary has reported this result. One award may appear in several rows, so do not add the rows up.',
  },
  result: { fr: 'Résultat', en: 'Result' },
  obtained: { fr: 'Obtenu', en: 'Achieved' },
  known: { fr: 'Aides comptées', en: 'Awards counted' },
  paidToThem: { fr: 'Montant payé pour ces aides', en: 'Amount paid for these awards' },
  cost: { fr: 'Coût par résultat', en: 'Cost per result' },
  noCost: { fr: 'sans objet', en: 'not applicable' },
  perThousand: { fr: 'pour 1 000 € obtenus', en: 'per €1,000 secured' },
} as const;

export const refusals = {
  PLACE_INVALID: {
    fr: 'Saisissez la ville, une virgule, puis un pays autre que la France.',
    en: 'Enter the city, a comma, then a country other than France.',
  },
  DATE_INVALID: {
    fr: 'Saisissez une année, un mois ou un jour : 2025, 01/2025 ou 16/01/2025.',
    en: 'Enter a year, a month or a day: 2025, 01/2025 or 16/01/2025.',
  },
  TOO_EARLY: {
    fr: 'Cette date est antérieure à la date de début ({day}).',
    en: 'This date is before the start date, {day}.',
  },
  NOT_A_PROJECT: {
    fr: 'Cette ville n’avait pas le statut « projet » le {day}.',
    en: 'This city did not have the “project” status on {day}.',
  },
  NAME_TAKEN: {
    fr: 'Ce nom est déjà utilisé : ajoutez l’année.',
    en: 'This name is taken: add the year to it.',
  },
  CALL_TAKEN: { fr: 'Cet appel finance déjà un concours.', en: 'This call already funds a competition.' },
  FUNNEL_WIDENS: {
    fr: 'Pour une même unité, le décompte d’une étape ne peut pas dépasser celui des étapes précédentes. Vérifiez l’unité, ou corrigez d’abord l’autre décompte.',
    en: 'A stage cannot have a higher count than an earlier stage that uses the same unit. Check the unit, or correct the other count first.',
  },
  LEDGER_COUNTS: {
    fr: 'Les projets lauréats de ce concours sont repris du grand livre.',
    en: 'The winning projects of this competition are taken from the ledger.',
  },
  CHANGED_MEANWHILE: {
    fr: 'Quelqu’un vient de faire cette modification.',
    en: 'Someone else has just made this change.',
  },
  ACTOR_TEAM_ONLY: {
    fr: 'Cette organisation n’est visible que de l’équipe, et la délégation est publique. Rendez d’abord sa fiche publique.',
    en: 'This organisation is visible to the team only, and the delegation is public. Make its profile public first.',
  },
  SIREN_NOT_PUBLIC: {
    fr: 'L’entreprise qui a ce SIREN ne peut pas être affichée sur ce site. Voyez avec l’équipe de son territoire.',
    en: 'The company with this SIREN cannot be shown on this site. Ask its territory’s team.',
  },
  ACTOR_UNKNOWN: {
    fr: 'Aucune organisation de l’annuaire ne s’appelle « {text} ». Saisissez son nom complet, collez le lien vers sa page, ou ajoutez son SIREN.',
    en: 'No organisation in the directory is called “{text}”. Enter its full name, paste the link to its page, or add its SIREN.',
  },
  SIREN_INVALID: {
    fr: 'Saisissez un SIREN valide, de 9 chiffres.',
    en: 'Enter a valid 9-digit SIREN.',
  },
  SIREN_DIFFERS: {
    fr: 'Dans l’annuaire, ce SIREN est celui de « {text} ». Saisissez ce nom, ou vérifiez le SIREN.',
    en: 'In the directory, this SIREN belongs to “{text}”. Enter that name, or check the SIREN.',
  },
  NAMESAKES: {
    fr: 'Plusieurs organisations portent ce nom : collez le lien vers la bonne page.',
    en: 'Several organisations have this name. Paste the link to the right page.',
  },
  GOES_ALREADY: {
    fr: 'Cette organisation fait déjà partie de la délégation.',
    en: 'This organisation is already in the delegation.',
  },
  NOBODY_TICKED: {
    fr: 'Cochez au moins une entreprise qui n’est pas déjà dans la délégation.',
    en: 'Tick at least one company that is not in the delegation yet.',
  },
  COUNT_KNOWN: {
    fr: 'Ce décompte est déjà enregistré à cette date. S’il vient d’une autre source, précisez-la dans l’intitulé. S’il a été retiré, rétablissez-le.',
    en: 'This count is already recorded for that date. If your figure comes from a different source, include the source in the count’s name. If the existing count was withdrawn, restore it.',
  },
  OTHER_AWARD: {
    fr: 'Ces deux missions sont financées par des aides différentes. Corrigez d’abord le financement de l’une d’elles.',
    en: 'These two missions are funded by different awards. Correct the funding of one of them first.',
  },
  NO_AMOUNT: { fr: 'Saisissez au moins un montant.', en: 'Enter at least one amount.' },
  NO_RESULT: { fr: 'Saisissez au moins un résultat.', en: 'Enter at least one result.' },
} as const;

export type Refusal = keyof typeof refusals;
