// A label with the sample plan, filed and then followed.
import { record } from '#journal/record.ts';
import { nameBasedId, newId } from '#kit/base/ids.ts';
import { ok, present } from '#kit/base/result.ts';
import { findCandidature } from '#label/candidature/candidatures/queries.ts';
import { readFiling } from '#label/candidature/filing/queries.ts';
import { writeNews } from '#label/held/project/news.actions.ts';
import { depositHash, depositOf } from '#label/model/deposit-content.rules.ts';
import { documentVersion } from '#label/model/document-version.rules.ts';
import type { Plan } from '#label/model/plan.rules.ts';
import { type News, noNews } from '#label/model/progress.rules.ts';
import { LabelLife, labelId } from './label-life.ts';
import { sqlOn } from './other-file.ts';
import { samplePlan } from './sample-plan.ts';
import { storePlan } from './store-plan.ts';
import type { World } from './world.ts';

/** The stored id of an action, a funder or a target (`<its action or null>/<its wording>`) of the sample plan. */
export function planId(name: string, candidatureId: string = labelId): string {
  return nameBasedId(`${candidatureId}/${name}`);
}

/** In an `onPeople` story: `essai`, labelled on 23 November 2026, whose first filed version holds the plan. */
export async function labelWithPlan(world: World, plan: Plan = samplePlan): Promise<LabelLife> {
  const life = await LabelLife.start(world, { parameters: { validityYears: 4 } });
  const { ctx } = world;
  await storePlan(ctx, 'essai', plan);
  const { toFreeze } = await readFiling(ctx, present(await findCandidature(ctx, 'essai'), 'it was added'));
  const content = depositOf(toFreeze, 1, ctx.now(), '');
  await sqlOn(
    world,
    `insert into label.deposit (id, candidature_id, number, at, person_id, mandate_id, content, sha256, pieces, document_version)
     values ($1, $2, 1, $3, $1, $1, $4::text::jsonb, $5, '[]', $6)`,
    [newId(ctx.now()), labelId, ctx.now(), JSON.stringify(content), depositHash(content), documentVersion],
  );
  return life;
}

/** Stores accepted news of an action, unless it says otherwise, and answers its id. */
export async function addNews(
  { ctx }: World,
  news: Partial<News> & Pick<News, 'day' | 'subjectId'>,
  candidatureId: string = labelId,
): Promise<string> {
  const whole: News = { ...noNews, id: newId(ctx.now()), kind: 'action', status: 'accepted', ...news };
  await record(ctx, { event: 'plan.followed', subject: `label/draft/${candidatureId}` }, async (tx) =>
    ok(await writeNews(tx, candidatureId, ctx.now(), whole)),
  );
  return whole.id;
}

/**
 * The news of 2027, all dated 15 December but that of « Premier client public », which is silent since August and gives no amount.
 * At least 690 k€ were spent and 730 k€ received, for 830 planned. The totem is late, and the State has paid nothing.
 */
export async function addFirstYear(world: World, candidatureId: string = labelId): Promise<void> {
  const id = (name: string): string => planId(name, candidatureId);
  const add = (name: string | null, news: Partial<News>): Promise<string> =>
    addNews(world, { day: '2027-12-15', subjectId: name && id(name), ...news }, candidatureId);
  const amount = (thousands: number): Partial<News> => ({ year: 2027, cents: thousands * 100_000 });
  const actions = [
    ['Du laboratoire à l’entreprise', 110, 'créations par an', 7, null, 'Deuxième promotion en mars.'],
    ['Ouvrir le totem', 140, 'start-up hébergées', 0, '2028-10', 'Travaux décalés : ouverture en octobre.'],
    ['Accélérateur industriel', 150, 'entreprises accélérées', 8, null, 'Première promotion complète.'],
  ] as const;
  for (const [name, spent, target, result, expectedEnd, text] of actions) {
    const results = { [id(`${name}/${target}`)]: result };
    await add(name, { ...amount(spent), state: 'underWay', results, expectedEnd, text });
  }
  await add('Premier client public', { day: '2027-08-10', state: 'underWay', text: 'Besoins publiés.' });
  await add('Équipe d’animation', amount(290));
  await add(null, { kind: 'targets', results: { [id('null/start-up')]: 94 } });
  const received = { 'La Métropole': 300, 'Entreprises partenaires': 170, 'La Région': 200, 'L’État': 0 };
  for (const [name, thousands] of Object.entries({ ...received, Cotisations: 60 }))
    await add(name, { kind: 'funding', ...amount(thousands) });
}
