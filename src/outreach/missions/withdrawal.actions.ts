// Withdraws or restores a mission, or merges two that are one trip.
import { sql } from 'kysely';
import type { CorrectedRecord, CorrectionRequest } from '#evidence/public.ts';
import { addCorrection, type CorrectionResult } from '#evidence/writes.ts';
import { runAction } from '#journal/action.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { moveIntroductions } from '#register/writes.ts';
import { missionPath, outreachPermissions } from '../core/access.rules.ts';
import { constraints, type Refused, type Written } from '../core/actions.ts';
import type { Mission } from '../core/model.rules.ts';
import { missionMeasures } from '../core/outcome.rules.ts';
import { lockMission } from './actions.ts';
import { type Teller, tellOfState, watchPlan } from './news.actions.ts';
import { mergeReason, stateNews } from './news.messages.ts';
import { findMission, readResults } from './queries.ts';
import { survivingSlug } from './withdrawn.queries.ts';
import { changeDelegation } from './writes.ts';

const allowed = those(outreachPermissions, 'mission.write');

export function recordOf(mission: Mission): CorrectedRecord {
  return { kind: 'outreach/mission', id: mission.slug, title: mission.name, listedOn: missionPath(mission) };
}

/** A mission that is restored takes back the results that the merge copied, which would otherwise count twice. */
async function withdrawCopiedResults(tx: Tx, ctx: Ctx, restored: Mission, reason: string): Promise<void> {
  const reader = { ...ctx, db: readOnly(tx) };
  const slug = await survivingSlug(reader, restored.slug);
  if (slug === restored.slug) return;
  const copies = (await readResults(reader, slug)).filter((copy) =>
    restored.results.some(
      ({ id, measure, value, asOf, source }) =>
        Number(id) < Number(copy.id) &&
        measure === copy.measure &&
        value === copy.value &&
        asOf === copy.asOf &&
        source.name === copy.source.name,
    ),
  );
  const listedOn = missionPath({ slug });
  for (const { id, measure } of copies)
    await addCorrection(tx, {
      record: { kind: 'outreach/mission_result', id, title: missionMeasures[measure].name, listedOn },
      action: 'withdrawn',
      content: null,
      reason,
      formPath: `${listedOn}/resultats/${id}`,
      at: ctx.now(),
    });
}

/** `isMerged`: it is being restored after a merge, which it then forgets. */
export function setMissionState(
  ctx: Ctx,
  { mission, isMerged }: { readonly mission: Mission; readonly isMerged: boolean },
  { record, action, reason, formPath, key }: CorrectionRequest<object>,
  teller: Teller,
): CorrectionResult {
  const meanwhile = { field: null, code: 'CORRECTED_MEANWHILE' } as const;
  return runAction<NonNullable<typeof action>, typeof meanwhile>(ctx, {
    allowed,
    once: key,
    work: async (tx) => {
      await lockMission(tx, mission.slug);
      if (action === 'restored') await withdrawCopiedResults(tx, ctx, mission, reason);
      const content = isMerged ? { mergedInto: null } : null;
      if (!action || !(await addCorrection(tx, { record, action, content, reason, formPath, at: ctx.now() })))
        return refuse(meanwhile);
      await tellOfState(tx, teller, mission, stateNews(action === 'restored' ? action : 'cancelled', reason));
      return ok(action);
    },
    events: (done) => ({ event: `mission.${done}`, subject: `outreach/mission/${mission.slug}` }),
    constraints: { correction_number: meanwhile },
  });
}

/** What the kept plan lacks is taken from the other. */
async function mergePlans(tx: Tx, kept: Mission, other: Mission): Promise<void> {
  const [intro, picture, stands] = [
    kept.intro ?? other.intro,
    kept.picture ?? other.picture,
    { ...other.stands, ...kept.stands },
  ].map((one) => one && JSON.stringify(one));
  await sql`insert into outreach.mission_plan (mission, name, city, country, starts_on, ends_on, award_id, intro, picture, stands, requests_to)
    select mission, name, city, country, starts_on, ends_on, coalesce(award_id, ${other.award?.id ?? null}::uuid),
      ${intro}::jsonb, ${picture}::jsonb, ${stands}::jsonb, requests_to
    from outreach.mission_plan where mission = ${kept.slug} order by seq desc limit 1`.execute(tx);
}

/** Both count the same trip, so of two results the later stands, and of a company's two answers too. */
async function mergeResults(tx: Tx, kept: Mission, other: Mission): Promise<void> {
  const later = other.results.filter((one) =>
    kept.results.every(({ measure, asOf }) => measure !== one.measure || asOf < one.asOf),
  );
  for (const { measure, value, asOf, source, answered, delegates } of later)
    await sql`insert into outreach.mission_result (mission, measure, value, as_of, source, answered, delegates)
      values (${kept.slug}, ${measure}, ${value}, ${asOf}, ${JSON.stringify(source)}::jsonb, ${answered}, ${delegates})`.execute(
      tx,
    );
  await sql`insert into outreach.mission_answer (id, mission, delegate, answer, revision, at, team_id)
    select gen_random_uuid(), ${kept.slug}::text, delegate, answer, row_number() over (order by revision) + (
        select coalesce(max(revision), 0) from outreach.mission_answer where mission = ${kept.slug}), at, team_id
    from outreach.mission_answer as given
    where mission = ${other.slug} and answer is not null and not exists (
      select from outreach.mission_answer as own
      where own.mission = ${kept.slug} and own.delegate = given.delegate and own.answer is not null and own.at >= given.at)`.execute(
    tx,
  );
}

async function mergeMembers(tx: Tx, kept: Mission, { slug, turns, companies }: Mission): Promise<void> {
  const joining = [
    ...turns.flatMap(({ actor, turn }) => (turn % 2 === 1 ? { slug: actor, siren: null, name: actor } : [])),
    ...companies.flatMap(({ siren, name, turn, teamId }) =>
      turn % 2 === 1 ? { slug: null, siren, name, teamId } : [],
    ),
  ];
  await changeDelegation(tx, kept.slug, { joining, leaving: [] });
  await sql`update outreach.call set mission = ${kept.slug} where mission = ${slug}`.execute(tx);
}

/** `other` is withdrawn, with all that it holds, and its address leads to `kept`. The caller checks that both are theirs. */
export function mergeMissions(
  ctx: Ctx,
  slugs: { readonly kept: string; readonly other: string },
  key: string,
  teller: Teller,
): Written {
  const meanwhile = { field: null, code: 'CHANGED_MEANWHILE' } as const;
  return runAction<{ slug: string }, Refused>(ctx, {
    allowed,
    once: key,
    work: async (tx) => {
      for (const slug of [slugs.kept, slugs.other].sort()) await lockMission(tx, slug);
      const reader = { ...ctx, db: readOnly(tx) };
      const [kept, other] = [await findMission(reader, slugs.kept), await findMission(reader, slugs.other)];
      if (!kept || !other) return refuse(meanwhile);
      if (kept.award && other.award && kept.award.id !== other.award.id)
        return refuse({ field: 'other', code: 'OTHER_AWARD' });
      const tell = await watchPlan(tx, teller, other, kept.slug);
      await mergePlans(tx, kept, other);
      await mergeMembers(tx, kept, other);
      await mergeResults(tx, kept, other);
      await addCorrection(tx, {
        record: recordOf(other),
        action: 'withdrawn',
        content: { mergedInto: kept.slug },
        reason: mergeReason(kept),
        formPath: `${missionPath(other)}/annulation`,
        at: ctx.now(),
      });
      await moveIntroductions(tx, other.slug, kept.slug);
      await tell();
      return ok({ slug: kept.slug });
    },
    events: [slugs.kept, slugs.other].map((slug) => ({
      event: 'mission.merged',
      subject: `outreach/mission/${slug}`,
    })),
    constraints: { ...constraints, correction_number: meanwhile },
  });
}
