// Each field that a mission's team fills, its marked value, and who needs it.
import { readFileSync } from 'node:fs';
import { type Audience, type MarkedForm, marked, unmarked } from '../marks.ts';

const usualReasons = {
  page: 'The page shows the mission as it stands.',
  booklet: 'The booklet presents the delegation to buyers.',
  callPage: 'The call says where and when, and links to the mission.',
  application: 'An application says where and when, and links to the mission.',
  winnerMail: 'The decision says where and when, and links to the mission.',
  delegateMail: 'A notice says what changed, where and when, and links to the mission.',
  buyerMail: 'A buyer is told where, when and at which stand.',
  buyerPage: 'A buyer is told where, when and at which stand.',
  surveyMail: 'The questionnaire says which trip it is about.',
  report: 'The report proposes the figures that its call asks for, and links to the mission.',
  cancellation: 'A cancellation says which trip, and why.',
} as const;

export type Reader = keyof typeof usualReasons;
export const readers = Object.keys(usualReasons) as Reader[];

function only(needing: readonly Reader[], reason?: string): Audience<Reader> {
  const entries = readers.map((one) => [one, needing.includes(one) || (reason ?? usualReasons[one])]);
  return Object.fromEntries(entries);
}

const everybody = only(readers);
const visitors = only(['page', 'booklet']);
const pageAlone = only(['page']);
const reported = only(['page', 'report']);
const frenchMail: readonly Reader[] = ['winnerMail', 'delegateMail', 'surveyMail', 'cancellation'];
const beforeMove: readonly Reader[] = ['callPage', 'application', 'winnerMail'];
const oldDates = only([...beforeMove, 'delegateMail', 'buyerMail'], 'It was read after the show moved.');
const newDates = only(
  readers.filter((one) => !beforeMove.includes(one)),
  'It was read before the show moved.',
);
const confidential = only([], 'Only the mission’s team reads a company’s answers.');
const tell = unmarked('It decides whether those concerned are mailed.');
const kept = unmarked('It is sent as the announcement stored it.');
const mission = '/international/missions/:slug';

export const stand = 'stand-societe-01-fictive';

export const forms = {
  announcement: {
    route: '/international/nouvelle-mission',
    fields: {
      nameFr: marked(
        'Salon de Lisbonne',
        only(
          readers.filter((one) => one !== 'buyerMail' && one !== 'buyerPage'),
          'This buyer reads English.',
        ),
      ),
      nameEn: marked(
        'Lisbon Marine Fair',
        only(
          readers.filter((one) => !frenchMail.includes(one)),
          'This founder is mailed in French.',
        ),
      ),
      place: marked('Setúbal, Portugal', everybody, 'Setúbal'),
      startsOn: marked('2027-02-27', oldDates, /27 (février|February)/),
      endsOn: marked('2027-03-03', oldDates, /\b3 (mars|March)/),
      tie: unmarked('The award’s link chooses it. The story looks for its funder.'),
      requestsTo: unmarked('It decides who is mailed about a request.'),
    },
  },
  move: {
    route: `${mission}/modification`,
    fields: {
      nameFr: kept,
      nameEn: kept,
      place: kept,
      startsOn: marked('2027-03-29', newDates, /29 (mars|March)/),
      endsOn: marked('2027-04-06', newDates, /\b6 (avril|April)/),
      tie: kept,
      requestsTo: kept,
      tell,
    },
  },
  joining: {
    route: `${mission}/ajout`,
    fields: {
      actor: marked('Libra Marine', visitors),
      siren: marked('000000141', pageAlone, /000 ?000 ?141/),
      tell,
    },
  },
  presentation: {
    route: `${mission}/presentation`,
    fields: {
      introFr: marked('Au pavillon des phares.', visitors),
      introEn: marked('At the lighthouse pavilion.', visitors),
      files: unmarked(
        'A picture has no text.',
        new File([readFileSync('example/delegation.jpg')], 'stand.jpg'),
      ),
      altFr: unmarked('It is an attribute of the picture.', 'Un stand'),
      altEn: unmarked('It is an attribute of the picture.', 'A stand'),
      credit: marked('Photo Kervella', visitors),
      [stand]: marked('Q47', only(['page', 'booklet', 'delegateMail', 'buyerMail', 'buyerPage'])),
      'stand-siren_000000141': marked('R58', visitors),
      tell,
    },
  },
  answer: {
    route: `${mission}/bilan/:token`,
    fields: {
      contacts: marked('7301', confidential),
      contracts: marked('7302', confidential),
      investment: marked('7303', confidential),
      press: marked('7304', confidential),
    },
  },
  results: {
    route: `${mission}/resultats`,
    fields: {
      contacts: marked('8101', reported),
      press: marked('8102', reported),
      investment: marked('8103', reported),
      settlements: marked('8104', reported),
      contracts: marked('8105', reported),
      asOf: marked('2027-04-17', pageAlone, /17 (avril|April)/),
      source: marked('Carnet du salon', pageAlone),
      url: marked('https://carnet.invalid/salon', pageAlone),
    },
  },
  budget: {
    route: `${mission}/resultats`,
    fields: {
      planned: marked('91001', pageAlone),
      spent: marked('91002', reported),
      asOf: marked('2027-04-18', pageAlone, /18 (avril|April)/),
      source: marked('Relevé du trésorier', pageAlone),
      url: marked('https://releve.invalid/salon', pageAlone),
    },
  },
  withdrawal: {
    route: `${mission}/annulation`,
    fields: {
      reason: marked(
        'Tempête annoncée',
        only(['cancellation', 'page'], 'Only the page lists the mission’s corrections.'),
      ),
      tell,
    },
  },
} as const satisfies Record<string, MarkedForm<Reader>>;

/** The other forms of a mission, and why they have no marked value. */
export const otherRoutes: Readonly<Record<string, string>> = {
  [`POST ${mission}/cohortes/:cohort`]: 'It only ticks companies.',
  [`POST ${mission}/retrait`]: 'It only picks a member.',
  [`POST ${mission}/fusion`]: 'It only picks a mission.',
  [`POST ${mission}/resultats/:id`]: 'It corrects a result, with the fields that recorded it.',
};
