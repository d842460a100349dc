import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { recordForm, type Saved } from '../core/actions.ts';
import type { Owner } from '../core/cohort.rules.ts';
import type { Refusal } from '../core/messages.ts';
import { readCriteria, readHeading, readTrack } from './form.rules.ts';
import { testableFields } from './queries.ts';
import { type Edition, type RuleContent, type RuleSet, tracksMax } from './rule-set.rules.ts';

/** An empty rule set, or a copy of an edition. */
export function createRuleSet(
  ctx: Ctx,
  { owner, edition, id = newId(ctx.now()) }: { owner: Owner; edition: Edition | null; id?: string },
  sent: Sent,
): Saved<RuleSet> {
  const read = new FormReader<Refusal>(sent.form);
  const content: RuleContent = {
    ...readHeading(read),
    edition: edition?.id ?? null,
    eligibility: edition?.eligibility ?? [],
    tracks: edition?.tracks ?? [],
  };
  return saveVersion(ctx, { id, owner, version: 1, content }, sent, read);
}

export function saveHeading(ctx: Ctx, ruleSet: RuleSet, sent: Sent): Saved<RuleSet> {
  return revise(ctx, ruleSet, sent, readHeading);
}

export async function saveEligibility(ctx: Ctx, ruleSet: RuleSet, sent: Sent, lang: Lang): Saved<RuleSet> {
  const fields = await testableFields(ctx, ruleSet.owner);
  return revise(ctx, ruleSet, sent, (read) => ({ eligibility: readCriteria(read, lang, fields) }));
}

/** Edits, moves or removes a track; adds one when `id` is null. */
export async function saveTrack(
  ctx: Ctx,
  ruleSet: RuleSet,
  id: string | null,
  sent: Sent,
  lang: Lang,
): Saved<RuleSet> {
  const fields = await testableFields(ctx, ruleSet.owner);
  const others = ruleSet.content.tracks.filter((one) => one.id !== id);
  return revise(ctx, ruleSet, sent, (read) => {
    if (id !== null && read.has('remove')) return { tracks: others };
    if (others.length >= tracksMax) read.object(null, 'TOO_MANY_TRACKS', { text: String(tracksMax) });
    // A version adds one track at most, so its number makes a fresh id.
    const track = readTrack(read, id ?? `track-${ruleSet.version + 1}`, lang, fields);
    const position = read.has('position') ? read.count('position', 1, others.length + 1) : others.length + 1;
    return { tracks: others.toSpliced(position - 1, 0, track) };
  });
}

function revise(
  ctx: Ctx,
  before: RuleSet,
  sent: Sent,
  change: (read: FormReader<Refusal>) => Partial<RuleContent>,
): Saved<RuleSet> {
  const read = new FormReader<Refusal>(sent.form);
  const content = { ...before.content, ...change(read) };
  if (sent.form.text('version') !== String(before.version)) read.object(null, 'CHANGED_MEANWHILE');
  return saveVersion(ctx, { ...before, version: before.version + 1, content }, sent, read);
}

function saveVersion(ctx: Ctx, ruleSet: RuleSet, sent: Sent, read: FormReader<Refusal>): Saved<RuleSet> {
  const { id, owner, version, content } = ruleSet;
  const event = {
    event: 'rule_set.saved',
    subject: `champions/rule-set/${id}`,
    data: { owner: owner.id, version },
  };
  return recordForm(ctx, 'champions.select', { sent, read, value: ruleSet }, event, async (tx) => {
    if (version === 1)
      await sql`insert into champions.rule_set (id, owner_id) values (${id}, ${owner.id})`.execute(tx);
    await sql`insert into champions.rule_version (rule_set_id, version, content, saved_at)
      values (${id}, ${version}, ${JSON.stringify(content)}::jsonb, ${ctx.now()})`.execute(tx);
  });
}
