import { measures } from '#funding/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { FigureKey } from './figure.rules.ts';

const sources = {
  labels: { fr: 'Registre des labels', en: 'Register of labels' },
  directories: {
    fr: 'Annuaires publics des territoires, ou chiffres qu’ils ont déclarés',
    en: 'The territories’ public directories, or the figures that they declared',
  },
  followUp: { fr: 'Suivi des engagements', en: 'Follow-up of commitments' },
  ledger: { fr: 'Comptes du programme', en: 'The programme’s ledger' },
  missions: { fr: 'Pages des missions', en: 'The missions’ pages' },
  reports: { fr: 'Dernier rapport accepté de chaque aide', en: 'Each award’s last accepted report' },
} as const;

interface FigureWords {
  /** It follows the value: the singular, then the plural if it differs. */
  readonly name: Said<readonly [string, string?]>;
  readonly definition: Said;
  readonly source: Said;
}

function missionResult(name: FigureWords['name'], { fr, en }: Said): FigureWords {
  const definition = {
    fr: `${fr} Somme des missions du programme, moins ce que déclarent déjà les aides qui les financent.`,
    en: `${en} Added up over the programme’s missions, less what the awards that fund them already report.`,
  };
  return { name, definition, source: sources.missions };
}

function ofPlans(name: FigureWords['name'], { fr, en }: Said): FigureWords {
  const definition = {
    fr: `${fr} Seuls comptent les plans dont l’équipe publie l’avancement.`,
    en: `${en} Only the plans whose team publishes their progress count.`,
  };
  return {
    name,
    definition,
    source: { fr: 'Suivi des plans par les équipes', en: 'The teams’ follow-up of their plans' },
  };
}

function asReported({ fr, en }: Said): Said {
  return {
    fr: `${fr} Ce chiffre suit les rapports acceptés : un résultat compte à partir de l’année où son rapport est accepté, même s’il est plus ancien.`,
    en: `${en} This figure follows accepted reports: a result counts from the year its report is accepted, even if it happened earlier.`,
  };
}

export const figureWords: Readonly<Record<FigureKey, FigureWords>> = {
  labelled: {
    name: {
      fr: ['territoire labellisé', 'territoires labellisés'],
      en: ['labelled territory', 'labelled territories'],
    },
    definition: {
      fr: 'Territoires qui ont un label en cours à cette date, même suspendu. Pour des labels anciens dont la suite n’est pas connue, c’est un minimum.',
      en: 'Territories with a label in force on this date, even a suspended one. With past labels whose later history is not known, it is a minimum.',
    },
    source: sources.labels,
  },
  labelsGiven: {
    name: { fr: ['label décerné', 'labels décernés'], en: ['label granted', 'labels granted'] },
    definition: {
      fr: 'Labels enregistrés ici depuis le début du programme, en cours ou terminés. Un territoire peut en avoir reçu plusieurs.',
      en: 'Labels recorded here since the programme began, whether in force or ended. A territory may have had several.',
    },
    source: sources.labels,
  },
  members: {
    name: {
      fr: ['territoire dans le réseau', 'territoires dans le réseau'],
      en: ['territory in the network', 'territories in the network'],
    },
    definition: {
      fr: 'Territoires qui partagent leurs chiffres, avec ou sans label.',
      en: 'Territories that share their figures, with or without a label.',
    },
    source: sources.directories,
  },
  listedCompanies: {
    name: {
      fr: ['entreprise recensée', 'entreprises recensées'],
      en: ['company listed', 'companies listed'],
    },
    definition: {
      fr: 'Entreprises des annuaires du réseau. Un SIREN compte une fois.',
      en: 'Companies in the network’s directories. A SIREN counts once.',
    },
    source: sources.directories,
  },
  listedJobs: {
    name: {
      fr: ['emploi, toutes organisations', 'emplois, toutes organisations'],
      en: ['job, all organisations', 'jobs, all organisations'],
    },
    definition: {
      fr: 'Pour un territoire sans label : derniers effectifs connus de tout son annuaire, laboratoires compris. Ils n’entrent pas dans le total.',
      en: 'For a territory without a label: the latest known headcounts of its whole directory, laboratories included. They are not part of the total.',
    },
    source: sources.directories,
  },
  earlierJobs: {
    name: {
      fr: ['emploi auparavant', 'emplois auparavant'],
      en: ['job in an earlier year', 'jobs in an earlier year'],
    },
    definition: {
      fr: 'Pour un territoire fictif : effectifs connus de son annuaire, jusqu’à trois ans avant les derniers.',
      en: 'For a fictitious territory: the known headcounts of its directory, up to three years before the latest.',
    },
    source: sources.directories,
  },
  listedRaised: {
    name: {
      fr: ['levé dans l’année', 'levés dans l’année'],
      en: ['raised in the year', 'raised in the year'],
    },
    definition: {
      fr: 'Pour un territoire fictif : levées de fonds publiques des entreprises de son annuaire, en un an.',
      en: 'For a fictitious territory: one year’s public funding rounds of the companies in its directory.',
    },
    source: sources.directories,
  },
  champions: {
    name: { fr: ['champion', 'champions'], en: ['champion', 'champions'] },
    definition: {
      fr: 'Entreprises de la dernière promotion d’un territoire qui sont encore dans son annuaire.',
      en: 'Companies in a territory’s latest cohort that are still in its directory.',
    },
    source: sources.directories,
  },
  commitmentsKept: {
    name: { fr: ['engagement tenu', 'engagements tenus'], en: ['commitment kept', 'commitments kept'] },
    definition: {
      fr: 'Engagements publics entièrement tenus, sur tous ceux qui ne sont pas caducs, échus ou non. Le constat du programme prime sur la déclaration du territoire.',
      en: 'Public commitments kept in full, out of all that still apply, whether due or not. The programme’s finding prevails over the territory’s own report.',
    },
    source: sources.followUp,
  },
  commitmentsPartly: {
    name: { fr: ['tenu en partie', 'tenus en partie'], en: ['partly kept'] },
    definition: {
      fr: 'Engagements dont une partie seulement est réalisée.',
      en: 'Commitments of which only a part was delivered.',
    },
    source: sources.followUp,
  },
  commitmentsMissed: {
    name: { fr: ['en retard ou non tenu', 'en retard ou non tenus'], en: ['late or not kept'] },
    definition: {
      fr: 'Engagements déclarés non tenus, ou dont l’échéance est passée sans constat.',
      en: 'Commitments recorded as not kept, or past their due date without an outcome.',
    },
    source: sources.followUp,
  },
  actionsOnCourse: ofPlans(
    {
      fr: ['action avançant comme prévu', 'actions avançant comme prévu'],
      en: ['action on course', 'actions on course'],
    },
    {
      fr: 'Actions en cours ou terminées, sans retard ni silence, sur toutes celles qui ne sont pas abandonnées.',
      en: 'Actions under way or done, and neither late nor silent, out of all that are not dropped.',
    },
  ),
  actionsLate: ofPlans(
    { fr: ['en retard'], en: ['late'] },
    {
      fr: 'Actions dites en retard, ou qui dépassent leurs dates.',
      en: 'Actions said to be late, or past their dates.',
    },
  ),
  actionsSilent: ofPlans(
    { fr: ['sans nouvelles'], en: ['without news'] },
    {
      fr: 'Actions commencées, sans nouvelles depuis quatre mois.',
      en: 'Actions begun, without news for four months.',
    },
  ),
  planSpent: ofPlans(
    { fr: ['dépensés'], en: ['spent'] },
    { fr: 'Dépenses depuis le début du plan.', en: 'Spending since the start of the plan.' },
  ),
  planCosts: ofPlans(
    { fr: ['prévus sur tout le plan'], en: ['planned over the whole plan'] },
    { fr: 'Coût du plan, après ses modifications.', en: 'Cost of the plan, after its changes.' },
  ),
  planReceived: ofPlans(
    { fr: ['reçus des financeurs'], en: ['received from funders'] },
    { fr: 'Versements reçus depuis le début du plan.', en: 'Cash received since the start of the plan.' },
  ),
  planDue: ofPlans(
    { fr: ['dus sur tout le plan'], en: ['due over the whole plan'] },
    { fr: 'Financements en numéraire, hors retraits.', en: 'Funding in cash, less what was withdrawn.' },
  ),
  jobsBaseline: {
    name: { fr: ['emploi au départ', 'emplois au départ'], en: ['job at the start', 'jobs at the start'] },
    definition: {
      fr: 'Emplois des entreprises du territoire à la date de son premier label mesuré. Ils sont recalculés si un chiffre est corrigé, ou si la règle ou le périmètre change.',
      en: 'Jobs in the territory’s companies on the date of its first measured label. They are restated if a figure is corrected, or if the rule or the perimeter changes.',
    },
    source: sources.directories,
  },
  jobsPresent: {
    name: { fr: ['emploi en entreprise', 'emplois en entreprise'], en: ['company job', 'company jobs'] },
    definition: {
      fr: 'Derniers emplois locaux publics des entreprises d’un territoire labellisé, ou à défaut leur effectif, sauf pour un grand employeur ou un site local. Une tranche compte pour son minimum. Dans un total, un SIREN compte une fois.',
      en: 'The latest public local jobs of a labelled territory’s companies, or else their headcount, except for a large employer or a local site. A bracket counts at its lower end. In a total, a SIREN counts once.',
    },
    source: sources.directories,
  },
  jobsCounted: {
    name: { fr: ['emploi compté', 'emplois comptés'], en: ['job counted', 'jobs counted'] },
    definition: {
      fr: 'Derniers emplois publics des entreprises d’un territoire, avec ou sans label, d’après son annuaire. Dans un total, un SIREN compte une fois.',
      en: 'The latest public jobs in a territory’s companies, with or without a label, from its directory. In a total, a SIREN counts once.',
    },
    source: sources.directories,
  },
  jobsDeclared: {
    name: { fr: ['emploi déclaré', 'emplois déclarés'], en: ['job declared', 'jobs declared'] },
    definition: {
      fr: 'Dernier total d’emplois qu’un territoire a envoyé dans un tableur, selon sa propre définition.',
      en: 'The latest total of jobs that a territory sent in a spreadsheet, by its own definition.',
    },
    source: sources.directories,
  },
  jobsTotal: {
    name: {
      fr: ['emploi dans les territoires', 'emplois dans les territoires'],
      en: ['job in the territories', 'jobs in the territories'],
    },
    definition: {
      fr: 'Emplois comptés et emplois déclarés, pour tous les territoires. La part déclarée peut contenir des doublons.',
      en: 'Jobs counted and jobs declared, for every territory. The declared part may hold duplicates.',
    },
    source: sources.directories,
  },
  jobsTotalChange: {
    name: {
      fr: ['emploi depuis le label', 'emplois depuis le label'],
      en: ['job since the label', 'jobs since the label'],
    },
    definition: {
      fr: 'Évolution des emplois comptés et des totaux déclarés. Un total déclaré ne distingue pas la croissance d’un recensement plus large.',
      en: 'The change in jobs counted and in declared totals. A declared total does not tell growth from a longer list.',
    },
    source: sources.directories,
  },
  jobsFirstDeclared: {
    name: {
      fr: ['emploi déclaré au départ', 'emplois déclarés au départ'],
      en: ['job declared at the start', 'jobs declared at the start'],
    },
    definition: {
      fr: 'Total que le territoire a déclaré pour son label, avant d’avoir un annuaire.',
      en: 'The total that the territory declared for its label, before it had a directory.',
    },
    source: sources.directories,
  },
  jobsLastDeclared: {
    name: {
      fr: ['emploi déclaré en dernier', 'emplois déclarés en dernier'],
      en: ['job last declared', 'jobs last declared'],
    },
    definition: {
      fr: 'Dernier total déclaré avant le comptage dans l’annuaire. Les deux méthodes ne sont pas comparées.',
      en: 'The last total declared before jobs were counted in the directory. The two methods are not compared.',
    },
    source: sources.directories,
  },
  companiesCounted: {
    name: {
      fr: ['entreprise comptée', 'entreprises comptées'],
      en: ['company counted', 'companies counted'],
    },
    definition: {
      fr: 'Entreprises en activité d’un territoire, avec ou sans label, d’après son annuaire. Dans un total, un SIREN compte une fois.',
      en: 'A territory’s active companies, with or without a label, from its directory. In a total, a SIREN counts once.',
    },
    source: sources.directories,
  },
  companiesDeclared: {
    name: {
      fr: ['entreprise déclarée', 'entreprises déclarées'],
      en: ['company declared', 'companies declared'],
    },
    definition: {
      fr: 'Dernier nombre d’entreprises qu’un territoire a envoyé dans un tableur.',
      en: 'The latest number of companies that a territory sent in a spreadsheet.',
    },
    source: sources.directories,
  },
  companiesTotal: {
    name: {
      fr: ['entreprise dans les territoires', 'entreprises dans les territoires'],
      en: ['company in the territories', 'companies in the territories'],
    },
    definition: {
      fr: 'Entreprises comptées et entreprises déclarées, pour tous les territoires. La part déclarée peut contenir des doublons.',
      en: 'Companies counted and companies declared, for every territory. The declared part may hold duplicates.',
    },
    source: sources.directories,
  },
  jobsTarget: {
    name: { fr: ['emploi visé', 'emplois visés'], en: ['job targeted', 'jobs targeted'] },
    definition: {
      fr: 'Cible d’emplois fixée par un engagement du territoire.',
      en: 'The jobs target set by one of the territory’s commitments.',
    },
    source: sources.followUp,
  },
  companiesBaseline: {
    name: {
      fr: ['entreprise au départ', 'entreprises au départ'],
      en: ['company at the start', 'companies at the start'],
    },
    definition: {
      fr: 'Entreprises du territoire à la date du label.',
      en: 'The territory’s companies on the date of the label.',
    },
    source: sources.directories,
  },
  companiesPresent: {
    name: { fr: ['entreprise', 'entreprises'], en: ['company', 'companies'] },
    definition: {
      fr: 'Entreprises en activité dans le périmètre d’un territoire labellisé. Dans un total, un SIREN compte une fois.',
      en: 'Active companies inside a labelled territory’s perimeter. In a total, a SIREN counts once.',
    },
    source: sources.directories,
  },
  companiesTarget: {
    name: { fr: ['entreprise visée', 'entreprises visées'], en: ['company targeted', 'companies targeted'] },
    definition: {
      fr: 'Nombre d’entreprises fixé par un engagement du territoire.',
      en: 'The number of companies set by one of the territory’s commitments.',
    },
    source: sources.followUp,
  },
  jobsChange: {
    name: {
      fr: ['emploi depuis le label, au total', 'emplois depuis le label, au total'],
      en: ['job since the label, overall', 'jobs since the label, overall'],
    },
    definition: {
      fr: 'Écart entre les emplois au départ et les derniers connus. Il ne couvre que les territoires qui tiennent un annuaire, et comprend les ajouts à l’annuaire.',
      en: 'The difference between jobs at the start and the latest known. It covers only the territories that keep a directory, and includes additions to the directory.',
    },
    source: sources.directories,
  },
  jobsSame: {
    name: {
      fr: ['emploi dans les mêmes entreprises', 'emplois dans les mêmes entreprises'],
      en: ['job in the same companies', 'jobs in the same companies'],
    },
    definition: {
      fr: 'Évolution depuis le label dans les entreprises dont l’effectif exact a été mesuré aux deux dates. Allonger l’annuaire ne la change pas.',
      en: 'The change since the label in companies whose exact headcount was measured at both dates. A longer directory does not affect it.',
    },
    source: sources.directories,
  },
  jobsFounded: {
    name: {
      fr: ['emploi dans les entreprises créées depuis', 'emplois dans les entreprises créées depuis'],
      en: ['job in companies founded since', 'jobs in companies founded since'],
    },
    definition: {
      fr: 'Effectifs des entreprises créées après le label.',
      en: 'Headcounts of companies founded after the label.',
    },
    source: sources.directories,
  },
  jobsListed: {
    name: {
      fr: ['emploi nouvellement recensé ou mesuré', 'emplois nouvellement recensés ou mesurés'],
      en: ['newly listed or measured job', 'newly listed or measured jobs'],
    },
    definition: {
      fr: 'Effectifs des entreprises ajoutées à l’annuaire ou mesurées pour la première fois, et écarts dus à une tranche. Ils ne comptent pas comme une croissance.',
      en: 'Headcounts of companies added to the directory or measured for the first time, and differences that involve a bracket. They do not count as growth.',
    },
    source: sources.directories,
  },
  jobsClosed: {
    name: {
      fr: [
        'emploi dans les entreprises fermées ou sorties',
        'emplois dans les entreprises fermées ou sorties',
      ],
      en: ['job in companies closed or gone', 'jobs in companies closed or gone'],
    },
    definition: {
      fr: 'Effectifs de départ des entreprises qui ont fermé ou quitté le territoire ou son annuaire.',
      en: 'Starting headcounts of companies that closed or left the territory or its directory.',
    },
    source: sources.directories,
  },
  announced: {
    name: { fr: ['annoncés'], en: ['announced'] },
    definition: {
      fr: 'Montant annoncé pour l’axe, sur toute sa durée. Ce n’est pas une dépense.',
      en: 'The amount announced for the priority, over its whole life. It is not spending.',
    },
    source: sources.ledger,
  },
  authorised: {
    name: { fr: ['de budget'], en: ['budgeted'] },
    definition: {
      fr: 'Autorisations d’engagement des enveloppes de l’axe.',
      en: 'What the priority’s budgets are authorised to commit.',
    },
    source: sources.ledger,
  },
  committed: {
    name: { fr: ['engagés'], en: ['committed'] },
    definition: {
      fr: 'Aides attribuées depuis le début du programme, moins les annulations.',
      en: 'Awards made since the programme began, less cancellations.',
    },
    source: sources.ledger,
  },
  paid: {
    name: { fr: ['versés'], en: ['paid'] },
    definition: {
      fr: 'Paiements depuis le début du programme, même avant un label. Une aide compte une fois : pour le territoire labellisé de son bénéficiaire, ou bien « ailleurs ».',
      en: 'Payments since the programme began, including those before a label. An award counts once: for its beneficiary’s labelled territory, or else as “elsewhere”.',
    },
    source: sources.ledger,
  },
  recovered: {
    name: { fr: ['remboursés'], en: ['paid back'] },
    definition: {
      fr: 'Part des versements qui a été rendue : subventions recouvrées, prêts et avances remboursés.',
      en: 'The part of the payments that came back: grants recovered, loans and advances repaid.',
    },
    source: sources.ledger,
  },
  net: {
    name: { fr: ['après remboursements'], en: ['after repayments'] },
    definition: {
      fr: 'Montant versé, moins le montant remboursé.',
      en: 'The amount paid, less the amount paid back.',
    },
    source: sources.ledger,
  },
  saleProceeds: {
    name: { fr: ['tirés de cessions de parts'], en: ['from share sales'] },
    definition: {
      fr: 'Prix encaissé pour les parts cédées. Il n’est pas déduit des montants versés.',
      en: 'The price received for the shares sold. It is not deducted from the amounts paid.',
    },
    source: sources.ledger,
  },
  saleCost: {
    name: { fr: ['payés pour les parts cédées'], en: ['paid for the shares sold'] },
    definition: { fr: 'Prix d’achat des parts cédées.', en: 'What the shares that were sold had cost.' },
    source: sources.ledger,
  },
  saleLoss: {
    name: { fr: ['de moins-values de cession'], en: ['lost on share sales'] },
    definition: {
      fr: 'Prix d’achat moins prix de vente, pour les participations cédées à perte. Les gains des autres ne sont pas déduits.',
      en: 'Cost less proceeds, for the holdings sold at a loss. Gains on the others are not deducted.',
    },
    source: sources.ledger,
  },
  interestReceived: {
    name: { fr: ['d’intérêts et de dividendes'], en: ['of interest and dividends'] },
    definition: {
      fr: 'Intérêts, dividendes et commissions de garantie encaissés.',
      en: 'Interest, dividends and guarantee fees received.',
    },
    source: sources.ledger,
  },
  writtenOff: {
    name: { fr: ['passés en perte'], en: ['written off'] },
    definition: {
      fr: 'Participations, prêts, avances et garanties passés en perte, à leur coût d’origine.',
      en: 'Equity, loans, advances and guarantees written off, at their original cost.',
    },
    source: sources.ledger,
  },
  privateMoney: {
    name: { fr: ['des co-investisseurs'], en: ['from co-investors'] },
    definition: {
      fr: 'Apports des co-investisseurs nommés dans les conditions des aides.',
      en: 'What the co-investors named in the awards’ terms bring.',
    },
    source: sources.ledger,
  },
  awards: {
    name: { fr: ['aide attribuée', 'aides attribuées'], en: ['award', 'awards'] },
    definition: {
      fr: 'Aides attribuées, sans celles qui ont été annulées ou déclinées.',
      en: 'Awards made, without those that were cancelled or declined.',
    },
    source: sources.ledger,
  },
  accelerators: {
    name: {
      fr: ['accélérateur financé', 'accélérateurs financés'],
      en: ['accelerator funded', 'accelerators funded'],
    },
    definition: {
      fr: 'Bénéficiaires d’un appel destiné aux accélérateurs, ou d’une aide importée sur l’axe de l’accélération, comptés une fois.',
      en: 'Beneficiaries of a call for accelerators, or of an award imported under the acceleration priority, each counted once.',
    },
    source: sources.ledger,
  },
  missions: {
    name: {
      fr: ['mission à l’étranger', 'missions à l’étranger'],
      en: ['mission abroad', 'missions abroad'],
    },
    definition: {
      fr: 'Missions du programme commencées à cette date, sans celles des territoires.',
      en: 'The programme’s missions that had started by this date, without the territories’ own.',
    },
    source: sources.missions,
  },
  missionSpent: {
    name: { fr: ['dépensés en missions, hors aides'], en: ['spent on missions, besides awards'] },
    definition: {
      fr: 'Dépenses des missions du programme, moins ce qu’ont versé les aides qui les financent.',
      en: 'Spending on the programme’s missions, less what the awards that fund them have paid.',
    },
    source: sources.missions,
  },
  missionContacts: missionResult(
    {
      fr: ['contact d’affaires en mission', 'contacts d’affaires en mission'],
      en: ['business contact on missions', 'business contacts on missions'],
    },
    measures.contacts.definition,
  ),
  missionContracts: missionResult(
    {
      fr: ['contrat après une mission', 'contrats après les missions'],
      en: ['contract from missions', 'contracts from missions'],
    },
    { fr: 'Contrats commerciaux signés.', en: 'Commercial contracts signed.' },
  ),
  missionPress: missionResult(
    {
      fr: ['article après une mission', 'articles après les missions'],
      en: ['press article from missions', 'press articles from missions'],
    },
    measures.press.definition,
  ),
  missionInvestment: missionResult(
    { fr: ['d’investissements après les missions'], en: ['of investment from missions'] },
    measures.investment.definition,
  ),
  missionSettlements: missionResult(
    {
      fr: ['implantation après une mission', 'implantations après les missions'],
      en: ['company set up in France after missions', 'companies set up in France after missions'],
    },
    measures.settlements.definition,
  ),
  startups: {
    name: {
      fr: ['start-up accélérée', 'start-up accélérées'],
      en: ['startup accelerated', 'startups accelerated'],
    },
    definition: asReported(measures.startups.definition),
    source: sources.reports,
  },
  jobs: {
    name: {
      fr: ['emploi créé, selon les bénéficiaires', 'emplois créés, selon les bénéficiaires'],
      en: ['job created, as reported', 'jobs created, as reported'],
    },
    definition: asReported(measures.jobs.definition),
    source: sources.reports,
  },
  raised: {
    name: { fr: ['levés ensuite'], en: ['raised afterwards'] },
    definition: asReported(measures.raised.definition),
    source: sources.reports,
  },
  exits: {
    name: { fr: ['cession ou entrée en Bourse', 'cessions ou entrées en Bourse'], en: ['exit', 'exits'] },
    definition: asReported(measures.exits.definition),
    source: sources.reports,
  },
  contacts: {
    name: {
      fr: ['contact d’affaires', 'contacts d’affaires'],
      en: ['business contact', 'business contacts'],
    },
    definition: asReported(measures.contacts.definition),
    source: sources.reports,
  },
  press: {
    name: { fr: ['article de presse', 'articles de presse'], en: ['press article', 'press articles'] },
    definition: asReported(measures.press.definition),
    source: sources.reports,
  },
  investment: {
    name: { fr: ['d’investissements obtenus'], en: ['of investment secured'] },
    definition: asReported(measures.investment.definition),
    source: sources.reports,
  },
  settlements: {
    name: {
      fr: ['implantation en France', 'implantations en France'],
      en: ['company set up in France', 'companies set up in France'],
    },
    definition: asReported(measures.settlements.definition),
    source: sources.reports,
  },
};
