import { CorrectionLink, Corrections } from '#evidence/parts.tsx';
import { correctionsOn } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { deskFrame } from '../../candidature/candidatures/desk.component.tsx';
import { toTeam } from '../../candidature/candidatures/mailed.component.ts';
import { WaiverNote } from '../../candidature/candidatures/waiver.component.tsx';
import { listWaivers } from '../../candidature/candidatures/waivers.queries.ts';
import { instructionRefusals, instructionWords } from '../../core/office.messages.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import { actionInput, deskWithItems } from './access.page.ts';
import { itemField } from './item-field.component.ts';
import { requestRefusals } from './messages.ts';
import { grantWaiver } from './waivers.actions.ts';

export const newWaiver = fieldForm({
  load: deskWithItems,
  fields: (_, { items }) => {
    const w = instructionWords;
    return {
      item: itemField(w.item, items, w.chooseItem),
      reason: ask.long(w.why, { max: 2000 }).codes({ REQUIRED: 'WHY_REQUIRED' }),
      reason_en: ask.long(w.whyEnglish, { max: 2000 }).or(''),
      basis: ask.text(w.basis, { hint: w.basisHint, max: 500 }).codes({ REQUIRED: 'BASIS_REQUIRED' }),
    };
  },
  form: ({ lang }, { file }) => ({
    path: `/instruction/${file.slug}/dispenses`,
    button: instructionWords.waive[lang],
  }),
  mails: toTeam,
  act: (visit, _, { once, values }) =>
    grantWaiver(visit.ctx, visit.viewer, { ...actionInput(visit, once), waiver: values }),
  refusals: requestRefusals,
  faultFields: { ITEM_UNKNOWN: 'item', ALREADY_WAIVED: 'item' },
  back: (_, { file }) => `/instruction/${file.slug}/dispenses`,
});

/** GET /instruction/:slug/dispenses: the items waived, each with its reason and act, and the form of another. */
export async function showWaivers(visit: Visit): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(instructionWords, lang);
  const { file, items } = await deskWithItems(visit);
  const waivers = await listWaivers(ctx, file.id);
  const left = items.filter((one) => !waivers.some((waiver) => waiver.item === one.key));
  const mayEdit = eventsFor(visit.viewer.acting?.role, file.state).includes('item_waived');
  const corrections = (await correctionsOn(ctx, `/candidatures/${file.slug}`)).filter(
    (one) => one.kind === 'label/waiver',
  );
  return page(visit, {
    ...(await deskFrame(visit, file, 'waivers')),
    body: (
      <>
        <Card title={w.waivers}>
          <p>{w.waiverLead}</p>
          {waivers.length === 0 && <p>{w.noWaiver}</p>}
        </Card>
        {waivers.map((waiver) => (
          <section key={waiver.item}>
            <h2>{items.find((one) => one.key === waiver.item)?.name[lang] ?? waiver.item}</h2>
            <WaiverNote visit={visit} waiver={waiver} />
            {mayEdit && (
              <p>
                <CorrectionLink
                  visit={visit}
                  path={`/instruction/${file.slug}/dispenses/${waiver.item}`}
                  about={items.find((one) => one.key === waiver.item)?.name[lang] ?? waiver.item}
                />
              </p>
            )}
          </section>
        ))}
        <Corrections visit={visit} corrections={corrections} mayEdit={mayEdit} />
        {mayEdit ? (
          <section aria-labelledby="new-waiver">
            <h2 id="new-waiver">{w.toWaive}</h2>
            <newWaiver.Form visit={visit} thing={{ file, items: left }} />
          </section>
        ) : (
          <Notice kind="info" text={instructionRefusals.NOT_NOW[lang]} />
        )}
      </>
    ),
  });
}
