import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { type Saved, saveChange } from '../core/actions.ts';
import type { Owner } from '../core/cohort.rules.ts';
import {
  countsHereCriterion,
  type Edition,
  type NewRuleSet,
  type RuleContent,
  type RuleSet,
  type TrackContent,
} from './rule-set.rules.ts';

/** An empty rule set, or a copy of an edition. */
export function createRuleSet(
  ctx: Ctx,
  { owner, edition, id = newId(ctx.now()) }: { owner: Owner; edition: Edition | null; id?: string },
  { values: { isLocalOnly, ...heading }, key }: Submitted<NewRuleSet>,
): Saved<RuleSet> {
  const content: RuleContent = {
    ...heading,
    edition: edition?.id ?? null,
    eligibility: [...(edition?.eligibility ?? []), ...(isLocalOnly ? [countsHereCriterion] : [])],
    tracks: edition?.tracks ?? [],
  };
  return saveVersion(ctx, { id, owner, version: 1, content }, key);
}

/** Adds a version in which these parts are replaced. */
export function reviseRuleSet(
  ctx: Ctx,
  before: RuleSet,
  { values, key }: Submitted<Partial<RuleContent>>,
): Saved<RuleSet> {
  const content = { ...before.content, ...values };
  return saveVersion(ctx, { ...before, version: before.version + 1, content }, key);
}

interface PlacedTrack {
  /** Null removes it. */
  readonly track: TrackContent | null;
  /** From 1; null for the last place. */
  readonly position: number | null;
}

/** Edits, moves or removes a track; adds one when `id` is null. */
export function saveTrack(
  ctx: Ctx,
  ruleSet: RuleSet,
  id: string | null,
  sent: Submitted<PlacedTrack>,
): Saved<RuleSet> {
  const { track, position } = sent.values;
  const others = ruleSet.content.tracks.filter((one) => one.id !== id);
  // A version adds one track at most, so its number makes a fresh id.
  const saved = track ? [{ ...track, id: id ?? `track-${ruleSet.version + 1}` }] : [];
  const tracks = others.toSpliced(position === null ? others.length : position - 1, 0, ...saved);
  return reviseRuleSet(ctx, ruleSet, { ...sent, values: { tracks } });
}

/** `alsoWrite` runs in the same transaction. */
export function saveVersion(
  ctx: Ctx,
  ruleSet: RuleSet,
  key: string,
  alsoWrite?: (tx: Tx) => Promise<unknown>,
): Saved<RuleSet> {
  const { id, owner, version, content } = ruleSet;
  const event = {
    event: 'rule_set.saved',
    subject: `champions/rule-set/${id}`,
    data: { owner: owner.id, version },
  };
  return saveChange(ctx, 'champions.select', { key, event, value: ruleSet }, async (tx) => {
    if (version === 1)
      await sql`insert into champions.rule_set (id, owner_id) values (${id}, ${owner.id})`.execute(tx);
    await sql`insert into champions.rule_version (rule_set_id, version, content, saved_at)
      values (${id}, ${version}, ${JSON.stringify(content)}::jsonb, ${ctx.now()})`.execute(tx);
    await alsoWrite?.(tx);
  });
}
