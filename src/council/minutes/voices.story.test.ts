import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import type { Result } from '#kit/base/result.ts';
import { councilViewer, memberOfSeat } from '../../../test/harness/open-vote.ts';
import { seatsFrom } from '../../../test/harness/rehearsal.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { declareInterest } from '../attendance/interests.actions.ts';
import { notePresence } from '../attendance/presence.actions.ts';
import { giveProxy } from '../attendance/proxies.actions.ts';
import { proclaimVote } from '../deliberations/proclaim.actions.ts';
import { openItem } from '../sittings/items.actions.ts';
import { moveSitting } from '../sittings/sitting.actions.ts';
import { findSitting } from '../sittings/sitting.queries.ts';
import { castBallot } from '../votes/ballot.actions.ts';
import type { BallotChoice } from '../votes/ballot.rules.ts';
import { callVote, requestBallot } from '../votes/call.actions.ts';
import { closeVote } from '../votes/close.actions.ts';

// Proxies, interests and secret ballots as the minutes tell them, played through the acts themselves.

const slug = 'repetition';
const rank = 2;
const clerk = councilViewer('council-secretariat', 'council_secretariat');
const president = councilViewer('council-president', 'council_president', 1);
const given = () => ({ slug, rank, once: randomUUID() });

async function done(act: Promise<Result<unknown, unknown>>): Promise<void> {
  const result = await act;
  assert.ok(result.ok, JSON.stringify(result));
}

/** Seats 1 to 66 there; 100 gave a proxy to 7; 12 and 14 are interested in item 2; 22 ask for a secret ballot. */
async function discussed({ ctx }: World): Promise<void> {
  const whose = { by: 'range', first: 1, last: 66 } as const;
  await done(notePresence(ctx, clerk, { slug, whose, kind: 'arrived', once: randomUUID() }));
  const proxy = { grantor: 100, holder: 7, writtenOn: '2026-11-20', illness: 'none' } as const;
  await done(giveProxy(ctx, clerk, { slug, ...proxy, once: randomUUID() }));
  for (const seat of [12, 14])
    await done(declareInterest(ctx, clerk, { ...given(), seat, kind: 'personal_interest' }));
  await done(moveSitting(ctx, president, { slug, event: 'open', once: randomUUID() }));
  await done(openItem(ctx, president, { ...given(), event: 'open' }));
}

async function voted({ ctx }: World, mode: 'public' | 'secret'): Promise<void> {
  await done(callVote(ctx, president, { ...given(), mode }));
  const sitting = await findSitting(ctx, slug);
  const voteId = sitting?.items[rank - 1]?.votes.at(-1)?.id ?? '';
  const cast = (seat: number, choice: BallotChoice, seatNumber = seat) =>
    done(castBallot(ctx, memberOfSeat(seat), { slug, voteId, seatNumber, choice, once: randomUUID() }));
  for (const seat of seatsFrom(1, 6)) await cast(seat, 'for');
  await cast(7, 'against');
  await cast(7, 'for', 100);
  await cast(8, mode === 'secret' ? 'blank' : 'abstain');
  await done(closeVote(ctx, president, given()));
  await done(proclaimVote(ctx, president, given()));
  await done(moveSitting(ctx, president, { slug, event: 'close', once: randomUUID() }));
}

async function draft(world: World): Promise<string> {
  const secretariat = await world.enter('mandate/council-secretariat');
  return (await secretariat.get(`/conseil/seances/${slug}/proces-verbal`)).text;
}

story(
  'a public ballot: the proxy with its holder and date, the voice it gave, the interested members',
  async (world) => {
    await discussed(world);
    await voted(world, 'public');
    const text = await draft(world);
    assert.match(text, /siège 100, pouvoir du 20 novembre 2026 à siège 7/);
    assert.match(
      text,
      /Sièges 12 et 14, ayant un intérêt à l’affaire, ne prennent part ni au débat ni au vote \(L2131-11 CGCT\)/,
    );
    assert.match(text, /Atteint : 64 présents à l’ouverture du point, .* pour 63 requis/);
    assert.match(
      text,
      /Présents : 66 \(dont 2 en déport\) · Pouvoirs : 1 .* Votants : 9 · Suffrages exprimés : 8 · Pour : 7 · Contre : 1/,
    );
    assert.match(text, /pour sièges 1 à 6 ; siège 100 \(pouvoir à siège 7\) A voté contre siège 7 /);
    assert.match(text, /Ne prennent pas part : 58/);
  },
);

story(
  'a secret ballot: who asked, how many of how many, blanks apart, and no sense beside any seat',
  async (world) => {
    await discussed(world);
    const few = { seats: seatsFrom(20, 23), wanted: 'public' } as const;
    await done(requestBallot(world.ctx, clerk, { ...given(), ...few }));
    const third = { seats: seatsFrom(30, 51), wanted: 'secret' } as const;
    await done(requestBallot(world.ctx, clerk, { ...given(), ...third }));
    await voted(world, 'secret');
    const text = await draft(world);
    assert.match(
      text,
      /Scrutin public demandé par 4 des 64 membres présents \(sièges 20 à 23\), 16 requis .* : demande non accordée/,
    );
    assert.match(
      text,
      /Scrutin secret demandé par 22 des 64 membres présents \(sièges 30 à 51\), 22 requis .* : demande accordée/,
    );
    assert.match(
      text,
      /Scrutin secret Votants : 9 · .* Pour : 7 · Contre : 1 · Abstentions : 0 · Bulletins blancs : 1 · Bulletins nuls : 0/,
    );
    assert.doesNotMatch(text, /(Ont|A) voté|Abstentions? siège|sièges 1 à 6\b|\(pouvoir à/);
  },
);
