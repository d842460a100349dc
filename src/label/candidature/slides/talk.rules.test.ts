import assert from 'node:assert/strict';
import { test } from 'node:test';
import { currentDeck } from '#council/papers/slides.rules.ts';
import { blockLines } from '#kit/blocks/text.ts';
import { inThousands, sampleAction, sampleLine, samplePlan } from '../../../../test/harness/sample-plan.ts';
import { financingBlocks, planSummary } from '../council-note/financing.component.ts';
import { councilPlan } from '../council-note/financing.rules.ts';
import { openingProposal, requestProposal } from './decision.component.ts';
import { withoutExcerpts, withProposals } from './plan.rules.ts';
import { projectProposals, questionProposals } from './project.component.ts';
import { deckHash, fitted, partOf } from './talk.rules.ts';

const plain = (text) => text.replace(/\s/g, ' ');

function noteOf({ funding }) {
  const pledges = funding
    .filter((line) => line.funderKind === 'council')
    .map(({ id, kind, wording, amount: { totalCents } }) => ({
      id,
      kind,
      wording: { fr: wording, en: null },
      amountCents: totalCents === null ? null : BigInt(totalCents),
      due: null,
    }));
  return { council: 'La Métropole', project: '', pledges };
}

function talkOf(whole, note = noteOf(whole), lang = 'fr') {
  const plan = note ? councilPlan(whole, note) : whole;
  const request = { lang, plan, note, inhabitants: 450_000, isExternal: false, terms: [] };
  return [
    ...openingProposal(request),
    ...projectProposals(plan, lang, note !== null),
    requestProposal(request),
    ...questionProposals(plan, lang),
  ].filter((one) => !one.isOptional);
}

const titlesOf = (talk) => talk.map(({ slide }) => plain(slide.title));
const linesOf = ({ slide }) => blockLines(slide.block, 'fr').map(plain);

test('the titles say what is asked, what it costs, who else pays and what will exist, with the plan’s amounts', () => {
  const talk = talkOf(samplePlan);
  assert.deepEqual(titlesOf(talk), [
    'Nous vous demandons 900 k€ et un bâtiment, pour un projet de 3,3 M€',
    'D’ici fin 2029, nous visons 120 start-up et 10 champions',
    'Le plan compte 5 actions, dont 4 commencent en 2027',
    'L’équipe compte 3 postes, dont 1 à pourvoir',
    'La Halle des Cimes (2 500 m²) ouvre en juin 2028',
    'Pour 1 € de votre collectivité, les autres financeurs (Entreprises partenaires, La Région…) apporteraient 2,53 €',
    'Il est proposé à l’assemblée de soutenir la candidature, et de s’engager',
    'L’argent public (2,1 M€) irait à un plan de 5 actions',
    'Le budget complet : 3,3 M€',
  ]);
  assert.deepEqual(
    talk.map(({ minutes }) => minutes),
    [1, 2, 3, 1, 2, 2, 2, 0, 0],
  );
  assert.deepEqual(linesOf(talk[0]).slice(1), [
    'de votre collectivité · soit 27 % du budget : 900 k€',
    'par habitant et par an · pour 450 000 habitants : 0,67 €',
    'en nature, comptés à part : 540 k€',
  ]);
  assert.deepEqual(linesOf(talk[6]), [
    'Financer l’équipe d’animation : 900 000 €',
    'Prêter la Halle des Cimes : 540 000 € en nature',
  ]);
  assert.match(plain(talk[6].slide.remark), /900 000 €, dont 300 000 € en 2027, 300 000 € en 2028/);
  assert.doesNotMatch(JSON.stringify(talk), /État/);
});

test('where the funders bring more than the budget, their slide says so', () => {
  const talk = talkOf({ ...samplePlan, actions: samplePlan.actions.toSpliced(1, 1) });
  const { slide } = talk.find(({ key }) => key === 'plan-funders');
  assert.match(plain(slide.block.caveat), /^Excédent prévu : 180 k€\./);
});

test('a jury is asked for the label, and reads every funder', () => {
  const talk = talkOf(samplePlan, null, 'en');
  assert.equal(titlesOf(talk)[0], 'We ask you for the label, for a project of €3.3M');
  assert.match(JSON.stringify(talk), /État/);
});

test('a pledge without a figure gives a floor and no ratio', () => {
  const funding = [...samplePlan.funding, sampleLine('La Métropole', { id: 'salon', funderKind: 'council' })];
  const talk = talkOf({ ...samplePlan, funding, place: null });
  assert.equal(
    titlesOf(talk)[0],
    'Nous vous demandons au moins 900 k€ et un apport en nature, pour un projet de 3,3 M€',
  );
  assert.ok(
    titlesOf(talk).includes(
      'Les autres financeurs (Entreprises partenaires, La Région…) apporteraient 2,28 M€',
    ),
  );
  assert.doesNotMatch(JSON.stringify(talk), /%|habitant|Pour 1/);
  const part = partOf({ key: 'opening', title: 'Un effort mesuré' }, talk, 'fr');
  assert.match(part.slide.block.caveat, /ne sont pas connus/);
});

test('without a plan or a figure, the talk still opens on the request', () => {
  const funding = [sampleLine('La Métropole', { funderKind: 'council', wording: 'Financer une équipe' })];
  const [{ slide }] = talkOf({ ...samplePlan, actions: [], years: [], funding });
  assert.deepEqual(
    [slide.title, slide.items],
    ['Nous vous demandons un financement', ['Financer une équipe']],
  );
});

test('the note sums up the plan from its records, and says nothing of an empty one', () => {
  assert.deepEqual(planSummary(samplePlan)[0].items.slice(1).map(plain), [
    'Priorités : Créer, Grandir, Exporter',
    'Cibles : 82 → 120 start-up (échéance : 2029) ; 6 → 10 champions (échéance : 2029)',
    'Équipe : Direction, Animation, International (à recruter)',
    'Lieu : La Halle des Cimes, 2 500 m². Ouverture : juin 2028. Mise à disposition : La Métropole.',
  ]);
  assert.deepEqual(planSummary({ ambition: '', priorities: [], targets: [], posts: [], place: null }), []);
});

test('the note gives the council’s share of each year', () => {
  const plan = { ...samplePlan, actions: [sampleAction('Tout', { cost: inThousands(600, 1200, 1500) })] };
  const { rows } = financingBlocks(councilPlan(plan, noteOf(plan)), 'La Métropole').at(-1);
  assert.deepEqual(
    rows.map((cells) => plain(cells.join(' | '))),
    [
      '2027 | 300 000 € | 50 %',
      '2028 | 300 000 € | 25 %',
      '2029 | 300 000 € | 20 %',
      'Total | 900 000 € | 27 %',
    ],
  );
});

test('a talk of release 0.11 keeps its order, and what the team wrote on a slide made from an answer', () => {
  const stored = withoutExcerpts([
    { key: 'cover' },
    { key: 'budget', text: 'Un million' },
    { key: 'project' },
    { key: 'governance', notes: 'Citer le bureau' },
    { key: 'request' },
    { key: 'supporters' },
  ]);
  assert.partialDeepStrictEqual(
    withProposals(stored, ['cover', 'opening', 'plan-actions', 'request', 'method']),
    [
      { key: 'cover' },
      { key: 'opening' },
      { key: 'own-budget', title: 'Le budget', text: 'Un million', isRemoved: false },
      { key: 'own-governance', notes: 'Citer le bureau', isRemoved: true },
      { key: 'plan-actions' },
      { key: 'request' },
      { key: 'supporters' },
      { key: 'method' },
    ],
  );
  assert.equal(stored.length, 5);
});

test('a deck changes with a source that the team wrote, not with the day of a count', () => {
  const hash = (source, isCounted) =>
    deckHash({ slides: [{ kind: 'points', title: '', items: [], source, isCounted }] });
  assert.equal(hash('Annuaire, 1er mai 2027.', true), hash('Annuaire, 2 mai 2027.', true));
  assert.notEqual(hash('Bilan, 1er mai 2027.', false), hash('Bilan, 2 mai 2027.', false));
});

test('a deck that was sent names a person only while they agree', () => {
  const post = {
    ...samplePlan.posts[0],
    name: 'Zoé Fictive',
    portrait: { sha256: 'abc123', width: 1, height: 1 },
  };
  const sent = {
    deck: { slides: talkOf({ ...samplePlan, posts: [post] }).map((one) => one.slide) },
    articles: '',
  };
  const shown = (people) => JSON.stringify(currentDeck(sent, { people })).match(/Zoé Fictive|abc123/g) ?? [];
  assert.equal(shown([post]).length, 2);
  assert.deepEqual(shown([{ ...post, portrait: null }]), ['Zoé Fictive']);
  assert.deepEqual(shown([]), []);
});

test('the request gives no share while nothing is pledged', () => {
  const funding = samplePlan.funding.map((line) => ({ ...line, state: 'asked' }));
  assert.doesNotMatch(JSON.stringify(talkOf({ ...samplePlan, funding }, null)[0]), /promis ou votés/);
});

test('the champions are kept for questions only in a talk that is full', () => {
  const minutesAfter = (minutes) => fitted([{ minutes }, { minutes: 1, givesWay: true }])[1].minutes;
  assert.deepEqual([19, 20].map(minutesAfter), [1, 0]);
});
