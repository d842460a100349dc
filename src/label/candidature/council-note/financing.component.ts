// The plan in a council's papers, which are in French. Each function takes that council's `councilPlan`.
import type { Block } from '#kit/blocks/block.ts';
import { blockTable, labelled, profileFacts } from '#kit/blocks/text.ts';
import { exactValue, type Value, valueText } from '#kit/blocks/value.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import type { Plan } from '../../model/plan.rules.ts';
import { datedTargetText, planBlock } from '../plan/blocks.rules.ts';
import { planSums, ratioOf, yearTotalOf } from '../plan/sums.rules.ts';
import { councilAmounts } from './financing.rules.ts';

type Table = Extract<PdfBlock, { kind: 'table' }>;

/** Beyond this many actions, their descriptions would not fit in an agenda item's note. */
const describedMax = 30;

export const literal = (text: string): string => asMarkdown(text.replace(/\s*\n\s*/g, ' '), 'plain');

function tableOf(block: Block, caption: string): Table {
  const { head, rows } = blockTable(block, 'fr');
  const texts = rows.map(({ cells: [name = '', ...cells], isTotal }) => [
    isTotal ? name.toUpperCase() : name,
    // With a dash in it, a column would not be aligned as numbers.
    ...cells.map((text) => (text === '–' ? '' : text)),
  ]);
  return { kind: 'table', caption, head, rows: texts };
}

/** A clerk's texts have no tables, so each row becomes a line. */
export function tableLines({ head, rows }: Table): string[] {
  return rows.flatMap(([name = '', ...cells]) => {
    const texts = cells.flatMap((text, at) => {
      if (text === '') return [];
      return cells.length > 1 ? `${text} (${head[at + 1]?.toLowerCase()})` : text;
    });
    return texts.length > 0 ? labelled(name, texts.join('\u00a0; '), 'fr') : [];
  });
}

/** Its ambition, priorities, main targets, team and building. It names no person. */
export function planSummary(plan: Plan): PdfBlock[] {
  const { ambition, priorities, posts } = plan;
  const targets = plan.targets.filter(({ actionId, value }) => actionId === null && value !== null);
  const place = planBlock('place', plan, 'fr');
  const area = place?.kind === 'figures' || place?.kind === 'picture' ? place.items[0] : undefined;
  const facts = {
    Ambition: ambition,
    Priorités: priorities.join(', '),
    Cibles: targets.map((one) => datedTargetText(one, 'fr')).join('\u00a0; '),
    Équipe: posts.map(({ title, isFilled }) => title + (isFilled ? '' : ' (à recruter)')).join(', '),
    Lieu: place && `${place.title}${area ? `, ${valueText(area.value, 'fr')}` : ''}. ${place.caption}`.trim(),
  };
  const items = Object.entries(facts).flatMap(([name, text]) => (text ? labelled(name, text, 'fr') : []));
  return items.length > 0 ? [{ kind: 'list', items }] : [];
}

export function actionBlocks(plan: Plan): PdfBlock[] {
  const block = planBlock('actions', plan, 'fr');
  const actions = block?.kind === 'profiles' ? block.items : [];
  return actions.map((action) => {
    const facts = profileFacts(action, 'fr').map(({ label, text }) => `${labelled(label, text, 'fr')}.`);
    const description = plan.actions.length <= describedMax ? action.text : '';
    const text = literal([description, ...facts].filter(Boolean).join(' '));
    return { kind: 'markdown', text: `**${literal(action.name)}** – ${text}` };
  });
}

/** Commitments without an action are not yet a financing plan. */
function budgetOf(plan: Plan): Block | null {
  return plan.actions.length > 0 ? planBlock('budget', plan, 'fr') : null;
}

export function financingTable(plan: Plan): Table | null {
  const budget = budgetOf(plan);
  return budget && tableOf(budget, 'Dépenses et financements prévus, en numéraire');
}

/** A share is given only where every amount is known. */
function shareTables(plan: Plan, council: string): Table[] {
  const amounts = councilAmounts(plan, 'cash');
  const sums = planSums(plan);
  if (amounts.length === 0 || sums.council.amount === null) return [];
  const row = (name: string, amount: Value, costs: Value): string[] => {
    const share = sums.councilShare === null ? null : ratioOf(amount, costs);
    return [
      name,
      valueText(amount, 'fr', 'full'),
      share === null ? '' : valueText(exactValue(share, 'share'), 'fr'),
    ];
  };
  const years = sums.years.map(({ year, costs }) => row(String(year), yearTotalOf(amounts, year), costs));
  return [
    {
      kind: 'table',
      caption: labelled('Part de la collectivité', council, 'fr'),
      head: ['Année', 'En numéraire', 'Part des dépenses'],
      rows: [...years, row('Total', sums.council, sums.costs)],
    },
  ];
}

export function financingBlocks(plan: Plan, council: string): PdfBlock[] {
  const table = financingTable(plan);
  if (!table) return [];
  const caveat = budgetOf(plan)?.caveat;
  const caveats: PdfBlock[] = caveat ? [{ kind: 'paragraph', text: caveat }] : [];
  return [table, ...caveats, ...shareTables(plan, council)];
}
