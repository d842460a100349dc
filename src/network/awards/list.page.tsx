// The office's list of awards with their territories, and the form that chooses one.

import { rehearsalNotice } from '#funding/parts.tsx';
import { applicationPath, booksShown, readEnvelopes, type Standing, sumAwards } from '#funding/public.ts';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { bulkFieldForm } from '#kit/lists/bulk-form.tsx';
import type { List, ListColumn } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { selectedRows } from '#kit/lists/rows.ts';
import { stateChoices } from '#kit/lists/states.ts';
import { page } from '#kit/ui/page.tsx';
import { labelStarts } from '#label/public.ts';
import { givenLabels } from '../members/queries.ts';
import { chooseTerritory, type TerritoryChoice } from './actions.ts';
import { type AttributedAward, readAttributedAwards } from './attribution.queries.ts';
import { awardsPath } from './attribution.rules.ts';
import { awardExportNames } from './export-names.rules.ts';
import { awardWords, basisNames } from './messages.ts';

// No label's slug has an underscore.
const elsewhere = '_ailleurs';
const automatic = '_automatique';

const meanings = {
  doubt: 'waiting',
  office: 'good',
  applicant: 'good',
  siren: 'good',
  commune: 'good',
  none: 'neutral',
} as const;

export function booksPath(standing: Standing): string {
  return `${awardsPath}?livres=${standing === 'real' ? 'reels' : 'repetition'}`;
}

async function columnsOf(visit: Visit): Promise<ListColumn<AttributedAward>[]> {
  const { ctx, lang } = visit;
  const w = inLang(awardWords, lang);
  const titles = new Map((await givenLabels(ctx)).map((one) => [one.slug, one.title[lang]]));
  const formPath = ({ award }: AttributedAward): string =>
    `${booksPath(award.call.envelope.standing)}&act=choose&selection=lignes&ligne=${award.id}`;
  return [
    {
      id: 'beneficiaire',
      head: w.beneficiary,
      type: 'text',
      value: ({ award }) => award.beneficiary,
      cell: ({ award }) => <a href={visit.href(applicationPath(award.id))}>{award.beneficiary}</a>,
    },
    {
      id: 'territoire',
      head: w.territory,
      type: 'choice',
      filter: true,
      choices: [
        ...[...titles].map(([value, label]) => ({ value, label, exportLabel: label, plain: true })),
        { value: elsewhere, label: w.elsewhere, plain: true },
      ],
      value: (row) => row.labelSlug ?? elsewhere,
      cell: (row) => (
        <a href={visit.href(formPath(row))} title={w.choose}>
          {row.labelTitle?.[lang] ?? w.elsewhere}
        </a>
      ),
    },
    {
      id: 'rattachement',
      head: w.basis,
      type: 'choice',
      filter: true,
      choices: stateChoices(inLang(basisNames, lang), meanings),
      value: (row) => (row.isDoubtful ? 'doubt' : row.basis),
    },
    {
      id: 'possibles',
      head: w.candidates,
      type: 'text',
      wraps: true,
      value: (row) => (row.isDoubtful ? row.candidates.map((slug) => titles.get(slug)).join(' ; ') : ''),
    },
    { id: 'lieu', head: w.typed, type: 'text', value: ({ award }) => award.territory },
    { id: 'date', head: w.day, type: 'date', value: ({ award }) => award.decision.day },
    { id: 'engage', head: w.committed, type: 'money', value: ({ award }) => sumAwards([award]).committed },
    { id: 'net', head: w.net, type: 'money', value: ({ award }) => sumAwards([award]).net },
    { id: 'siren', head: 'SIREN', type: 'text', exportOnly: true, value: (row) => row.siren },
    {
      id: 'enveloppe',
      head: w.envelope,
      type: 'text',
      exportOnly: true,
      value: ({ award }) => award.call.envelope.name[lang],
    },
  ];
}

export async function awardList(visit: Visit): Promise<List<AttributedAward>> {
  const { ctx, lang, url } = visit;
  const w = inLang(awardWords, lang);
  const standing = booksShown(url.searchParams.get('livres'), await readEnvelopes(ctx));
  const rows = await readAttributedAwards(ctx, { standing });
  return {
    path: awardsPath,
    title: w.title,
    fileName: standing === 'real' ? 'aides-par-territoire' : 'aides-fictives-par-territoire',
    exportNames: awardExportNames,
    count: w.count,
    rows: rows.reverse().sort((a, b) => Number(b.isDoubtful) - Number(a.isDoubtful)),
    key: ({ award }) => award.id,
    name: ({ award }) => `${award.beneficiary} (${award.title})`,
    columns: await columnsOf(visit),
    keptParameters: ['livres'],
    opensWhole: true,
    empty: { title: w.none, text: w.noneHint },
    actions: [{ path: awardsPath, label: w.choose, act: 'choose' }],
  };
}

/** A title that several labels have is followed by its year. */
async function datedLabels({ ctx }: Visit): Promise<{ slug: string; title: Said }[]> {
  const labels = await givenLabels(ctx);
  const years = new Map((await labelStarts(ctx)).map(({ slug, since }) => [slug, since?.slice(0, 4)]));
  const namesakes = Map.groupBy(labels, (one) => one.title.fr);
  return labels.map(({ slug, title }) => {
    const year = namesakes.get(title.fr)?.length !== 1 && years.get(slug);
    return { slug, title: year ? { fr: `${title.fr}, ${year}`, en: `${title.en}, ${year}` } : title };
  });
}

function isProposed({ isDoubtful, candidates }: AttributedAward): boolean {
  return isDoubtful && candidates.length === 1;
}

interface Option {
  readonly value: string;
  readonly title: Said;
  readonly choice: TerritoryChoice;
}

export const territoryForm: ActScreens = bulkFieldForm<AttributedAward, { territory: Option }>({
  load: async (visit) => {
    const w = inLang(awardWords, visit.lang);
    const list = await awardList(visit);
    const selected = await selectedRows(visit, list);
    const possible = new Set(selected.flatMap((one) => one.candidates));
    const labels = (await datedLabels(visit)).map(
      ({ slug, title }): Option => ({ value: slug, title, choice: { labelSlug: slug } }),
    );
    const hasProposal = selected.some(isProposed);
    const options: Option[] = [
      ...(hasProposal
        ? [{ value: '_propose', title: awardWords.proposed, choice: 'proposed' } as const]
        : []),
      ...labels.filter((one) => possible.has(one.value)),
      { value: elsewhere, title: awardWords.elsewhere, choice: { labelSlug: null } },
      ...labels.filter((one) => !possible.has(one.value)),
      { value: automatic, title: awardWords.automatic, choice: 'automatic' },
    ];
    return {
      list,
      applies: () => true,
      fields: ask.group({
        territory: ask.one(
          awardWords.territory,
          options,
          ({ value, title }, lang) => ({ value, label: title[lang] }),
          { kind: 'picker' },
        ),
      }),
      page: {
        title: w.choose,
        button: w.save,
        ...(hasProposal && selected.every((one) => one.isDoubtful) && { values: { territory: options[0] } }),
      },
      act: ({ ctx }, rows, { values }) => chooseTerritory(ctx, rows, values.territory.choice),
    };
  },
  refusals: {},
});

/** GET /reseau/aides */
export const showAwards: Screen = async (visit) => {
  const { ctx, lang, url } = visit;
  if (url.searchParams.get('act') === 'choose') return territoryForm.show(visit);
  const w = inLang(awardWords, lang);
  const envelopes = await readEnvelopes(ctx);
  const standing = booksShown(url.searchParams.get('livres'), envelopes);
  const other = envelopes.find((one) => one.standing !== standing)?.standing;
  const hasProposal = (await readAttributedAwards(ctx, { standing })).some(isProposed);
  const confirmPath = `${booksPath(standing)}&rattachement=doubt&act=choose&selection=tout`;
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    notice: rehearsalNotice(standing, lang),
    actions: [
      ...(hasProposal ? [{ path: confirmPath, label: w.confirmProposed, main: true }] : []),
      ...(other ? [{ path: booksPath(other), label: w[other] }] : []),
    ],
    body: await listView(visit, await awardList(visit)),
  });
};
