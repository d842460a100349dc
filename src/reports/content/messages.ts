import { counted } from '#kit/base/grammar.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';

const outOf = (part: number, whole: number, lang: Lang): string =>
  `${formatNumber(part, lang)} ${lang === 'fr' ? 'sur' : 'of'} ${formatNumber(whole, lang)}`;

/** Each measure's label and definition. */
export const measureNames = {
  companies: {
    fr: [
      'Entreprises',
      'Entreprises de l’annuaire situées dans le périmètre ou qui y ont un site, en activité à la fin de l’année.',
    ],
    en: [
      'Companies',
      'Companies in the directory that are located in the area or have a site there, and active at the end of the year.',
    ],
  },
  created: {
    fr: ['Entreprises créées', 'Entreprises du territoire dont la date de création est dans l’année.'],
    en: ['Companies founded', 'Companies in the territory whose founding date is in the year.'],
  },
  kinds: {
    fr: ['Entreprises par type', 'Entreprises de l’année, selon le type indiqué dans l’annuaire.'],
    en: ['Companies by type', 'The year’s companies, by their type in the directory.'],
  },
  sectors: {
    fr: [
      'Entreprises par domaine',
      'Entreprises de l’année. Une entreprise qui a plusieurs domaines est comptée dans chacun.',
    ],
    en: [
      'Companies by sector',
      'The year’s companies. A company with several sectors is counted in each of them.',
    ],
  },
  stages: {
    fr: [
      'Entreprises par stade',
      'Stade atteint à la date du relevé : le plus avancé entre le stade déclaré et celui des levées publiques.',
    ],
    en: [
      'Companies by stage',
      'Stage reached when the figures were read: the further of the declared stage and that of public rounds.',
    ],
  },
  fundsByStage: {
    fr: [
      'Montants par stade',
      'Levées publiques de l’année connues en euros, selon le stade indiqué par leur source.',
    ],
    en: [
      'Amounts by stage',
      'The year’s public rounds known in euros, by the stage that their source gives.',
    ],
  },
  largestRounds: {
    fr: [
      'Les plus grandes levées',
      'Les plus grandes levées publiques de l’année connues en euros, dix au plus.',
    ],
    en: ['Largest rounds', 'Up to ten of the year’s largest public rounds known in euros.'],
  },
  map: {
    fr: [
      'Entreprises par commune',
      'Entreprises de l’année. Sur la carte, un disque peut réunir des communes voisines.',
    ],
    en: ['Companies by town', 'The year’s companies. On the map, one disc may stand for neighbouring towns.'],
  },
  members: {
    fr: ['Adhérents', 'Organisations et personnes ayant une adhésion pour l’année, payée ou non.'],
    en: ['Members', 'Organisations and people with a membership for the year, paid or not.'],
  },
  paidMembers: {
    fr: [
      'Adhérents à jour de cotisation',
      'Adhérents de l’année dont l’adhésion est enregistrée comme payée.',
    ],
    en: ['Paid-up members', 'Members for the year whose membership is recorded as paid.'],
  },
  unpaidMembers: {
    fr: [
      'Adhérents sans paiement',
      'Adhérents de l’année dont l’adhésion n’est pas enregistrée comme payée.',
    ],
    en: ['Unpaid members', 'Members for the year whose membership is not recorded as paid.'],
  },
  joined: {
    fr: ['Nouveaux adhérents', 'Adhérents de l’année qui n’avaient aucune adhésion les années précédentes.'],
    en: ['New members', 'Members for the year who had no membership in any earlier year.'],
  },
  notRenewed: {
    fr: ['Adhésions non renouvelées', 'Adhérents de l’année précédente sans adhésion pour l’année.'],
    en: ['Memberships not renewed', 'The previous year’s members with no membership for the year.'],
  },
  categories: {
    fr: ['Adhérents par catégorie', 'Adhérents de l’année, selon la catégorie de leur adhésion.'],
    en: ['Members by category', 'The year’s members, by membership category.'],
  },
  events: {
    fr: ['Événements', 'Événements publiés qui ont commencé dans l’année, hors annulations.'],
    en: ['Events', 'Published events that started during the year, excluding cancelled events.'],
  },
  registered: {
    fr: [
      'Inscriptions',
      'Places attribuées, hors listes d’attente. Une personne inscrite à plusieurs événements est comptée plusieurs fois.',
    ],
    en: [
      'Registrations',
      'Confirmed places, excluding waiting lists. A person is counted once for each event.',
    ],
  },
  attended: {
    fr: [
      'Présences',
      'Personnes dont la présence a été enregistrée. Une personne présente à plusieurs événements est comptée plusieurs fois.',
    ],
    en: ['Attendance', 'People checked in. A person is counted once for each event.'],
  },
  distinctParticipants: {
    fr: [
      'Participants différents',
      'Personnes présentes, ou inscrites là où les présences n’ont pas été notées, comptées une fois par adresse. Une personne dont les données sont effacées compte à chaque événement.',
    ],
    en: [
      'Unique participants',
      'People checked in, or registered where nobody was checked in, counted once by address. A person whose data was erased counts at each event.',
    ],
  },
  subscribers: {
    fr: [
      'Abonnés aux actualités',
      'Personnes qui ont accepté de recevoir les actualités, hors désabonnements et adresses invalides.',
    ],
    en: [
      'Subscribers',
      'People who agreed to receive the news, excluding those who unsubscribed and invalid addresses.',
    ],
  },
  eventList: {
    fr: ['Les temps forts', 'Avec leurs présences ou, à défaut, leurs inscriptions.'],
    en: ['Main events', 'With their attendance or, failing that, their registrations.'],
  },
  missions: {
    fr: ['Missions à l’étranger', 'Missions commencées dans l’année, hors annulations.'],
    en: ['Missions abroad', 'Missions that started during the year, excluding cancelled ones.'],
  },
  delegates: {
    fr: ['Organisations en délégation', 'Membres des délégations, comptés une fois.'],
    en: ['Organisations in delegations', 'Members of the delegations, each counted once.'],
  },
  introductions: {
    fr: ['Mises en relation acceptées', 'Demandes de mise en relation qu’une organisation a acceptées.'],
    en: ['Introductions accepted', 'Requests for an introduction that an organisation accepted.'],
  },
  pageViews: {
    fr: ['Pages vues', 'Affichages des pages publiques. Ce ne sont pas des visiteurs uniques.'],
    en: ['Page views', 'Views of public pages. These are not unique visitors.'],
  },
  englishPageViews: {
    fr: ['Pages vues en anglais', 'Affichages des pages publiques dans leur version anglaise.'],
    en: ['Page views in English', 'Views of the English version of public pages.'],
  },
  booklets: {
    fr: ['Livrets téléchargés', 'Téléchargements des livrets et des fiches d’entreprise en PDF.'],
    en: ['Booklets downloaded', 'Downloads of PDF booklets and company sheets.'],
  },
  introductionMeetings: {
    fr: [
      'Rendez-vous après une mise en relation',
      'Mises en relation suivies d’un rendez-vous, sans contrat ni investissement.',
    ],
    en: [
      'Meetings from introductions',
      'Introductions that led to a meeting, without a contract or an investment.',
    ],
  },
  introductionContracts: {
    fr: [
      'Contrats après une mise en relation',
      'Mises en relation suivies d’un contrat, sans investissement.',
    ],
    en: ['Contracts from introductions', 'Introductions that led to a contract, without an investment.'],
  },
  introductionInvestments: {
    fr: ['Investissements après une mise en relation', 'Mises en relation suivies d’un investissement.'],
    en: ['Investments from introductions', 'Introductions that led to an investment.'],
  },
  missionList: {
    fr: ['Destinations et délégations', 'Missions par date de départ.'],
    en: ['Destinations and delegations', 'Missions by their first day.'],
  },
  respondents: {
    fr: ['Répondants', 'Organisations dont la réponse à l’enquête a été acceptée par l’équipe.'],
    en: ['Respondents', 'Organisations whose answer to the survey was accepted by the team.'],
  },
  responseRate: {
    fr: ['Taux de réponse', 'Réponses acceptées, divisées par le nombre d’organisations invitées.'],
    en: ['Response rate', 'Accepted answers, divided by the number of organisations invited.'],
  },
  cohort: {
    fr: ['Champions', 'Entreprises retenues dans la promotion de l’année.'],
    en: ['Champions', 'Companies selected for the year’s cohort.'],
  },
  entered: {
    fr: ['Nouveaux champions', 'Entreprises de cette promotion qui n’étaient pas dans la précédente.'],
    en: ['New champions', 'Companies in this cohort that were not in the previous one.'],
  },
  left: {
    fr: ['Sorties de la promotion', 'Entreprises de la promotion précédente qui ne sont pas dans celle-ci.'],
    en: ['Left the cohort', 'Companies in the previous cohort that are not in this one.'],
  },
  cohortNames: {
    fr: ['Entreprises de la promotion', 'Entreprises par ordre alphabétique, sans classement.'],
    en: ['Companies in the cohort', 'Companies in alphabetical order, not ranked.'],
  },
  kept: {
    fr: ['Engagements tenus', 'Engagements entièrement tenus, parmi ceux qui ne sont pas caducs.'],
    en: ['Commitments kept', 'Commitments kept in full, among those that still apply.'],
  },
  commitments: {
    fr: [
      'État des engagements',
      'Engagements du territoire, avec leur dernier montant et leur dernière échéance.',
    ],
    en: ['Status of commitments', 'The territory’s commitments, with their latest amount and due date.'],
  },
} as const;

/** The labels that follow the number 1. */
export const singularNames: Readonly<Partial<Record<keyof typeof measureNames, Said>>> = {
  companies: { fr: 'Entreprise', en: 'Company' },
  created: { fr: 'Entreprise créée', en: 'Company founded' },
  members: { fr: 'Adhérent', en: 'Member' },
  paidMembers: { fr: 'Adhérent à jour de cotisation', en: 'Paid-up member' },
  unpaidMembers: { fr: 'Adhérent sans paiement', en: 'Unpaid member' },
  joined: { fr: 'Nouvel adhérent', en: 'New member' },
  notRenewed: { fr: 'Adhésion non renouvelée', en: 'Membership not renewed' },
  events: { fr: 'Événement', en: 'Event' },
  registered: { fr: 'Inscription', en: 'Registration' },
  attended: { fr: 'Présence', en: 'Attendance' },
  distinctParticipants: { fr: 'Participant', en: 'Participant' },
  subscribers: { fr: 'Abonné aux actualités', en: 'Subscriber' },
  pageViews: { fr: 'Page vue', en: 'Page view' },
  englishPageViews: { fr: 'Page vue en anglais', en: 'Page view in English' },
  booklets: { fr: 'Livret téléchargé', en: 'Booklet downloaded' },
  introductions: { fr: 'Mise en relation acceptée', en: 'Introduction accepted' },
  missions: { fr: 'Mission à l’étranger', en: 'Mission abroad' },
  delegates: { fr: 'Organisation en délégation', en: 'Organisation in a delegation' },
  respondents: { fr: 'Répondant', en: 'Respondent' },
  cohort: { fr: 'Champion', en: 'Champion' },
  entered: { fr: 'Nouveau champion', en: 'New champion' },
  left: { fr: 'Sortie de la promotion', en: 'Left the cohort' },
};

export const measureWords = {
  outOf: {
    fr: (part: number, whole: number) => outOf(part, whole, 'fr'),
    en: (part: number, whole: number) => outOf(part, whole, 'en'),
  },
  directory: { fr: 'Annuaire tenu par l’équipe', en: 'The team’s directory' },
  alsoListed: {
    fr: (year: number, kinds: string) =>
      `L’annuaire compte en plus des entreprises hors du territoire ou sans activité fin ${year} : ${kinds}.`,
    en: (year: number, kinds: string) =>
      `The directory also counts companies outside the territory or not active at the end of ${year}: ${kinds}.`,
  },
  dated: {
    fr: (share: string) => `Entreprises dont la date de création est connue : ${share}.`,
    en: (share: string) => `Companies with a known founding date: ${share}.`,
  },
  datedShare: {
    fr: (share: string) => `date de création connue pour ${share}`,
    en: (share: string) => `founding date known for ${share}`,
  },
  sectorShare: {
    fr: (share: string) => `domaine connu pour ${share}`,
    en: (share: string) => `sector known for ${share}`,
  },
  stageShare: {
    fr: (share: string) => `stade connu pour ${share}`,
    en: (share: string) => `stage known for ${share}`,
  },
  inBrackets: {
    fr: (count: number) => `Organisations comptées d’après leur tranche : ${formatNumber(count, 'fr')}.`,
    en: (count: number) => `Organisations counted from their bracket: ${formatNumber(count, 'en')}.`,
  },
  sparse: {
    fr: (count: number, all: number) =>
      `pour ${counted(count, 'fr', 'entreprise')} sur ${formatNumber(all, 'fr')}`,
    en: (count: number, all: number) =>
      `from ${formatNumber(count, 'en')} of ${counted(all, 'en', 'company', 'companies')}`,
  },
  categoryShare: {
    fr: (share: string) => `catégorie connue pour ${share}`,
    en: (share: string) => `category known for ${share}`,
  },
  otherCoverage: {
    fr: 'Les deux totaux ne portent pas sur les mêmes organisations.',
    en: 'The two totals do not cover the same organisations.',
  },
  likeForLike: {
    fr: (share: string, year: number, before: string, after: string) =>
      `À périmètre constant (${share} organisations), le total passe de ${before} en ${year - 1} à ${after} en ${year}.`,
    en: (share: string, year: number, before: string, after: string) =>
      `Like for like (${share} organisations), the total went from ${before} in ${year - 1} to ${after} in ${year}.`,
  },
  publicChangeOnly: {
    fr: 'Les organisations comptées peuvent changer d’une année à l’autre. L’évolution à périmètre constant est calculée sur les seules données publiques.',
    en: 'The organisations counted may differ between years. The like-for-like change is calculated from public data only.',
  },
  withSector: {
    fr: (share: string) => `Entreprises dont le domaine est connu : ${share}.`,
    en: (share: string) => `Companies with a known sector: ${share}.`,
  },
  jobs: { fr: 'Emplois', en: 'Jobs' },
  turnover: { fr: 'Chiffre d’affaires', en: 'Turnover' },
  raised: { fr: 'Fonds levés', en: 'Funds raised' },
  onMap: {
    fr: (share: string) => `Entreprises placées sur la carte\u00a0: ${share}.`,
    en: (share: string) => `Companies placed on the map: ${share}.`,
  },
  mapShare: {
    fr: (share: string) => `${share} figurent sur la carte`,
    en: (share: string) => `${share} are on the map`,
  },
  organisations: {
    fr: (count: number) => `pour ${counted(count, 'fr', 'entreprise')}`,
    en: (count: number) => `from ${counted(count, 'en', 'company', 'companies')}`,
  },
  latestKnown: { fr: 'derniers chiffres connus', en: 'latest known figures' },
  knownFor: {
    fr: (share: string) =>
      `Organisations dont le chiffre est connu : ${share}. Aucune estimation n’est faite pour les autres.`,
    en: (share: string) => `Organisations with data: ${share}. No estimate is made for the others.`,
  },
  notAdded: {
    fr: (count: number) =>
      `Valeurs non additionnées (non communiquées, en texte ou dans une autre devise) : ${count}.`,
    en: (count: number) =>
      `Values left out of the total (undisclosed, entered as text or in another currency): ${count}.`,
  },
  exact: {
    fr: (amount: string) => `Montant exact : ${amount}.`,
    en: (amount: string) => `Exact amount: ${amount}.`,
  },
  otherTowns: {
    fr: (count: number) => counted(count, 'fr', 'autre commune', 'autres communes'),
    en: (count: number) => counted(count, 'en', 'other town'),
  },
  otherEvents: {
    fr: (count: number) => counted(count, 'fr', 'autre événement', 'autres événements'),
    en: (count: number) => counted(count, 'en', 'other event'),
  },
  otherSources: {
    fr: (count: number) => counted(count, 'fr', 'autre source', 'autres sources'),
    en: (count: number) => counted(count, 'en', 'other source'),
  },
  inAll: {
    fr: (label: string) => `${label}, données confidentielles comprises`,
    en: (label: string) => `${label}, including confidential data`,
  },
  confidentialSource: {
    fr: 'Données confidentielles tenues par l’équipe',
    en: 'Confidential data held by the team',
  },
  included: {
    fr: 'Les données confidentielles sont incluses, dans le respect du secret statistique.',
    en: 'Confidential data is included, in line with statistical confidentiality rules.',
  },
  withheld: {
    fr: {
      unsafe: 'Données publiques seulement, pour respecter le secret statistique.',
      changed:
        'Données publiques seulement : les données confidentielles ont changé depuis une publication précédente, et la différence entre les deux totaux pourrait révéler la valeur d’une entreprise.',
    },
    en: {
      unsafe: 'Public data only, to respect statistical confidentiality.',
      changed:
        'Public data only: the confidential data has changed since an earlier publication, and the difference between the two totals could reveal one company’s value.',
    },
  },
  memberList: { fr: 'Liste des adhérents tenue par l’équipe', en: 'The team’s list of members' },
  allMembers: { fr: 'Adhérents du territoire.', en: 'The territory’s members.' },
  peopleList: { fr: 'Liste des personnes tenue par l’équipe', en: 'The team’s list of people' },
  allPeople: {
    fr: 'Abonnés du territoire, le jour du décompte.',
    en: 'The territory’s subscribers, on the day of the count.',
  },
  onDay: { fr: (day: string) => `au ${day}`, en: (day: string) => `on ${day}` },
  agenda: { fr: 'Agenda et inscriptions', en: 'Events calendar and registrations' },
  allEvents: {
    fr: (count: number) => `Événements de l’agenda, dont ${count} dans les locaux du territoire.`,
    en: (count: number) => `Events in the calendar, including ${count} in the territory’s own building.`,
  },
  checkedIn: {
    fr: (share: string) => `Événements où les présences ont été pointées : ${share}.`,
    en: (share: string) => `Events where people were checked in: ${share}.`,
  },
  events: {
    fr: (count: number) => `pour ${counted(count, 'fr', 'événement')}`,
    en: (count: number) => `at ${counted(count, 'en', 'event')}`,
  },
  participants: {
    fr: (count: number) => counted(count, 'fr', 'participant'),
    en: (count: number) => counted(count, 'en', 'participant'),
  },
  registrations: {
    fr: (count: number) => counted(count, 'fr', 'inscription'),
    en: (count: number) => counted(count, 'en', 'registration'),
  },
  largestEvents: {
    fr: (count: number) => `les ${count} événements les plus suivis`,
    en: (count: number) => `the ${count} best attended events`,
  },
  publicPages: {
    fr: 'Site public du territoire, hors personnes connectées avec un rôle, robots connus et préchargements',
    en: 'The territory’s public site, without people signed in with a role, known robots and prefetches',
  },
  viewCounter: { fr: 'Comptage du site, sans cookie', en: 'The site’s own count, without cookies' },
  monthsCounted: {
    fr: (count: number) => `Visites comptées sur ${count} des 12 mois`,
    en: (count: number) => `Views counted in ${count} of 12 months`,
  },
  introductionsOfYear: {
    fr: 'Demandes faites dans l’année, comptées une fois par organisation sollicitée.',
    en: 'Requests made during the year, counted once for each organisation asked.',
  },
  introductionAnswers: {
    fr: 'Réponses des parties et de l’équipe',
    en: 'Answers from both sides and the team',
  },
  outcomesKnown: {
    fr: (share: string) =>
      `Suite connue\u00a0: ${share}. Une suite n’est publiée qu’à partir de trois entreprises.`,
    en: (share: string) =>
      `Outcome known: ${share}. An outcome is published only from three companies upwards.`,
  },
  ownMissions: { fr: 'Missions organisées par le territoire.', en: 'Missions run by the territory.' },
  missionPages: { fr: 'Pages des missions', en: 'The missions’ pages' },
  delegation: { fr: (names: string) => `Avec ${names}`, en: (names: string) => `With ${names}` },
  forMissions: {
    fr: (count: number) => `pour ${counted(count, 'fr', 'mission')}`,
    en: (count: number) => `from ${counted(count, 'en', 'mission')}`,
  },
  missionsCounted: {
    fr: (share: string) => `Missions dont le résultat est additionné\u00a0: ${share}.`,
    en: (share: string) => `Missions whose result is added up: ${share}.`,
  },
  invited: { fr: 'Organisations invitées à l’enquête.', en: 'Organisations invited to the survey.' },
  answeredBy: {
    fr: (share: string) =>
      `Réponses comptées : ${share} organisations invitées. Elles ne sont pas extrapolées.`,
    en: (share: string) =>
      `Answers counted: ${share} invited organisations. The results are not extrapolated.`,
  },
  answers: {
    fr: (count: number) => counted(count, 'fr', 'réponse'),
    en: (count: number) => counted(count, 'en', 'answer'),
  },
  total: { fr: (label: string) => `${label} (total)`, en: (label: string) => `${label} (total)` },
  mean: { fr: (mean: string) => `${mean} en moyenne`, en: (mean: string) => `${mean} on average` },
  sumOfAnswers: { fr: 'Somme des réponses à cette question.', en: 'Sum of the answers to this question.' },
  oneChoice: {
    fr: 'Nombre et part des répondants par réponse.',
    en: 'Number and share of respondents for each answer.',
  },
  severalChoices: {
    fr: 'Nombre et part des répondants par réponse. Plusieurs réponses étaient possibles.',
    en: 'Number and share of respondents for each answer. Several answers were allowed.',
  },
  examined: {
    fr: (count: number, day: string) =>
      `${counted(count, 'fr', 'entreprise examinée', 'entreprises examinées')} au ${day}.`,
    en: (count: number, day: string) => `${counted(count, 'en', 'company', 'companies')} assessed on ${day}.`,
  },
  undecided: {
    fr: (count: number) => `Entreprises indécises : ${count}.`,
    en: (count: number) => `Undecided companies: ${count}.`,
  },
  handPicked: {
    fr: (count: number) => `Entreprises choisies par l’équipe : ${count}.`,
    en: (count: number) => `Companies picked by the team: ${count}.`,
  },
  unnamed: {
    fr: (count: number) => `et ${counted(count, 'fr', 'entreprise non nommée', 'entreprises non nommées')}`,
    en: (count: number) => `and ${counted(count, 'en', 'unnamed company', 'unnamed companies')}`,
  },
  goal: {
    fr: (target: number, year: number) => `objectif : ${formatNumber(target, 'fr')} en ${year}`,
    en: (target: number, year: number) => `target: ${formatNumber(target, 'en')} by ${year}`,
  },
  goalDefinition: {
    fr: (year: number) =>
      `Champions qui dépassent le seuil de l’objectif, sauf ceux qui le dépassaient déjà en ${year}.`,
    en: (year: number) =>
      `Champions above the goal’s threshold, excluding those already above it in ${year}.`,
  },
  goalPerimeter: {
    fr: 'Promotion de l’année, d’après les seules données publiques.',
    en: 'The year’s cohort, from public data only.',
  },
  noCohort: { fr: 'Aucune promotion dans l’année.', en: 'There was no cohort that year.' },
  goalUnknown: {
    fr: (count: number) => `Champions sans donnée publique : ${count}.`,
    en: (count: number) => `Champions with no public figure: ${count}.`,
  },
  followUp: { fr: 'Suivi des engagements tenu par l’équipe', en: 'The team’s commitment tracking' },
  statusOn: { fr: (day: string) => `État au ${day}.`, en: (day: string) => `Status on ${day}.` },
  roundHead: { fr: ['Entreprise', 'Montant', 'Stade', 'Date'], en: ['Company', 'Amount', 'Stage', 'Date'] },
  commitmentHead: {
    fr: ['Engagement', 'Montant', 'Échéance', 'État'],
    en: ['Commitment', 'Amount', 'Due', 'Status'],
  },
  standings: {
    fr: {
      announced: 'Prévu',
      valued: 'Prévu',
      kept: 'Tenu',
      partly_kept: 'Tenu en partie',
      late: 'En retard',
      not_kept: 'Non tenu',
      void: 'Caduc',
    },
    en: {
      announced: 'Planned',
      valued: 'Planned',
      kept: 'Kept',
      partly_kept: 'Partly kept',
      late: 'Late',
      not_kept: 'Not kept',
      void: 'No longer applies',
    },
  },
} as const;
