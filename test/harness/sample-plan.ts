// An invented plan: five actions and the team for 3.3 M€, five funders, and 120 k€ to find in 2029.
import type { FundingLine, Plan, PlanAction, PlanAmount, PlanTarget } from '#label/model/plan.rules.ts';

/** From thousands of euros, for 2027 and the next years. */
export function inThousands(...thousands: number[]): PlanAmount {
  const years = thousands.flatMap((amount, rank) => (amount ? [[2027 + rank, amount * 100_000]] : []));
  return {
    totalCents: thousands.reduce((total, amount) => total + amount * 100_000, 0),
    byYear: Object.fromEntries(years),
  };
}

export function sampleAction(title: string, given: Partial<PlanAction> = {}): PlanAction {
  return {
    id: title,
    title,
    description: '',
    priority: null,
    lead: null,
    start: null,
    end: null,
    cost: { totalCents: null, byYear: {} },
    isRunningCosts: false,
    finding: null,
    ...given,
  };
}

export function sampleLine(funder: string, given: Partial<FundingLine> = {}): FundingLine {
  return {
    id: funder,
    funder,
    funderKind: 'public',
    wording: 'Financer le projet',
    kind: 'cash',
    amount: { totalCents: null, byYear: {} },
    actionId: null,
    state: 'planned',
    isStatedByTeam: false,
    stateDay: null,
    isNamedInPublic: false,
    ...given,
  };
}

function target(
  actionId: string | null,
  startValue: number | null,
  value: number,
  wording: string,
): PlanTarget {
  return { id: `${actionId}/${wording}`, actionId, wording, startValue, value, due: '2029' };
}

export const samplePlan: Plan = {
  ambition: 'Faire grandir ici, d’ici 2030, dix entreprises industrielles nées de nos laboratoires.',
  years: [2027, 2028, 2029],
  priorities: ['Créer', 'Grandir', 'Exporter'],
  actions: [
    sampleAction('Du laboratoire à l’entreprise', {
      description:
        'Chaque année, quinze chercheurs rencontrent un dirigeant associé, et sont accompagnés six mois.',
      priority: 'Créer',
      lead: 'Incubateur des Cimes',
      start: '2027-03',
      end: '2029-12',
      cost: inThousands(120, 180, 180),
    }),
    sampleAction('Ouvrir le totem', {
      description:
        'La Halle des Cimes réunit les start-up, un atelier de prototypes et l’équipe d’animation.',
      priority: 'Créer',
      lead: 'La Métropole',
      start: '2027-01',
      end: '2028-06',
      cost: inThousands(200, 100),
    }),
    sampleAction('Accélérateur industriel', {
      description: 'Huit entreprises par an préparent leur première usine et leur deuxième levée.',
      priority: 'Grandir',
      lead: 'Fonds Tramontane',
      start: '2027-09',
      end: '2029-12',
      cost: inThousands(150, 350, 400),
    }),
    sampleAction('Premier client public', {
      description:
        'La Métropole et l’hôpital publient leurs besoins deux fois par an, et répondent en soixante jours.',
      priority: 'Grandir',
      lead: 'La Métropole',
      start: '2027-06',
      end: '2029-12',
      cost: inThousands(60, 120, 120),
    }),
    sampleAction('Champions à l’étranger', {
      priority: 'Exporter',
      lead: 'L’association',
      start: '2028-01',
      end: '2029-12',
      cost: inThousands(0, 210, 210),
    }),
    sampleAction('Équipe d’animation', {
      lead: 'L’association',
      start: '2027-01',
      end: '2029-12',
      cost: inThousands(300, 300, 300),
      isRunningCosts: true,
    }),
  ],
  targets: [
    target(null, 82, 120, 'start-up'),
    target(null, 6, 10, 'champions'),
    target('Du laboratoire à l’entreprise', 4, 12, 'créations par an'),
    target('Ouvrir le totem', null, 60, 'start-up hébergées'),
    target('Accélérateur industriel', null, 24, 'entreprises accélérées'),
    target('Premier client public', null, 45, 'contrats signés'),
    target('Champions à l’étranger', null, 30, 'entreprises emmenées'),
  ],
  funding: [
    sampleLine('La Métropole', {
      funderKind: 'council',
      wording: 'Financer l’équipe d’animation',
      amount: inThousands(300, 300, 300),
      state: 'toVote',
      stateDay: '2027-02-12',
    }),
    sampleLine('Entreprises partenaires', {
      funderKind: 'private',
      amount: inThousands(170, 380, 250),
      state: 'promised',
      isNamedInPublic: true,
    }),
    sampleLine('La Région', { amount: inThousands(200, 250, 250), state: 'voted', isNamedInPublic: true }),
    sampleLine('L’État', { amount: inThousands(100, 200, 200), state: 'asked' }),
    sampleLine('Cotisations', { funderKind: 'own', amount: inThousands(60, 130, 90), isNamedInPublic: true }),
    sampleLine('La Métropole', {
      id: 'halle',
      funderKind: 'council',
      wording: 'Prêter la Halle des Cimes',
      kind: 'in_kind',
      amount: { totalCents: 54_000_000, byYear: {} },
      state: 'toVote',
    }),
  ],
  posts: [
    { id: '1', title: 'Direction', line: 'Douze ans dans l’industrie', isFilled: true, since: null },
    { id: '2', title: 'Animation', line: '', isFilled: true, since: null },
    { id: '3', title: 'International', line: '', isFilled: false, since: '2028' },
  ].map((post) => ({ ...post, name: null, portrait: null })),
  board: [
    { college: 'Entrepreneurs', seats: 9 },
    { college: 'Recherche', seats: 3 },
    { college: 'Groupes', seats: 3 },
  ],
  place: {
    name: 'La Halle des Cimes',
    squareMetres: 2500,
    opening: '2028-06',
    provider: 'La Métropole',
    picture: null,
  },
};
