import { exampleId } from '#kit/base/ids.ts';
import { assert, present } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Mandate, nobody } from '#kit/context/viewer.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { submitted } from '#kit/fields/submitted.ts';
import { withPasted } from '#kit/questionnaire/editor/paste.ts';
import { findOrganisation } from '#people/public.ts';
import { createCall, editQuestions, publishCall } from '../calls/actions.ts';
import { callById } from '../calls/queries.ts';

const once = 'place-call-example';
const details = {
  title: { fr: 'Prix de l’export (fictif)', en: 'Export prize (fictitious)' },
  text: {
    fr: 'Cet appel est fictif. Il distingue trois entreprises du territoire qui vendent à l’étranger.',
    en: 'This call is fictitious. It honours three of the territory’s companies that sell abroad.',
  },
  reward: { prize: 'list', mission: null },
  places: 3,
} as const;
const questions = 'Dans quels pays vendez-vous ?\tWhich countries do you sell in?';

/** One open call of the example's territory, without applications. Answers 0 when it was loaded before. */
export async function loadCallExample(ctx: Ctx): Promise<number> {
  const id = exampleId('place-call/export');
  const loaded = await callById(ctx, id);
  if (loaded && loaded.state !== 'draft') return 0;
  const territory = present(await findOrganisation(ctx, 'digital-grenoble'), 'the example has its territory');
  const acting: Mandate = {
    id: exampleId('mandate/territory-lead'),
    role: 'territory_lead',
    organisationId: territory.id,
    organisationSlug: territory.slug,
    organisationName: territory.name,
  };
  const today = civilDay(ctx.now());
  const hand: ActionContext = {
    ctx,
    viewer: { ...nobody, acting, mandates: [acting] },
    today,
    publicUrl: null,
  };
  const owner = { ...territory, kind: 'territory', main: true } as const;
  if (!loaded)
    await createCall(
      hand,
      { owner, id },
      submitted({ ...details, opensOn: today, closesOn: addDays(today, 365) }, once),
    );
  const call = present(await callById(ctx, id), 'the call of the example is valid');
  await editQuestions(hand, call, `${once}/questions`, (copy) => withPasted(copy, questions, 'long', true));
  assert(
    (await publishCall(hand, call, `${once}/publication`, 'fr')).ok,
    'the call of the example is published',
  );
  return 1;
}
