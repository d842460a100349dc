// LABEL_LIVES=100 plays more lives, and LABEL_LIVES_SEED others.
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { addDays } from '#kit/dates/calendar.ts';
import {
  findingOn,
  LabelLife,
  labelId,
  type Move,
  moves,
  type Person,
} from '../../../test/harness/label-life.ts';
import { stepOn } from '../../../test/harness/life-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { seedsToPlay } from '../../../test/harness/seeds.ts';
import { linksOn, waysOn } from '../../../test/harness/ways-forward.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { renewalsOf } from '../candidature/candidatures/renewal.queries.ts';
import { readAudit } from '../examination/decisions/audit.queries.ts';
import { presentText, readDecisions } from '../examination/decisions/queries.ts';
import { firstRenewalDay } from '../held/audits/label-act.rules.ts';
import { firstAuditDay } from '../model/label-deadlines.rules.ts';

const turn = fc.oneof(
  { weight: 12, arbitrary: fc.constant('go on') },
  { weight: 2, arbitrary: fc.constantFrom(1, 16, 45, 190, 400, 8000) },
  { weight: 1, arbitrary: fc.constantFrom('last day', 'day after the end') },
  { weight: 2, arbitrary: fc.constantFrom('add a commitment', 'suspend') },
);
const samples = seedsToPlay(Number(process.env['LABEL_LIVES_SEED'] ?? 1)).map((seed) =>
  fc.sample(
    fc.record({
      startsConfirmed: fc.boolean(),
      permanent: fc.boolean(),
      confirms: fc.boolean(),
      turns: fc.array(turn, { minLength: 10, maxLength: 14 }),
    }),
    { numRuns: Number(process.env['LABEL_LIVES'] ?? 5), seed },
  ),
);
const lives = (await Promise.all(samples)).flat();

/** What takes the label towards its next decision: a form, or the day from which there is one. Null once it has ended. */
async function nextMove(life: LabelLife, confirms: boolean): Promise<Move | string | null> {
  const [label] = await sqlOn<{ state: string; due: string }>(
    life.world,
    `select state, (select due from label.deadline where ended_at is null and kind <> 'reply_end') from label.candidature where id = $1`,
    [labelId],
  );
  const { state, due = '' } = label ?? {};
  const from = (day: string, move: Move) => (life.today < day ? day : move);
  if (state === 'labelled_trial') return from(firstAuditDay(due), moves.openAudit);
  if (state === 'in_audit') return auditMove(life, confirms);
  if (state === 'confirmed') return from(firstRenewalDay(due), moves.openRenewal);
  if (state === 'suspended') return moves.lift;
  if (state === 'back_in_play') {
    const request = (await renewalsOf(life.world.ctx, labelId)).find((one) => !one.spent);
    return !request ? moves.askRenewal : request.filed === 'no' ? moves.submitRenewal : moves.renew;
  }
  assert.ok(state === 'expired' || state === 'not_confirmed', state);
  return null;
}

async function auditMove({ world, today }: LabelLife, confirms: boolean): Promise<Move> {
  const audit = await readAudit(world.ctx, labelId);
  assert.ok(audit);
  const [commitment] = audit.after.commitments;
  if (commitment && audit.findings.length === 0) return findingOn(commitment.id);
  const report = audit.reports.at(-1);
  if (!report) return moves.report;
  if (!report.reply && today <= report.replyBy) return moves.replyToReport;
  const draft = (await readDecisions(world.ctx, [labelId])).find((one) => one.act === null);
  if (!draft) return confirms ? moves.draftConfirmation : moves.draftWithdrawal;
  if (presentText(draft).outcome === 'confirmed') return moves.sign;
  const notice = draft.notices.at(-1);
  if (!notice) return moves.notify;
  return !notice.reply && today <= notice.lastDay ? moves.replyToNotice : moves.sign;
}

/** Each task on the label opens a page with a form, or with the link to one. */
async function checkTasks(life: LabelLife, who: Person): Promise<void> {
  const visitor = await life.as(who);
  const workspace = await visitor.get('/mon-espace');
  const tasks = workspace.root.querySelectorAll('main a').filter((one) => /:\sLabel essai/.test(one.text));
  for (const task of tasks.filter((one) => !one.text.startsWith('Ouvrir le dossier'))) {
    const page = await visitor.get(task.getAttribute('href') ?? '');
    assert.equal(page.status, 200, task.text);
    const leadsOn = linksOn(page).some((link) =>
      /\/(projet|depot|verification|suivi\/.+|appels\/brouillons)$/.test(link),
    );
    assert.ok(waysOn(page).length > 0 || leadsOn, `${task.text} opens ${page.path}, with nothing to do`);
  }
}

async function play(life: LabelLife, chosen: string | number, isHeld: boolean): Promise<void> {
  if (typeof chosen === 'number') return life.wait(chosen);
  const { labels } = JSON.parse(await (await life.world.visitor().raw('/labels.json')).text());
  const { state, until } = labels.find((one: { slug: string }) => one.slug === 'essai').standing;
  if (chosen === 'suspend') {
    if (state === 'labelled_trial' || state === 'confirmed') await stepOn(life.world, 'essai', 'suspended');
  } else if (chosen === 'add a commitment') {
    if (!isHeld) return;
    await life.take(moves.addCommitment);
    await life.take(moves.publishCommitments);
  } else if (until > life.today) await life.on(addDays(until, chosen === 'last day' ? 0 : 1));
}

for (const [rank, { startsConfirmed, permanent, confirms, turns }] of lives.entries())
  onPeople(`random life ${rank + 1}: somebody can go on, and every public view agrees`, async (world) => {
    const life = await LabelLife.start(world, { permanent });
    if (startsConfirmed)
      for (const step of ['audit_opened', 'confirmed'] as const) await stepOn(world, 'essai', step);
    for (const [index, chosen] of [...turns, null].entries())
      try {
        const state = await life.publicState();
        const next = await nextMove(life, confirms);
        if (next === null) return assert.equal(state, 'none');
        await checkTasks(life, (['lead', 'office', 'authority'] as const)[index % 3] ?? 'lead');
        const way = typeof next === 'string' ? undefined : await life.find(next);
        if (chosen === 'go on') await (typeof next === 'string' ? life.on(next) : life.take(next, way));
        else if (chosen !== null) await play(life, chosen, state === 'held');
      } catch (cause) {
        const played = { startsConfirmed, permanent, confirms, turns: turns.slice(0, index + 1) };
        throw new Error(`${cause}\nIn the last turn of ${JSON.stringify(played)}`, { cause });
      }
  });
