import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { type LabelStart, labelStarts } from '#label/public.ts';
import { declaredDirectory, siteDirectory } from '../members/directory.queries.ts';
import { activeMembers } from '../members/queries.ts';
import type { ReadDirectory } from '../model/directory.rules.ts';
import { office } from '../model/permissions.ts';
import type { OwnSite } from '../summary/queries.ts';
import type { Baseline } from './baseline.rules.ts';
import { baselineToFreeze } from './baseline.rules.ts';
import { frozenKeys, labelDirectory } from './queries.ts';

/** For how long a directory still shows what it held at a decision. */
const closeDays = 31;

async function insertBaseline(tx: Tx, slug: string, id: string, baseline: Baseline, at: Date): Promise<void> {
  await sql`insert into network.baseline (label_slug, directory_id, content, at)
    values (${slug}, ${id}, ${JSON.stringify(baseline)}::jsonb, ${at}) on conflict do nothing`.execute(tx);
}

/** The write that freezes an applicant's directory, for the transaction that gives its label. */
export async function baselineWriter(
  ctx: Ctx,
  site: OwnSite,
  label: Pick<LabelStart, 'slug' | 'organisationId'>,
): Promise<(tx: Tx) => Promise<void>> {
  const today = civilDay(ctx.now());
  const directory = await labelDirectory(ctx, label, site);
  const isRecent = directory && (directory.declared || directory.readOn >= addDays(today, -closeDays));
  const baseline = isRecent && baselineToFreeze(directory, directory.declared ? today : directory.readOn);
  return async (tx) => {
    if (directory && baseline) await insertBaseline(tx, label.slug, directory.id, baseline, ctx.now());
  };
}

/** Freezes a directory that was not at hand on the day of a recent decision, without what entered it since. */
export async function freezeAfterDecision(
  ctx: Ctx,
  { slug, since }: Pick<LabelStart, 'slug' | 'since'>,
  directoryId: string,
  read: () => Promise<ReadDirectory | null>,
): Promise<void> {
  if (since?.length !== 10 || since < addDays(civilDay(ctx.now()), -closeDays)) return;
  if ((await frozenKeys(ctx)).has(`${slug} ${directoryId}`)) return;
  const directory = await read();
  const baseline = directory && directory.readOn >= since && baselineToFreeze(directory, since);
  if (!baseline) return;
  await runAction<null>(ctx, {
    allowed: office,
    once: null,
    work: async (tx) => {
      await insertBaseline(tx, slug, directoryId, baseline, ctx.now());
      return ok(null);
    },
    events: { event: 'baseline.frozen', subject: `network/baseline/${directoryId}`, data: { label: slug } },
  });
}

export async function freezeMemberBaselines(ctx: Ctx): Promise<void> {
  const labels = new Map((await labelStarts(ctx)).map((one) => [one.slug, one]));
  for (const member of await activeMembers(ctx)) {
    const label = labels.get(member.labelSlug ?? '');
    if (label)
      await freezeAfterDecision(ctx, label, member.remoteId ?? member.id, () =>
        member.kind === 'spreadsheet'
          ? Promise.resolve(declaredDirectory(member))
          : siteDirectory(ctx, member),
      );
  }
}
