import { readFile } from 'node:fs/promises';
import { readAwards } from '#funding/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { exampleId } from '#kit/base/ids.ts';
import { present, type Result } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { nobody } from '#kit/context/viewer.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { submitted } from '#kit/fields/submitted.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { formOf } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { countStage, openCompetition } from '../competitions/actions.ts';
import { findCompetition } from '../competitions/queries.ts';
import type { Source } from '../core/fields.rules.ts';
import type { Count, HubAct } from '../core/model.rules.ts';
import { isAbroad } from '../core/outcome.rules.ts';
import { recordHubCount, recordHubStatus } from '../hubs/actions.ts';
import { readHubCounts } from '../hubs/queries.ts';
import { planMission, recordResults } from '../missions/actions.ts';
import { findMission } from '../missions/queries.ts';

type Fields = Record<string, string>;

const once = 'outreach-example';

interface Facts {
  missions: { slug: string; award: string; plan: Fields; results: Fields }[];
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
  // Forms refuse facts dated in the future, but the example must also load on a clock set back to replay it.
  const hand: ActionContext = { ctx, viewer: nobody, today: '9999-12-31', publicUrl: null };
  for (const { city, country, since, until, source } of facts.hubs) {
    const label = { place: { city, country }, since, until, source: sourceOf(facts, source) };
    check(await recordHubStatus(ctx, submitted({ ...label, status: 'reported' }, once)));
  }
  await loadCompetitions(hand, facts);
  const missions = await loadMissions(hand, facts);
  for (const { what, value, as_of, source } of facts.hubCounts)
    check(
      await recordHubCount(ctx, submitted({ what, value, as_of, source: sourceOf(facts, source) }, once)),
    );
  return facts.hubs.length + facts.competitions.length + missions;
}

async function loadCompetitions(hand: ActionContext, facts: Facts): Promise<void> {
  for (const { name, counts } of facts.competitions) {
    check(
      await openCompetition(
        hand,
        [{ id: null, title: null, standing: 'real' }],
        sent({ nameFr: name.fr, nameEn: name.en, tie: 'real' }),
      ),
    );
    const competition = present(await findCompetition(hand, slugOf(name.fr)), 'it was just opened');
    for (const [rank, { stage, unit, value, as_of: asOf, source }] of counts.entries()) {
      const count = sent({ stage, unit, value: `${value}`, asOf, ...cite(facts, source) });
      check(await countStage(hand, competition, count, exampleId(`count/${competition.slug}/${rank}`)));
    }
  }
}

/** Delegations stay empty: the register's actors are real, and none of them went. */
async function loadMissions(hand: ActionContext, { missions }: Facts): Promise<number> {
  const awards = await readAwards(hand.ctx, isAbroad);
  let loaded = 0;
  for (const { slug, award: key, plan, results } of missions) {
    const award = awards.find((one) => one.id === exampleId(key));
    if (!award) continue;
    const [startsOn, endsOn] = [addDays(award.filedOn, 14), addDays(award.filedOn, 17)];
    const ties = [{ id: award.id, title: null, standing: award.call.envelope.standing }];
    check(
      await planMission(
        hand,
        { mission: null, ties },
        sent({ ...plan, startsOn, endsOn, tie: award.id }),
        slug,
      ),
    );
    const mission = present(await findMission(hand.ctx, slug), 'it was just planned');
    check(await recordResults(hand, mission, sent({ ...results, asOf: endsOn })));
    loaded += 1;
  }
  return loaded;
}

function sourceOf({ sources }: Facts, key: string): Source {
  const { name, url } = present(sources[key], `the source ${key} is listed`);
  return { name, url: url ?? null };
}

function cite({ sources }: Facts, key: string): Fields {
  const { name, url } = present(sources[key], `the source ${key} is listed`);
  return { source: name, url: url ?? '' };
}

/** Actions add a hash of the fields to this idempotency key. */
function sent(fields: Fields): Sent {
  return { form: formOf(new URLSearchParams(fields)), files: [], once: 'outreach-example' };
}

function check(done: Result<unknown, Objection>): void {
  if (!done.ok && done.refusals[0]?.code !== 'ALREADY_DONE')
    throw new Error(`example/outreach.json was refused: ${JSON.stringify(done.refusals)}`);
}
