import type { CorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, correctRecord } from '#evidence/writes.ts';
import { keyWithContent, runAction } from '#journal/action.ts';
import type { Result } from '#kit/base/result.ts';
import { slugKey } from '#kit/base/slug-of.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { those } from '#kit/http/route-line.ts';
import { isSameCity } from '#label/public.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import type { Refused } from '../core/actions.ts';
import { readPartialDate, readPlace, readSource } from '../core/fields.rules.ts';
import type { Refusal } from '../core/messages.ts';
import { type HubAct, hubsOn } from '../core/model.rules.ts';
import type { OutreachTables } from '../core/tables.ts';
import { type HubCount, type RecordedHubAct, readHubActs } from './queries.ts';

type Saved = Promise<Result<null, Refused>>;

/** Records how many hubs a source counts. */
export function recordHubCount({ ctx, today }: ActionContext, sent: Sent): Saved {
  const read = new FormReader<Refusal>(sent.form);
  const count = readCount(read, today);
  const row = { ...count, what: JSON.stringify(count.what), source: JSON.stringify(count.source) };
  return runAction<null, Refused>(ctx, {
    allowed: those(outreachPermissions, 'outreach.steer'),
    once: keyWithContent(sent),
    work: async (tx) => {
      const result = read.result(null);
      if (result.ok)
        await tx.withTables<OutreachTables>().insertInto('outreach.hub_count').values(row).execute();
      return result;
    },
    events: { event: 'hub.counted', subject: 'outreach/hub/all', data: row },
    constraints: { hub_count_pkey: { field: 'whatFr', code: 'COUNT_KNOWN' } },
  });
}

function readCount(read: FormReader<Refusal>, today: string): Omit<HubCount, 'id'> {
  return {
    what: read.said('what'),
    value: read.count('value'),
    as_of: readPartialDate(read, 'asOf', today),
    source: readSource(read),
  };
}

export function correctHubCount(
  { ctx, today }: ActionContext,
  request: CorrectionRequest,
): CorrectionResult<Refusal> {
  return correctRecord<Refusal>(ctx, request, {
    allowed: those(outreachPermissions, 'outreach.steer'),
    subject: 'outreach/hub/all',
    read: (read) => readCount(read, today),
  });
}

/** Gives a city the provisional status « projet », or ends it. */
export async function recordHubStatus({ ctx, today }: ActionContext, sent: Sent): Saved {
  const read = new FormReader<Refusal>(sent.form);
  return saveStatus(ctx, sent, read, readStatus(read, today, await readHubActs(ctx)));
}

function readStatus(read: FormReader<Refusal>, today: string, others: readonly HubAct[]): HubAct {
  const place = readPlace(read);
  const status = read.choice('status', ['project', 'ended']);
  const since = read.day('since', today);
  const until = status === 'ended' ? null : read.optional('day', 'until');
  if (read.sound('since') && until !== null && until < since)
    read.object('until', 'TOO_EARLY', { day: since });
  if (status === 'ended' && read.sound('place', 'since')) {
    const hub = hubsOn([], others, since).find((one) => isSameCity(one, place));
    if (hub?.status !== 'project') read.object('status', 'NOT_A_PROJECT', { day: since });
  }
  return { ...place, status, since, until, source: readSource(read) };
}

/** Records a label that a source reports and the registry does not hold. Its end date is required, as no form ends it. */
export function recordReportedLabel({ ctx, today }: ActionContext, sent: Sent): Saved {
  const read = new FormReader<Refusal>(sent.form);
  return saveStatus(ctx, sent, read, readReportedLabel(read, today));
}

function readReportedLabel(read: FormReader<Refusal>, today: string): HubAct {
  const place = readPlace(read);
  const since = readPartialDate(read, 'since', today);
  const until = readPartialDate(read, 'until');
  if (read.sound('since') && until < since) read.object('until', 'TOO_EARLY', { day: since });
  return { ...place, status: 'reported', since, until, source: readSource(read) };
}

export async function correctHubStatus(
  { ctx, today }: ActionContext,
  act: RecordedHubAct,
  request: CorrectionRequest,
): CorrectionResult<Refusal> {
  const others = (await readHubActs(ctx)).filter((one) => one.id !== act.id);
  return correctRecord<Refusal>(ctx, request, {
    allowed: those(outreachPermissions, 'outreach.steer'),
    subject: `outreach/hub/${slugKey(`${act.country} ${act.city}`)}`,
    read: (read) =>
      act.status === 'reported' ? readReportedLabel(read, today) : readStatus(read, today, others),
  });
}

function saveStatus(ctx: Ctx, sent: Sent, read: FormReader<Refusal>, status: HubAct): Saved {
  const row = { ...status, source: JSON.stringify(status.source) };
  const slug = slugKey(`${status.country} ${status.city}`);
  return runAction<null, Refused>(ctx, {
    allowed: those(outreachPermissions, 'outreach.steer'),
    once: keyWithContent(sent),
    work: async (tx) => {
      const result = read.result(null);
      if (result.ok)
        await tx.withTables<OutreachTables>().insertInto('outreach.hub_act').values(row).execute();
      return result;
    },
    events: { event: 'hub.recorded', subject: `outreach/hub/${slug}`, data: row },
  });
}
