import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { clerkCouncil } from '../../../test/harness/clerk-council.ts';
import { accepted, publishActs } from '../../../test/harness/own-council.ts';
import { Life, type Move, offeredValues, sampleLives, turns } from '../../../test/harness/random-life.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import { linksOn } from '../../../test/harness/ways-forward.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { readDraft } from '../agenda/queries.ts';
import { minutesOf } from '../minutes/build.rules.ts';
import { minutesFaults } from '../minutes/checks.rules.ts';
import { readFullRecord } from '../minutes/full-record.queries.ts';
import { findMinutes, type MinutesFound } from '../minutes/queries.ts';

const lives = fc.record({
  president: fc.constantFrom(true, true, false),
  kinds: fc.array(fc.constantFrom('deliberation', 'deliberation', 'accounts', 'information'), {
    minLength: 1,
    maxLength: 2,
  }),
  /** How many steps of an ordinary sitting come before the random turns. */
  start: fc.integer({ min: 0, max: 3 }),
  turns: turns(9),
});

const text = 'Texte.';
const against = { 'group-1': 'against', 'group-2': 'against' };

function movesOn({ record: { sitting, presences } }: MinutesFound, today: string) {
  const address = (end: string): RegExp => new RegExp(`^/conseil/seances/${sitting.slug}/${end}$`);
  const move = (end: string, answers: Move['answers'] = {}, rest: Partial<Move> = {}): Move => ({
    who: 'clerk',
    form: address(end),
    answers,
    ...rest,
  });
  const item = (verb: string, answers: Move['answers'] = {}) => move(`points/\\d+/${verb}`, answers);
  const sends = (name: string, value: string): Partial<Move> => ({
    is: (way) => way.form.fields[name] === value,
  });
  const plan = { titleFr: 'Conseil', day: addDays(today, 10), hour: '8h00', place: 'Salle' };
  const attendee = `${sitting.seats.findLast((seat) => presences.some((one) => one.seatId === seat.id))?.number ?? 1}`;
  const onVoices = { on: address('pouvoirs') };
  return {
    arriveAll: move('presences', {}, sends('arrived', 'all')),
    open: move('ouverture'),
    openItem: item('ouverture'),
    arrive: move('presences', {}, sends('arrived', '2')),
    presidentLeaves: move('presences', {}, sends('left', '1')),
    memberLeaves: move('presences', {}, sends('left', '3')),
    chair: move('presidence', (way) => ({ chair: offeredValues(way, 'chair').at(-1) ?? '' })),
    withdraw: move('interets', { seat: '1', kind: 'personal_interest' }, onVoices),
    lackQuorum: move('defaut-de-quorum'),
    cancel: move('annulation', { reason: text }),
    reconvene: move('seconde-convocation', plan),
    reschedule: move('nouvelle-date', plan),
    replan: move('preparation/seance', plan),
    addItem: move('preparation/points/nouveau', { titleFr: 'Affaire', object: text, note: text }),
    removeItem: move('preparation/points/[\\w-]+/retrait'),
    convene: move('convocation'),
    suspend: move('suspension'),
    resume: move('reprise'),
    close: move('levee'),
    adopt: move('points/\\d+/vote', {}, sends('proclaim', 'yes')),
    reject: move('points/\\d+/vote', against, sends('proclaim', 'yes')),
    callVote: item('scrutin'),
    closeVote: item('cloture'),
    proclaim: item('proclamation'),
    annul: item('annulation'),
    note: item('prise-acte'),
    postpone: item('report'),
    amend: item('amendements', { seat: '2', text }),
    secretaries: move('secretaires', { seats: attendee, chair: attendee }),
    writeUp: move('proces-verbal', (way) =>
      Object.fromEntries(
        way.names.filter((name) => /^(summary|report)-/.test(name)).map((name) => [name, text]),
      ),
    ),
    correctAttendance: move('rectificatifs/presences/1', { reason: text, status: 'present' }),
    settle: move('proces-verbal/projet'),
  } satisfies Record<string, Move>;
}

/** The moves that bring the sitting nearer to its end, in the order in which they are tried. */
async function forwardMoves(world: World, found: MinutesFound): Promise<Move[]> {
  const m = movesOn(found, civilDay(world.ctx.now()));
  const { state, slug } = found.record.sitting;
  if (state === 'drafted') {
    const draft = await readDraft(world.ctx.db, slug);
    return draft?.items.length === 0 ? [m.addItem] : [m.convene, m.replan];
  }
  if (state !== 'closed') return [m.cancel, m.close, m.annul, m.postpone];
  const faults = minutesFaults(minutesOf(await readFullRecord(world.ctx.db, found.record)));
  const lacks = (...fields: string[]): boolean => faults.some((one) => fields.includes(one.field));
  if (lacks('PRESENT')) return [m.correctAttendance];
  if (lacks('SECRETARIES', 'PRESIDENT')) return [m.secretaries];
  return lacks('REPORTS', 'DISCUSSIONS') ? [m.writeUp] : [m.settle];
}

/** Settled minutes wait for a later sitting, which adopts them. */
function isFinal({ record: { sitting }, life }: MinutesFound): boolean {
  const lackedQuorum = sitting.transitions.some((one) => one.event === 'record_lack_of_quorum');
  return sitting.state === 'cancelled' || lackedQuorum || life.versions.length > 0;
}

/** A sitting that is cancelled or lacks its quorum may be followed by another. */
async function latestSitting(world: World, life: Life): Promise<MinutesFound> {
  const plans = await storedRows(world, 'council.sitting_plan');
  const [last] = plans.toSorted((a, b) => Number(b['drafted_at']) - Number(a['drafted_at']));
  const found = await findMinutes(world.ctx, { id: String(last?.['sitting_id']) });
  const pages = '(/secretariat|/preparation|/proces-verbal|/rectificatifs)?';
  life.pages = new RegExp(`^/conseil/seances(/${found.record.sitting.slug}${pages})?$`);
  return found;
}

async function finish(world: World, life: Life): Promise<void> {
  for (let count = 0; ; count += 1) {
    const found = await latestSitting(world, life);
    if (isFinal(found)) return;
    if (count === 15) life.fail('The sitting does not end');
    await life.goOn(await forwardMoves(world, found));
  }
}

type MoveName = keyof ReturnType<typeof movesOn>;

async function play(world: World, life: Life, names: readonly MoveName[]): Promise<void> {
  for (const name of names)
    await life.goOn([movesOn(await latestSitting(world, life), civilDay(world.ctx.now()))[name]]);
}

for (const [index, { president, kinds, start, turns }] of (await sampleLives(lives, 3)).entries())
  onPeople(`a sitting can always go on, and reaches its end: life ${index + 1}`, async (world) => {
    const { clerk } = await clerkCouncil(world, {
      members: 3,
      items: kinds.map((kind) => ({ kind })),
      president,
    });
    const life = new Life(world, { clerk });
    for (const name of (['arriveAll', 'open', 'openItem'] as const).slice(0, start))
      await life.tryOneOf([movesOn(await latestSitting(world, life), civilDay(world.ctx.now()))[name]], 0);
    for (const { days, seed } of turns) {
      await life.wait(days);
      const found = await latestSitting(world, life);
      if (!isFinal(found)) await life.assertOffered(await forwardMoves(world, found));
      await life.tryOneOf(Object.values(movesOn(found, civilDay(world.ctx.now()))), seed);
    }
    await finish(world, life);
  });

const traps: Readonly<Record<string, readonly (MoveName | number)[]>> = {
  'it closed without a chair': ['arriveAll', 'open', 'close'],
  'its second convocation lost its only item': ['lackQuorum', 'reconvene', 'removeItem'],
  'its second convocation opened with nobody noted present': [
    'lackQuorum',
    'reconvene',
    'convene',
    10,
    'open',
    'close',
  ],
};

for (const [name, moves] of Object.entries(traps))
  onPeople(`a sitting reaches its end although ${name}`, async (world) => {
    const { clerk } = await clerkCouncil(world, { members: 3, items: 1, president: false });
    const life = new Life(world, { clerk });
    for (const move of moves) await (typeof move === 'number' ? life.wait(move) : play(world, life, [move]));
    await finish(world, life);
  });

onPeople('the task of a rejected draft ends with its publication', async (world) => {
  const { clerk, base } = await clerkCouncil(world, { members: 3, items: 1 });
  await accepted(clerk, `${base}/presences`, { arrived: 'all' });
  for (const step of ['ouverture', 'points/1/ouverture', 'points/1/vote', 'levee'])
    await accepted(clerk, `${base}/${step}`, { mode: 'ordinary', proclaim: 'yes', ...against });
  const task = `/conseil/deliberations/${base.split('/').at(-1)}-point-1/publicite`;
  const isAsked = async () => linksOn(await clerk.get('/mon-espace')).includes(task);
  assert.equal(await isAsked(), true);
  await publishActs(clerk, `${task}/publication`, 'A. Fictif', 'président');
  assert.equal(await isAsked(), false);
});
