// The story's plan: its texts in the visitor's language, and the news of its first year.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { changePlan } from '#label/candidature/plan/actions.ts';
import type { PlanChange, PlanDraft } from '#label/candidature/plan/draft.rules.ts';
import { readPlan } from '#label/candidature/plan/queries.ts';
import { savePost } from '#label/candidature/plan/team/actions.ts';
import { readLocalTeam } from '#label/candidature/plan/team/queries.ts';
import {
  centsInThousand,
  type ExamplePlan,
  examplePlanId,
  monthOf,
  readExamplePlan,
} from '#label/example/plan.example.ts';
import { saveNews } from '#label/held/project/actions.ts';
import { type News, noNews } from '#label/model/progress.rules.ts';
import { linkLabel } from '#network/members/actions.ts';
import { activeMembers } from '#network/members/queries.ts';
import { exampleTerritoryId } from '#network/reading/example-territory.queries.ts';
import { accepted, actingAs, freshKey, required } from './players.example.ts';
import { applicationId, applicationSlug } from './rules.ts';

type Translate = (text: string) => string;

function textsIn(value: unknown): Said[] {
  if (typeof value !== 'object' || value === null) return [];
  return 'fr' in value ? [value as Said] : Object.values(value).flatMap(textsIn);
}

function translated({ head, actions, funding, targets }: PlanDraft, say: Translate): PlanChange[] {
  return [
    { kind: 'head', head: { ...head, ambition: say(head.ambition), priorities: head.priorities.map(say) } },
    ...actions.map(
      (one): PlanChange => ({
        kind: 'action',
        action: {
          ...one,
          title: say(one.title),
          description: say(one.description),
          priority: one.priority && say(one.priority),
          lead: one.lead && say(one.lead),
        },
      }),
    ),
    ...funding.map(
      (one): PlanChange => ({
        kind: 'funding',
        line: { ...one, funder: say(one.funder), wording: say(one.wording) },
      }),
    ),
    ...targets.map((one): PlanChange => ({ kind: 'target', target: { ...one, wording: say(one.wording) } })),
  ];
}

/** Writes in the visitor's language each text that is still the example's. */
export async function translatePlan(visit: Visit): Promise<void> {
  const { ctx, viewer } = await actingAs(visit, 'territory-lead');
  const texts = textsIn(await readExamplePlan());
  const say: Translate = (text) =>
    texts.find((one) => Object.values(one).includes(text))?.[visit.lang] ?? text;
  const { ambition } = await readPlan(ctx, applicationId);
  if (say(ambition) === ambition) return;
  const edit = () => ({ candidatureId: applicationId, once: freshKey(visit) });
  for (const post of (await readLocalTeam(ctx, applicationId)).posts)
    await accepted(savePost(ctx, edit(), { ...post, title: say(post.title), line: say(post.line) }, false));
  await accepted(changePlan(ctx, viewer, { ...edit(), changes: (draft) => ok(translated(draft, say)) }));
}

function firstYearNews(plan: ExamplePlan, year: number, lang: Lang): Partial<News>[] {
  const resultsOf = (targets: ExamplePlan['targets']): News['results'] =>
    Object.fromEntries(targets.map(({ wording, result = null }) => [examplePlanId(wording.fr), result]));
  const actions = plan.actions.flatMap(({ key, news, target }): Partial<News>[] => {
    if (!news) return [];
    const spent = { year, cents: news.spent * centsInThousand, text: news.text[lang] };
    const expectedEnd = news.expectedEnd ? monthOf(news.expectedEnd, year) : null;
    const results = resultsOf(target ? [target] : []);
    return [
      { ...spent, kind: 'action', subjectId: examplePlanId(key), state: 'underWay', expectedEnd, results },
    ];
  });
  const funding = plan.funding.map(
    ({ key, received }): Partial<News> => ({
      kind: 'funding',
      subjectId: examplePlanId(key),
      year,
      cents: received * centsInThousand,
    }),
  );
  return [...actions, ...funding, { results: resultsOf(plan.targets) }];
}

/** Puts the label on the fictitious Grenoble's row of the programme's results. */
async function linkToNetwork(visit: Visit): Promise<void> {
  const { ctx } = await actingAs(visit, 'programme-office');
  const member = (await activeMembers(ctx)).find(({ id }) => id === exampleTerritoryId);
  if (member?.labelSlug === null) await accepted(linkLabel(ctx, member, applicationSlug));
}

/** The news is dated today, and leaves out the records that the visitor removed. */
export async function followFirstYear(visit: Visit): Promise<null> {
  const { ctx } = await actingAs(visit, 'territory-lead');
  const { years, actions, funding } = await readPlan(ctx, applicationId);
  const ids = new Set([...actions, ...funding].map(({ id }) => id));
  const blank = { ...noNews, kind: 'targets', subjectId: null, status: 'accepted' } as const;
  const news = firstYearNews(await readExamplePlan(), required(years[0], 'NOT_FOUND'), visit.lang)
    .map((one): News => ({ ...blank, id: newId(ctx.now()), day: civilDay(ctx.now()), ...one }))
    .filter(({ subjectId }) => subjectId === null || ids.has(subjectId));
  await linkToNetwork(visit);
  await accepted(saveNews(ctx, applicationId, news, freshKey(visit)));
  return null;
}
