import { readFile } from 'node:fs/promises';
import { readAwards } from '#funding/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { exampleId } from '#kit/base/ids.ts';
import { present, type Result } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { addDays } from '#kit/dates/calendar.ts';
import type { Source } from '#kit/fields/source-field.ts';
import { submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import { countStage, openCompetition } from '../competitions/actions.ts';
import type { Count, HubAct } from '../core/model.rules.ts';
import { isAbroad } from '../core/outcome.rules.ts';
import { recordHubCount, recordHubStatus } from '../hubs/actions.ts';
import { readHubCounts } from '../hubs/queries.ts';
import { type NewPlan, planMission, recordResults } from '../missions/actions.ts';

const once = 'outreach-example';

interface Facts {
  missions: {
    slug: string;
    award: string;
    plan: Pick<NewPlan, 'name' | 'place'>;
    contacts: number;
    source: string;
  }[];
  sources: Record<string, Source>;
  hubs: (Omit<HubAct, 'source'> & { source: string })[];
  hubCounts: { what: Said; value: number; as_of: string; source: string }[];
  competitions: {
    name: Said;
    counts: (Pick<Count, 'stage' | 'unit' | 'value'> & { as_of: string; source: string })[];
  }[];
}

/** Sends `example/outreach.json` to the actions of the forms. Answers how many things were added; 0 when loaded before. */
export async function loadOutreachExample(ctx: Ctx): Promise<number> {
  // The counts of hubs are written last, so a load interrupted before them is taken up again.
  if ((await readHubCounts(ctx)).length > 0) return 0;
  const facts: Facts = JSON.parse(
    await readFile(new URL('../../../example/outreach.json', import.meta.url), 'utf8'),
  );
  for (const { city, country, since, until, source } of facts.hubs) {
    const label = { place: { city, country }, since, until, source: sourceOf(facts, source) };
    check(await recordHubStatus(ctx, submitted({ ...label, status: 'reported' }, once)));
  }
  await loadCompetitions(ctx, facts);
  const missions = await loadMissions(ctx, facts);
  for (const { what, value, as_of, source } of facts.hubCounts)
    check(
      await recordHubCount(ctx, submitted({ what, value, as_of, source: sourceOf(facts, source) }, once)),
    );
  return facts.hubs.length + facts.competitions.length + missions;
}

async function loadCompetitions(ctx: Ctx, facts: Facts): Promise<void> {
  for (const { name, counts } of facts.competitions) {
    check(
      await openCompetition(ctx, submitted({ name, tie: { id: null, title: null, standing: 'real' } }, once)),
    );
    const slug = slugOf(name.fr);
    for (const [rank, { stage, unit, value, as_of: asOf, source }] of counts.entries()) {
      const count = { stage, unit, value, asOf, source: sourceOf(facts, source), replaces: null };
      check(await countStage(ctx, { slug }, submitted(count, once), exampleId(`count/${slug}/${rank}`)));
    }
  }
}

/** Delegations stay empty: the register's actors are real, and none of them went. */
async function loadMissions(ctx: Ctx, { missions }: Facts): Promise<number> {
  const awards = await readAwards(ctx, isAbroad);
  let loaded = 0;
  for (const { slug, award: key, plan, contacts, source } of missions) {
    const award = awards.find((one) => one.id === exampleId(key));
    if (!award) continue;
    const [startsOn, endsOn] = [addDays(award.filedOn, 14), addDays(award.filedOn, 17)];
    const tie = { id: award.id, title: null, standing: award.call.envelope.standing };
    check(await planMission(ctx, null, submitted({ ...plan, startsOn, endsOn, tie }, once), { slug }));
    const figures = [{ measure: 'contacts', value: BigInt(contacts) }] as const;
    const results = { figures, asOf: endsOn, source: { name: source, url: null } };
    check(await recordResults(ctx, { slug }, submitted(results, once)));
    loaded += 1;
  }
  return loaded;
}

function sourceOf({ sources }: Facts, key: string): Source {
  const { name, url } = present(sources[key], `the source ${key} is listed`);
  return { name, url: url ?? null };
}

function check(done: Result<unknown, Objection>): void {
  if (!done.ok && done.refusals[0]?.code !== 'ALREADY_DONE')
    throw new Error(`example/outreach.json was refused: ${JSON.stringify(done.refusals)}`);
}
