import type { UntypedCorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, untypedCorrectRecord } from '#evidence/writes.ts';
import { newId } from '#kit/base/ids.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import { those } from '#kit/http/route-line.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { constraints, writeAct } from '../core/actions.ts';
import { readPartialDate, readSource, readTie, type Tie } from '../core/fields.rules.ts';
import type { Refusal } from '../core/messages.ts';
import { type Competition, correctable, stages, units } from '../core/model.rules.ts';

export function openCompetition(hand: ActionContext, ties: readonly Tie[], sent: Sent) {
  const read = new FormReader<Refusal>(sent.form);
  const [name, { id, standing }] = [read.said('name'), readTie(read, ties)];
  const data = { slug: slugOf(name.fr), name: JSON.stringify(name), standing, call_id: id };
  return writeAct(hand, sent, read, { event: 'competition.opened', slug: data.slug, data }, (tx) =>
    tx.insertInto('outreach.competition').values(data).execute(),
  );
}

/** A first count, a rival or a correction. The database keeps the counts narrowing; the ledger's laureates are compared here. */
export function countStage(
  hand: ActionContext,
  competition: Competition,
  sent: Sent,
  id = newId(hand.ctx.now()),
) {
  const read = new FormReader<Refusal>(sent.form);
  const [stage, value, unit] = [
    read.choice('stage', stages),
    read.count('value'),
    read.choice('unit', units),
  ];
  const ledger = competition.counts.find((one) => one.source === 'ledger' && one.unit === unit);
  if (ledger && stage === ledger.stage) read.object('stage', 'LEDGER_COUNTS');
  if (ledger && read.sound('stage') && (stage === 'mid_term' ? value > ledger.value : value < ledger.value))
    read.object('value', 'FUNNEL_WIDENS');
  const asOf = readPartialDate(read, 'asOf', hand.today);
  const source = JSON.stringify(readSource(read));
  const ids = correctable(competition).map((one) => one.id);
  const replaces = read.has('replaces') ? read.choice('replaces', ids) : null;

  const { slug } = competition;
  const data = { id, stage, unit, value, as_of: asOf, source, replaces };
  return writeAct(hand, sent, read, { event: 'competition.counted', slug, data }, (tx) =>
    tx
      .insertInto('outreach.stage_count')
      .values({ ...data, competition: slug })
      .execute(),
  );
}

/** Corrects the name or the funding of a competition, or withdraws it. Its address stays. */
export function correctCompetition(
  { ctx }: ActionContext,
  { competition, ties }: { competition: Competition; ties: readonly Tie[] },
  request: UntypedCorrectionRequest,
): CorrectionResult<Refusal | FieldRefusal> {
  return untypedCorrectRecord(ctx, request, {
    allowed: those(outreachPermissions, 'outreach.write'),
    subject: `outreach/competition/${competition.slug}`,
    read: (read) => {
      const [name, { id, standing }] = [read.said('name'), readTie(read, ties)];
      return { name, standing, call_id: id };
    },
    constraints,
  });
}

export function withdrawCount(
  { ctx }: ActionContext,
  { slug }: Competition,
  request: UntypedCorrectionRequest,
): CorrectionResult<Refusal | FieldRefusal> {
  return untypedCorrectRecord(ctx, request, {
    allowed: those(outreachPermissions, 'outreach.write'),
    subject: `outreach/competition/${slug}`,
    constraints,
  });
}
