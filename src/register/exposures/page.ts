import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { readFigureLines } from '../company-facts/lines.queries.ts';
import { wholeText } from '../company-facts/visibility.component.ts';
import { shippedFields } from '../model/shipped-fields.rules.ts';
import { needText } from '../need-data/need.rules.ts';
import { readHeldNeeds } from '../need-data/visibility.queries.ts';
import { closeExposures, hideExposures } from './actions.ts';
import { exposureCauses, exposureRefusals, exposureWords } from './messages.ts';
import { readExposures } from './queries.ts';

export const exposuresPath = '/territoire/publications-a-verifier';

const shownMax = 500;

interface Review {
  readonly ids: readonly string[];
  readonly shown: readonly Readonly<Record<'value' | 'label' | 'hint', string>>[];
}

async function load({ ctx, lang }: Visit): Promise<Review> {
  const all = await readExposures(ctx);
  const first = all.slice(0, shownMax);
  const lines = await readFigureLines(
    ctx.db,
    first.map((one) => one.id),
    lang,
  );
  const needs = await readHeldNeeds(
    ctx.db,
    first.map((one) => one.actorId),
  );
  const texts = new Map(lines.map((line): [string, (string | null)[]] => [line.id, [wholeText(line, lang)]]));
  for (const { id, need } of needs.values()) if (need) texts.set(id, [needText(need, lang), need.note]);
  const shown = first.map(({ id, company, cause, text }) => {
    const parts = text ? [shippedFields[text.key].label[lang], text.value] : (texts.get(id) ?? []);
    const effect = text?.before ? ` ${exposureWords.restores[lang](text.before)}` : '';
    return {
      value: id,
      label: [company, ...parts].filter(Boolean).join(' · '),
      hint: exposureCauses[cause][lang] + effect,
    };
  });
  return { ids: all.map((one) => one.id), shown };
}

export const exposuresForm: ActScreens = fieldScreens({
  load,
  fields: (_: Visit, { shown }: Review) => ({
    items: ask.several(exposureWords.items, shown, (one) => one, { hint: exposureWords.hint }).ifBlank([]),
    act: ask.hidden(),
  }),
  page: ({ lang }, { ids }) => {
    const w = inLang(exposureWords, lang);
    return {
      title: w.title,
      ...(ids.length > 0 && { lead: w.lead }),
      crumbs: [{ path: '/mon-espace', label: w.workspace }],
      notice: ids.length > shownMax && { kind: 'info', text: w.more(ids.length - shownMax) },
      closed: ids.length === 0 ? w.none : null,
      button: [
        { label: w.hide },
        { label: w.hideAll, kind: 'secondary', name: 'act', value: 'all' },
        { label: w.close, kind: 'secondary', name: 'act', value: 'close' },
      ],
    };
  },
  act: async (visit, { ids }, { values: { items, act }, key }) => {
    if (act === 'all') return hideExposures(visit, new Set(ids), key);
    if (act === 'close')
      return items.length > 0 ? refuse('SOME_TICKED' as const) : closeExposures(visit, key);
    if (items.length === 0) return refuse('NONE_TICKED' as const);
    return hideExposures(visit, new Set(items.map((one) => one.value)), key);
  },
  refusals: exposureRefusals,
  faultFields: { NONE_TICKED: 'items', SOME_TICKED: 'items' },
  next: () => exposuresPath,
});
