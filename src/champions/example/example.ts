import { readFile } from 'node:fs/promises';
import { exampleId } from '#kit/base/ids.ts';
import { assert, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { movedYear, withMovedYear } from '#kit/dates/example-dates.ts';
import { submitted } from '#kit/fields/submitted.ts';
import { findOrganisation } from '#people/public.ts';
import { actorNames } from '#register/public.ts';
import { publishCohort } from '../cohorts/actions.ts';
import { cohortsOfOwner } from '../cohorts/queries.ts';
import type { Saved } from '../core/actions.ts';
import type { Owner } from '../core/cohort.rules.ts';
import { addGoal } from '../goals/actions.ts';
import type { GoalContent } from '../goals/goal.rules.ts';
import { createRuleSet, reviseRuleSet, saveTrack } from '../rule-sets/actions.ts';
import { findRuleSet } from '../rule-sets/queries.ts';
import type { Criterion, Heading, RuleSet, TrackContent } from '../rule-sets/rule-set.rules.ts';
import { currentRun } from '../selection/queries.ts';

interface Example {
  readonly heading: Heading;
  readonly eligibility: readonly Criterion[];
  readonly tracks: readonly TrackContent[];
  readonly goal: GoalContent;
}

const once = 'example/champions';

/** Sends `example/champions.json` to the actions of the forms. Answers how many things were added; 0 when loaded before. */
export async function loadChampionsExample(ctx: Ctx): Promise<number> {
  const organisation = present(
    await findOrganisation(ctx, 'digital-grenoble'),
    'the example has its territory',
  );
  const owner: Owner = { ...organisation, kind: 'territory' };
  const id = exampleId('champions/rules');
  // The cohort is written last, so an interrupted load is taken up again.
  if ((await cohortsOfOwner(ctx, owner)).some((one) => one.ruleSetId === id)) return 0;
  // An example loaded by an earlier version may lack the fictitious companies.
  if ((await actorNames(ctx, ['lumivane-fictive'])).size === 0) return 0;
  const {
    heading: written,
    eligibility,
    tracks,
    goal,
  }: Example = JSON.parse(
    await readFile(new URL('../../../example/champions.json', import.meta.url), 'utf8'),
  );
  const heading = datedFrom(ctx.now(), written);
  const added = await addGoal(ctx, owner, submitted(goal, once), exampleId('champions/goal'));
  assert(added.ok || added.refusals[0]?.code === 'ALREADY_DONE', 'the goal of the example is valid');
  let ruleSet =
    (await findRuleSet(ctx, owner, id)) ??
    (await saved(createRuleSet(ctx, { owner, edition: null, id }, submitted(heading, once))));
  const steps = [
    (before: RuleSet) => reviseRuleSet(ctx, before, submitted({ eligibility }, once)),
    ...tracks.map(
      (track) => (before: RuleSet) =>
        saveTrack(ctx, before, null, submitted({ track, position: null }, once)),
    ),
  ];
  for (const step of steps.slice(ruleSet.version - 1)) ruleSet = await saved(step(ruleSet));
  const run = await currentRun(ctx, ruleSet);
  await saved(publishCohort(ctx, { ruleSet, run }, submitted({ title: heading.title }, once)));
  return 3;
}

function datedFrom(now: Date, heading: Heading): Heading {
  const { title, asOf, year } = heading;
  return {
    ...heading,
    title: { fr: withMovedYear(title.fr, now), en: withMovedYear(title.en, now) },
    asOf: withMovedYear(asOf, now),
    year: movedYear(year, now),
  };
}

async function saved<T>(action: Saved<T>): Promise<T> {
  const result = await action;
  assert(result.ok, `the example's form is valid: ${JSON.stringify(result.ok || result.refusals)}`);
  return result.value;
}
