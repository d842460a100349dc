import * as fc from 'fast-check';
import { addDays } from '#kit/dates/calendar.ts';
import { smallPdf } from '../../../test/browser/walk.ts';
import { events } from '../../../test/harness/funding-steps.ts';
import { Life, type Move, offeredValues, sampleLives, turns } from '../../../test/harness/random-life.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { settleDues } from '../applications/deadlines.actions.ts';
import { rehearsalIbans, rehearseCalls, rehearseProject, Stage } from '../example/example.ts';
import type { Application } from '../model/application.rules.ts';
import { awardTotals, type Step, stateOf, steps } from '../model/application-state.rules.ts';
import { debtOf } from '../model/debt.rules.ts';
import { copyState } from '../model/signed-copy.rules.ts';

const lives = fc.record({
  instrument: fc.constantFrom('grant', 'grant', 'loan', 'guarantee'),
  until: fc.constantFrom('proposed', 'awarded', 'agreed', 'payable', 'paid', 'paid'),
  turns: turns(7),
  /** The beneficiary does nothing after the random turns. */
  goesSilent: fc.boolean(),
});

const text = 'Texte.';
const files = new File([new Uint8Array(smallPdf())], 'piece.pdf');
const texts = { reasons: text, act: text, said: text, grounds: text, reference: text, capacity: text };

function step(name: Step, answers: Move['answers'] = {}): Move {
  return {
    who: steps[name].by,
    form: new RegExp(`^/financements/dossiers/[\\w-]+/${steps[name].noun}$`),
    is: (way) => way.form.fields['calculate'] === undefined,
    answers: (way) => ({ ...texts, ...(typeof answers === 'function' ? answers(way) : answers) }),
  };
}

function order(who: string, noun: string, answers: Move['answers'] = {}): Move {
  return { who, form: new RegExp(`^/financements/paiements/ordres/[\\w-]+/${noun}$`), answers };
}

function report(kinds: readonly string[], spent: string): Move {
  return step('report', (way) => {
    const kind = kinds.find((one) => offeredValues(way, 'kind').includes(one));
    return { ...(kind && { kind }), spent, files };
  });
}

function movesOn(award: Application, today: string) {
  const debt = debtOf(award, today);
  const bankReference = crypto.randomUUID();
  const account = { iban: rehearsalIbans[1], holder: 'Titulaire', attests: true };
  const owed = `${(debt?.cents ?? 0n) / 100n},${`${(debt?.cents ?? 0n) % 100n}`.padStart(2, '0')}`;
  return {
    award: step('award'),
    refuse: step('refuse'),
    agree: step('agree', { ...account, files }),
    sendCopy: step('sendCopy', { files }),
    acceptCopy: step('reviewCopy', { outcome: 'accepted' }),
    rejectCopy: step('reviewCopy', { outcome: 'rejected' }),
    reopenCopy: step('reopenCopy'),
    changeAccount: step('changeAccount', { ...account, iban: rehearsalIbans[0] }),
    claimTranche: report(['tranche', 'progress'], '20 000'),
    endOverpaid: report(['final', 'tranche'], '1 000'),
    end: report(['final', 'tranche'], '20 000'),
    acceptReport: step('review', { outcome: 'accepted' }),
    returnReport: step('review', { outcome: 'returned' }),
    prepare: { who: 'manager', form: /^\/financements\/paiements\/tranches\/[\w-]+$/ },
    approve: order('operator', 'approbation', { checked: true, accountReason: text, unsigned: true }),
    send: { who: 'manager', form: /^\/financements\/paiements\/envois\/[\w-]+$/ },
    confirm: order('manager', 'confirmation', { bankReference, day: today, toFormer: true }),
    cancelOrder: order('manager', 'annulation', { act: text, notExecuted: true }),
    decommit: step('decommit', (way) => ({ tranche: offeredValues(way, 'tranche').at(-1) ?? 'all' })),
    amend: step('amend', { finalReportOn: addDays(today, 900) }),
    approveAmendment: step('approveAmendment'),
    abandonAmendment: step('abandonAmendment'),
    notify: step('notifyRecovery', debt ? {} : { amount: '1 000', calculation: text }),
    reply: step('replyToRecovery'),
    claim: step('claim', { reply: text }),
    abandonRecovery: step('abandonRecovery'),
    repayPart: step('recover', { kind: 'repayment', amount: '100', bankReference }),
    writeOff: {
      ...step('recover', { kind: 'write_off', amount: owed }),
      // A grant has nothing to write off until money is claimed back.
      is: () => award.instrument !== 'grant' || debt?.stage === 'claimed',
    },
    waive: step('waiveReport'),
  } satisfies Record<string, Move>;
}

/** The moves that bring the award nearer to its end, in the order in which they are tried. */
function forwardMoves(award: Application, today: string, isSilent: boolean): Move[] {
  const m = movesOn(award, today);
  const { payable, paid } = awardTotals(award);
  const debt = debtOf(award, today)?.stage;
  const isBlocked = copyState(award.signedCopies) === 'rejected' && payable > paid;
  const hasEnded = award.reports.some((one) => one.kind === 'final' && one.review?.outcome === 'accepted');
  return [
    ...[m.abandonAmendment, m.acceptCopy, m.confirm, m.approve, m.prepare, m.acceptReport, m.cancelOrder],
    ...(debt === 'to_notify' ? [m.notify] : []),
    ...(debt === 'claimed' ? [m.writeOff] : [m.claim]),
    ...(isSilent ? [] : [m.award, m.agree, m.sendCopy, ...(hasEnded ? [] : [m.end])]),
    ...(isBlocked ? [m.reopenCopy] : []),
    ...[m.refuse, m.decommit],
    ...(award.reportWaiver ? [] : [m.waive]),
  ];
}

function isFinal(award: Application): boolean {
  return ['closed', 'cancelled', 'refused', 'withdrawn'].includes(stateOf(award));
}

for (const [index, { instrument, until, turns, goesSilent }] of (await sampleLives(lives, 3)).entries())
  onPeople(`an award can always go on, and reaches its end: life ${index + 1}`, async (world) => {
    const stage = new Stage({ ...world.ctx, author: { kind: 'system', id: 'example', mandateId: null } });
    await rehearseCalls(stage);
    const call = instrument === 'grant' ? events : 'premiers-tickets-repetition';
    const project = { key: 'life', by: 1, title: 'Un projet', tranches: [6000, 6000], days: -25 } as const;
    const id = await rehearseProject(stage, { ...project, call, instrument, until });
    const life = new Life(world, {
      manager: await world.enter('mandate/fund-manager'),
      operator: await world.enter('mandate/operator'),
      applicant: await world.enter('mandate/beneficiary-1'),
    });
    life.pages = new RegExp(`^/financements/(dossiers|dossiers/${id}|paiements(\\?livres=[a-z]+)?)$`);
    const taskForms = /^\/financements\/(dossiers\/[\w-]+\/[a-z-]+|paiements\/(tranches|ordres|envois)\/.+)$/;

    for (const { days, seed } of turns) {
      await life.wait(days);
      // The daily job may not have run yet.
      if (days > 0 && seed % 2 === 0) await settleDues(await stage.hand('fund-manager'));
      await life.wait(Math.min(days, 1));
      const [award, today] = [await stage.application(id), stage.day(0)];
      if (!isFinal(award)) await life.assertOffered(forwardMoves(award, today, goesSilent));
      for (const who of ['manager', 'applicant']) await life.assertTasksOpenForms(who, taskForms);
      await life.tryOneOf(Object.values(movesOn(award, today)), seed);
    }

    for (let count = 0; ; count += 1) {
      const award = await stage.application(id);
      if (isFinal(award)) break;
      if (count === 30) life.fail('The award does not end');
      await life.goOn(forwardMoves(award, stage.day(0), goesSilent));
    }
    await life.assertTasksOpenForms('manager', taskForms);
  });
