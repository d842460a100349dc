import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { readFigureLines } from '#register/actors/company-facts/lines.queries.ts';
import { wholeText } from '#register/actors/company-facts/visibility.component.ts';
import { shippedFields } from '#register/actors/model/shipped-fields.rules.ts';
import { needText } from '#register/actors/needs/need.rules.ts';
import { readHeldNeeds } from '#register/actors/needs/visibility.queries.ts';
import { storedFigures } from '#register/actors/publishing/queries.ts';
import { canBePublished } from '#register/actors/publishing/rules.ts';
import { closeExposures, publishExposures } from './actions.ts';
import { exposureCauses, exposureRefusals, exposureWords } from './messages.ts';
import { readDossierFigures, readExposures } from './queries.ts';

export const exposuresPath = '/territoire/publications-a-verifier';

const shownMax = 500;

type Item = Readonly<Record<'value' | 'label' | 'hint', string>>;

interface Review {
  /** What the team may publish, and what only a company may. */
  readonly team: readonly Item[];
  readonly company: readonly Item[];
  readonly notShown: number;
}

async function load({ ctx, lang }: Visit): Promise<Review> {
  const all = await readExposures(ctx);
  const first = all.slice(0, shownMax);
  const actorIds = first.map((one) => one.actorId);
  const lines = await readFigureLines(
    ctx.db,
    first.map((one) => one.id),
    lang,
  );
  const needs = [...(await readHeldNeeds(ctx.db, actorIds)).values()];
  const texts = new Map(lines.map((line): [string, (string | null)[]] => [line.id, [wholeText(line, lang)]]));
  for (const { id, need } of needs) if (need) texts.set(id, [needText(need, lang), need.note]);
  const publishable = new Set(
    [
      ...(await storedFigures(ctx, actorIds)).filter((one) => canBePublished(one, 'team')),
      ...needs.filter((one) => one.hiddenBy === 'team'),
      ...first.filter((one) => one.text),
    ].map((one) => one.id),
  );
  const items = first.map(({ id, company, cause, text }): Item => {
    const parts = text ? [shippedFields[text.key].label[lang], text.value] : (texts.get(id) ?? []);
    return {
      value: id,
      label: [company, ...parts].filter(Boolean).join(' · '),
      hint: exposureCauses[cause][lang],
    };
  });
  const typed = (await readDossierFigures(ctx, found(ctx.territory).id)).map(
    ({ indicator, figure }): Item => ({
      value: figure.id,
      label: `${indicator.name[lang]} · ${figure.value === null ? figure.text?.[lang] : formatNumber(figure.value, lang)}`,
      hint: exposureCauses.dossier[lang],
    }),
  );
  return {
    team: [...items.filter((one) => publishable.has(one.value)), ...typed],
    company: items.filter((one) => !publishable.has(one.value)),
    notShown: all.length - first.length,
  };
}

export const exposuresForm: ActScreens = fieldScreens({
  load,
  fields: (_: Visit, { team }: Review) => ({
    items: ask
      .several(exposureWords.items, team, (one) => one)
      .ifBlank([])
      .askedIf(team.length > 0),
    act: ask.hidden(),
  }),
  page: ({ lang }, { team, company, notShown }) => {
    const w = inLang(exposureWords, lang);
    const isEmpty = team.length + company.length === 0;
    return {
      title: w.title,
      ...(!isEmpty && { lead: w.lead }),
      crumbs: [{ path: '/mon-espace', label: w.workspace }],
      notice: notShown > 0 && { kind: 'info', text: w.more(notShown) },
      closed: isEmpty ? w.none : null,
      before: (
        <DataTable
          caption={w.companyOnly}
          rows={company}
          columns={[
            { head: w.item, text: true, cell: (one) => one.label },
            { head: w.cause, text: true, cell: (one) => one.hint },
          ]}
        />
      ),
      button: [
        ...(team.length > 0 ? [{ label: w.publish }] : []),
        { label: w.close, kind: 'secondary', name: 'act', value: 'close' },
      ],
    };
  },
  act: async (visit, _, { values: { items, act }, key }) => {
    const ids = new Set(items?.map((one) => one.value));
    if (act === 'close') return ids.size > 0 ? refuse('SOME_TICKED' as const) : closeExposures(visit, key);
    return ids.size === 0 ? refuse('NONE_TICKED' as const) : publishExposures(visit, ids, key);
  },
  refusals: exposureRefusals,
  faultFields: { NONE_TICKED: 'items', SOME_TICKED: 'items' },
  next: () => exposuresPath,
});
