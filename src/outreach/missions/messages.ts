import { counted } from '#kit/base/grammar.ts';

export const missionWords = {
  all: { fr: 'Missions et délégations', en: 'Missions and delegations' },
  one: { fr: 'Mission', en: 'Mission' },
  none: { fr: 'Aucune mission pour l’instant.', en: 'No missions yet.' },
  noneOwn: { fr: 'Aucune mission', en: 'No missions yet' },
  noneOwnHint: {
    fr: 'Chaque salon ou voyage annoncé aura ici sa page, avec les entreprises qui y participent.',
    en: 'Each trade show or trip that is announced gets a page here, with the companies that take part.',
  },
  createFirst: { fr: 'Préparer la première mission', en: 'Prepare the first mission' },
  create: { fr: 'Annoncer une mission', en: 'Announce a mission' },
  change: { fr: 'Modifier la mission', en: 'Edit the mission' },
  planLead: {
    fr: 'Indiquez la destination, les dates et l’aide qui finance la mission.',
    en: 'Enter the destination, the dates and the award that funds the mission.',
  },
  fundedBy: {
    fr: (funder: string) => `Financeur : ${funder}. Aide :`,
    en: (funder: string) => `Funder: ${funder}. Award:`,
  },
  alreadyFunded: {
    fr: 'Vos aides financent déjà ces missions. S’il s’agit du même voyage, ouvrez sa page au lieu d’en créer une autre.',
    en: 'Your awards already fund these missions. If this is the same trip, open its page instead of creating another.',
  },
  awardCancelled: {
    fr: 'L’aide qui finançait cette mission est annulée, et la page ne cite plus son financeur. Si le voyage n’a pas lieu, retirez la mission : vous pourrez prévenir la délégation.',
    en: 'The award that funded this mission is cancelled, and the page no longer names its funder. If the trip is off, withdraw the mission: you will be able to tell the delegation.',
  },
  archived: {
    fr: (names: string) =>
      `Ces membres ont quitté l’annuaire, et ne sont plus affichés : ${names}. Retirez-les de la délégation pour prévenir ceux qui devaient les rencontrer.`,
    en: (names: string) =>
      `These members have left the directory, and are no longer shown: ${names}. Remove them from the delegation to tell those who were to meet them.`,
  },
  tellOfArchived: {
    fr: (name: string) => `Retirer un membre archivé et prévenir ses visiteurs : ${name}`,
    en: (name: string) => `Remove an archived member and tell its visitors: ${name}`,
  },
  sameTrip: {
    fr: (name: string) => `« ${name} » a lieu dans la même ville, aux mêmes dates. Est-ce le même voyage ?`,
    en: (name: string) => `“${name}” is in the same city, on the same dates. Is it the same trip?`,
  },
  merge: { fr: 'Fusionner avec une autre mission', en: 'Merge with another mission' },
  mergeLead: {
    fr: 'Cette page garde son nom, son lieu et ses dates. Elle reçoit l’aide, la délégation, les appels, les demandes de rendez-vous et les réponses de l’autre, dont l’adresse mènera ici. De deux résultats, le plus récent est gardé : ils ne sont pas additionnés. Si l’autre page est rétablie, elle reprend ce qu’elle a apporté.',
    en: 'This page keeps its name, place and dates. It receives the other’s award, delegation, calls, meeting requests and answers, and the other’s address will lead here. Of two results, the later is kept: they are not added up. If the other page is restored, it takes back what it brought.',
  },
  otherMission: { fr: 'Mission à fusionner dans celle-ci', en: 'Mission to merge into this one' },
  chooseMission: { fr: 'Choisissez une mission', en: 'Choose a mission' },
  nothingToMerge: {
    fr: 'Aucune autre mission ne peut être fusionnée dans celle-ci.',
    en: 'No other mission can be merged into this one.',
  },
  callsStayOpen: {
    fr: 'Son appel à candidatures n’est pas annulé avec elle. Annulez-le depuis sa page :',
    en: 'Its call for applications is not cancelled with it. Cancel it from its page:',
  },
  startsOn: { fr: 'Premier jour', en: 'First day' },
  endsOn: { fr: 'Dernier jour', en: 'Last day' },
  delegation: { fr: 'La délégation', en: 'Delegation' },
  nobody: { fr: 'Personne n’est inscrit dans cette délégation.', en: 'Nobody is listed in this delegation.' },
  actor: { fr: 'Organisation', en: 'Organisation' },
  actorHint: {
    fr: 'Son nom, ou le lien vers sa page dans l’annuaire de n’importe quel territoire.',
    en: 'Its name, or the link to its page in any territory’s directory.',
  },
  sirenHint: {
    fr: 'Nécessaire si l’entreprise n’est dans aucun annuaire. Son nom et son SIREN seront publics.',
    en: 'Required if the company is not in any directory. Its name and SIREN will be public.',
  },
  withdraw: { fr: 'Retirer la mission', en: 'Withdraw the mission' },
  withdrawLead: {
    fr: 'Pour une mission annulée ou créée par erreur. Sa page et son dossier de presse ne seront plus en ligne ; si elle a eu des inscrits ou un appel, son adresse donnera le motif. L’aide qui la finance ne change pas.',
    en: 'For a mission that was cancelled or created by mistake. Its page and press kit will go offline; if it had members or a call, its address will give the reason. The award that funds it does not change.',
  },
  join: { fr: 'Ajouter à la délégation', en: 'Add to the delegation' },
  pick: { fr: 'Choisir dans un palmarès', en: 'Pick from a cohort' },
  companies: { fr: 'Entreprises', en: 'Companies' },
  allGo: {
    fr: 'Ce palmarès n’a aucune entreprise à ajouter à la délégation.',
    en: 'This cohort has no companies to add to the delegation.',
  },
  leave: { fr: 'Retirer de la délégation', en: 'Remove from the delegation' },
  delegationLead: {
    fr: 'La page de la mission et son dossier de presse sont mis à jour immédiatement.',
    en: 'The mission’s page and press kit are updated immediately.',
  },
  record: { fr: 'Saisir des résultats', en: 'Record results' },
  recordLead: {
    fr: 'Saisissez les totaux depuis le début de la mission : le décompte le plus récent remplace les autres. Laissez vide ce que vous ne savez pas.',
    en: 'Enter totals since the start of the mission. The latest count replaces earlier ones. If you do not know a figure, leave it blank.',
  },
  recordBudget: { fr: 'Saisir le budget', en: 'Record the budget' },
  budgetLead: {
    fr: 'Ces montants sont publics. Saisissez les totaux de la mission : le plus récent remplace les autres. Laissez vide ce que vous ne savez pas.',
    en: 'These amounts are public. Enter the mission’s totals: the latest replaces earlier ones. If you do not know a figure, leave it blank.',
  },
  budget: { fr: 'Budget de la mission', en: 'Budget of the mission' },
  budgetNote: {
    fr: 'Une aide qui finance la mission est déjà comprise dans ces montants : elle ne s’y ajoute pas.',
    en: 'An award that funds the mission is already included in these amounts. It is not added to them.',
  },
  line: { fr: 'Poste', en: 'Line' },
  amount: { fr: 'Montant', en: 'Amount' },
  costNote: {
    fr: 'Le coût par résultat est tout le montant dépensé, divisé par ce résultat : n’additionnez pas les lignes.',
    en: 'The cost per result is the whole amount spent, divided by that result, so do not add the rows up.',
  },
  whereAndWhen: { fr: 'Lieu et dates', en: 'Place and dates' },
  ownLead: {
    fr: 'Les salons et les voyages du territoire, avec leur délégation, leur budget et leurs résultats.',
    en: 'The territory’s trade shows and trips, with their delegation, budget and results.',
  },
  results: { fr: 'Résultats de la mission', en: 'Results of the mission' },
  resultsNote: {
    fr: 'Résultats depuis le début de la mission. Ils ne sont pas ajoutés à ceux de l’aide qui la finance, car les rapports du bénéficiaire peuvent déjà les inclure.',
    en: 'Results since the mission began. They are not added to the results of the award that funds it, as the beneficiary’s reports may already include them.',
  },
  ownResultsNote: { fr: 'Résultats depuis le début de la mission.', en: 'Results since the mission began.' },
  resultsLater: {
    fr: (day: string) => `à saisir à partir du ${day}`,
    en: (day: string) => `to record from ${day}`,
  },
  call: { fr: 'Appel à candidatures :', en: 'Call for applications:' },
  overBudget: {
    fr: (amount: string) => `Les dépenses dépassent le budget prévu de ${amount}.`,
    en: (amount: string) => `Spending is ${amount} over the planned budget.`,
  },
  withinBudget: {
    fr: (amount: string) => `Il reste ${amount} sur le budget prévu.`,
    en: (amount: string) => `${amount} of the planned budget is left.`,
  },
  wholeAward: {
    fr: 'Ces montants sont ceux de l’aide entière : la part de cette mission n’est pas connue.',
    en: 'These amounts cover the whole award: this mission’s share is not known.',
  },
} as const;

export const pressWords = {
  title: { fr: 'Dossier de presse', en: 'Press kit' },
  recentMission: { fr: 'Dernière mission à l’étranger', en: 'Latest mission abroad' },
  findings: { fr: 'Ce qui distingue le territoire', en: 'What sets the territory apart' },
  notes: { fr: 'Notes et sources', en: 'Notes and sources' },
  online: { fr: 'Ce dossier en ligne', en: 'This kit online' },
  network: { fr: 'Le réseau et ses entreprises', en: 'The network and its companies' },
  networkFigures: { fr: 'Le réseau en chiffres', en: 'The network in figures' },
  networkChosen: {
    fr: 'Des entreprises en activité, prises tour à tour dans chaque territoire qui a son site : d’abord ses champions, puis les plus grands effectifs publiés.',
    en: 'Active companies, taken in turn from each territory that has its own site: its champions first, then the largest published headcounts.',
  },
  town: { fr: 'Commune', en: 'Town' },
  otherTerritories: { fr: 'Choisir un autre territoire', en: 'Choose another territory' },
  download: { fr: 'Télécharger en français (PDF)', en: 'Download in English (PDF)' },
  drawn: { fr: 'Données de l’annuaire au {day}.', en: 'Directory data as of {day}.' },
  rehearsal: {
    fr: 'Essai : cette mission est fictive.',
    en: 'Test: this mission is fictitious.',
  },
  figures: { fr: 'Le territoire en chiffres', en: 'The territory in figures' },
  counted: {
    fr: 'Organisations du territoire inscrites dans l’annuaire le {day}, en activité ou non : {text}. Ce n’est pas un recensement.',
    en: 'Organisations in the territory listed in the directory on {day}, active or not: {text}. This is not a census.',
  },
  where: { fr: 'Principales communes : {text}.', en: 'Main municipalities: {text}.' },
  byKind: { fr: 'Organisations du territoire, par type', en: 'Organisations in the territory, by type' },
  kind: { fr: 'Type', en: 'Type' },
  perimeter: { fr: 'Périmètre', en: 'Scope' },
  overCompanies: {
    fr: (known: number, all: string) => `Total pour ${counted(known, 'fr', 'entreprise')} sur ${all}.`,
    en: (known: number, all: string) =>
      `This total covers ${known} of the ${counted(all, 'en', 'company', 'companies')}.`,
  },
  over: {
    fr: (known: number, all: string) =>
      `Total pour ${counted(known, 'fr', 'organisation')} sur ${all}. Le chiffre des autres n’est pas connu.`,
    en: (known: number, all: string) =>
      `This total covers ${known} of the ${counted(all, 'en', 'organisation')}. No figure is available for the others.`,
  },
  partial: {
    fr: 'Total partiel : il porte sur trop peu d’entreprises pour représenter le territoire.',
    en: 'Partial total: it covers too few companies to represent the territory.',
  },
  contested: {
    fr: 'D’autres sources donnent des chiffres différents.',
    en: 'Other sources give different figures.',
  },
  portraits: { fr: 'Quelques organisations', en: 'Some of the organisations' },
  chosen: {
    fr: 'Ces organisations sont celles qui ont le plus de liens avec d’autres dans l’annuaire. Celles dont la fin d’activité est connue sont exclues. Il ne s’agit pas d’un classement.',
    en: 'These organisations have the most connections to others in the directory. Any known to have closed are left out. This is not a ranking.',
  },
  champions: { fr: 'Champions', en: 'Champions' },
  championsChosen: {
    fr: 'Les champions du dernier palmarès, dans l’ordre des fonds levés, puis les organisations qui ont le plus de liens dans l’annuaire.',
    en: 'Champions of the latest cohort in order of funds raised, then the organisations with the most connections in the directory.',
  },
  usualIntro: {
    fr: (name: string, count: number) => `${name} recense ${counted(count, 'fr', 'entreprise')} en activité.`,
    en: (name: string, count: number) =>
      `${name} lists ${counted(count, 'en', 'active company', 'active companies')}.`,
  },
  logo: { fr: 'Télécharger le logo', en: 'Download the logo' },
  sources: { fr: 'Détails, définitions et sources', en: 'Details, definitions and sources' },
  presentCohort: { fr: 'Inclure un palmarès', en: 'Include a cohort' },
  pickCompanies: { fr: 'Choisir les entreprises', en: 'Choose the companies' },
  atMost: { fr: (count: number) => `${count} au plus.`, en: (count: number) => `At most ${count}.` },
  present: { fr: 'Inclure ces entreprises', en: 'Include these companies' },
  ofCohort: {
    fr: (shown: number, all: number, owner: string, day: string) =>
      `Entreprises présentées : ${shown} sur les ${all} de ce palmarès, établi par ${owner} au ${day}. Elles sont dans l’ordre des fonds levés.`,
    en: (shown: number, all: number, owner: string, day: string) =>
      `Showing ${shown} of the ${all} companies in this cohort, in order of funds raised. The cohort was selected by ${owner} as of ${day}.`,
  },
  cohortCall: { fr: 'Lauréats de l’appel', en: 'Winners of the call' },
  cohortRules: { fr: 'Méthode de sélection', en: 'Selection method' },
  domains: { fr: 'Domaines', en: 'Sectors' },
  website: { fr: 'Site', en: 'Website' },
  profile: { fr: 'Page', en: 'Page' },
  until: { fr: 'Fin d’activité', en: 'Closed' },
  read: { fr: '{text} (consulté le {day})', en: '{text} (checked on {day})' },
} as const;

export const missionIntroductionWords = {
  title: { fr: 'Mises en relation', en: 'Introductions' },
  note: {
    fr: (day: string) =>
      `Rattachées à cette mission par l’équipe du territoire, au ${day}. Chacune compte pour une seule suite, déclarée par les parties ou par l’équipe. Une suite n’est publiée qu’à partir de trois entreprises.`,
    en: (day: string) =>
      `Tied to this mission by the territory’s team, as of ${day}. Each counts under one outcome, reported by the two sides or by the team. An outcome is published only from three companies upwards.`,
  },
  result: { fr: 'Résultat', en: 'Result' },
  number: { fr: 'Nombre', en: 'Number' },
  own: { fr: 'Visible par votre équipe', en: 'Visible to your team' },
  withheld: { fr: 'Moins de trois entreprises', en: 'Fewer than three companies' },
  accepted: { fr: 'Acceptées', en: 'Accepted' },
  answered: { fr: 'Suite connue', en: 'Outcome known' },
  meeting: { fr: 'Rendez-vous', en: 'Meetings' },
  contract: { fr: 'Mises en relation suivies d’un contrat', en: 'Introductions that led to a contract' },
  investment: {
    fr: 'Mises en relation suivies d’un investissement',
    en: 'Introductions that led to an investment',
  },
} as const;
