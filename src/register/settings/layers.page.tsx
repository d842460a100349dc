// /territoire/taxonomie/familles: the layers that companies' tags give, to check, correct, apply and remove.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { codesOf, type Layer, layers } from '../core/vocabulary.rules.ts';
import { picturePaths } from '../model/pictures.rules.ts';
import { applyLayers, withdrawLayers } from './layers.actions.ts';
import { mayFillLayers } from './layers.component.tsx';
import { layerRefusals, layerWords } from './layers.messages.ts';
import { companiesWithoutLayer, inferredValues, readTagChoices } from './layers.queries.ts';
import { layersPath, proposedLayers, type TaggedCompany, type TagUse, tagUses } from './layers.rules.ts';
import { taxonomyWords } from './taxonomy.messages.ts';
import { taxonomyPath } from './terms.page.tsx';

interface Proposal {
  readonly companies: readonly TaggedCompany[];
  readonly uses: readonly TagUse[];
  readonly inferred: number;
}

async function load(visit: Visit): Promise<Proposal> {
  const { ctx } = found(mayFillLayers(visit) ? visit : null);
  const choices = await readTagChoices(ctx);
  const companies = await companiesWithoutLayer(ctx, choices);
  const inferred = (await inferredValues(ctx)).filter((one) => one.isListed).length;
  return { companies, uses: tagUses(companies, choices), inferred };
}

function fieldName({ key }: TagUse): string {
  return `tag-${key.replaceAll(' ', '-')}`;
}

/** Undefined where the post does not have the tag. */
type Answer = Layer | 'none' | undefined;

function tagFields(uses: readonly TagUse[], lang: Lang): Record<string, FormField<Answer>> {
  const w = inLang(layerWords, lang);
  const names = { ...layers, none: layerWords.none };
  const fields = uses.map((use) => {
    const hint =
      w.use(use.companies, use.examples.join(', ')) + (use.meaning?.isHint ? ` ${w.onlyHint}` : '');
    return [fieldName(use), ask.choice(use.label, names, { hint, prompt: false }).ifBlank(undefined)];
  });
  return Object.fromEntries(fields);
}

function Outcome({ lang, proposal }: { lang: Lang; proposal: Proposal }): VNode {
  const w = inLang(layerWords, lang);
  const proposed = proposedLayers(proposal.companies, proposal.uses);
  const byLayer = Map.groupBy(proposal.companies, ({ id }) => proposed.get(id) ?? null);
  const companiesOf = (layer: Layer | null): readonly TaggedCompany[] => byLayer.get(layer) ?? [];
  const examples = (layer: Layer | null): string[] =>
    companiesOf(layer)
      .slice(0, 5)
      .map(({ name }) => name);
  return (
    <DataTable
      caption={w.proposal}
      rows={[...codesOf(layers), null].filter((layer) => byLayer.has(layer))}
      columns={[
        { head: w.group, cell: (layer) => (layer ? layers[layer][lang] : w.none) },
        { head: w.companies, num: true, cell: (layer) => formatNumber(companiesOf(layer).length, lang) },
        { head: w.examples, text: true, cell: (layer) => examples(layer).join(', ') },
      ]}
    />
  );
}

export const layerWithdrawal: DeclaredForm<string> = fieldForm({
  load: (visit: Visit) => found(mayFillLayers(visit) ? visit.ctx.territory : null).id,
  fields: {},
  form: ({ lang }) => ({
    path: `${layersPath}/retrait`,
    button: { label: layerWords.withdraw[lang], kind: 'secondary' },
  }),
  act: ({ ctx, viewer }, _, { key }) => withdrawLayers({ ctx, viewer, key }),
  refusals: layerRefusals,
  back: () => layersPath,
});

export const layersForm: ActScreens = fieldScreens({
  load,
  fields: ({ lang }: Visit, { uses }: Proposal) => {
    const [read, others] = [uses.filter((one) => one.isRead), uses.filter((one) => !one.isRead)];
    return {
      ...ask.section(layerWords.read, tagFields(read, lang), { hint: layerWords.readHint }),
      ...ask.section(layerWords.others, tagFields(others, lang), { kind: 'group', folded: 'always' }),
    };
  },
  page: (visit, proposal) => {
    const { lang } = visit;
    const w = inLang(layerWords, lang);
    const { uses, inferred } = proposal;
    return {
      title: w.title,
      lead: w.lead,
      crumbs: [{ path: taxonomyPath, label: taxonomyWords.title[lang] }],
      before: (
        <>
          {inferred > 0 && (
            <Notice kind="info" text={w.inferred(formatNumber(inferred, lang))}>
              <layerWithdrawal.Form visit={visit} thing={found(visit.ctx.territory).id} />
            </Notice>
          )}
          {uses.length > 0 && <Outcome lang={lang} proposal={proposal} />}
        </>
      ),
      ...(uses.length === 0 && { instead: <p>{w.noTag}</p> }),
      saved: Object.fromEntries(uses.map((use) => [fieldName(use), use.meaning?.layer ?? ('none' as const)])),
      button: w.apply,
    };
  },
  act: ({ ctx, viewer }, { uses }, { values, key }) => {
    const given = uses.flatMap((use) => {
      const answer = values[fieldName(use)];
      return answer === undefined ? [] : [[use.key, answer === 'none' ? null : answer] as const];
    });
    return applyLayers({ ctx, viewer, key }, new Map(given));
  },
  refusals: layerRefusals,
  next: () => picturePaths.landscape,
});
