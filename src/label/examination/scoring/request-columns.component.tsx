// The columns that the office's list and the ranking share: the label, the rules' results and the committee's opinion.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import { type DataColumn, valueSeparator } from '#kit/lists/list.ts';
import { stateChoices } from '#kit/lists/states.ts';
import { FoldedRules } from '../../candidature/dossier/governance/label-request.component.tsx';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { type AdviceOutcome, adviceOutcomes } from '../../model/advice.rules.ts';
import type { RuleAnswer } from '../../model/call-content.rules.ts';
import {
  type LabelRequest,
  type NamedLabel,
  verdicts,
  worstVerdict,
} from '../../model/label-request.rules.ts';
import { requestExportNames } from './export-names.rules.ts';

interface Identified {
  readonly id: string;
}

/** `labels` is by candidature id. A choice is a label's name, since two calls may use one key for different labels. */
export function labelColumn<Row extends Identified>(
  heading: { readonly id: string; readonly head: string },
  labels: ReadonlyMap<string, NamedLabel | null>,
  lang: Lang,
): DataColumn<Row> {
  const names = new Map([...labels.values()].flatMap((one) => (one ? [[one.name.fr, one.name[lang]]] : [])));
  return {
    ...heading,
    type: 'choice',
    value: (row) => {
      const label = labels.get(row.id);
      return label ? slugOf(label.name.fr) : null;
    },
    choices: [...names]
      .map(([name, label]) => ({ value: slugOf(name), label }))
      .sort((a, b) => a.label.localeCompare(b.label, lang)),
    choicesFromRows: true,
    filter: names.size > 0,
    exportOnly: names.size === 0,
  };
}

/** Both by candidature id. */
interface Known {
  readonly requests: ReadonlyMap<string, LabelRequest>;
  readonly opinions: ReadonlyMap<string, AdviceOutcome>;
}

const ruleColumnIds = {
  broken: 'regles-non-respectees',
  unknown: 'regles-non-verifiables',
  kept: 'regles-respectees',
} as const;
const verdictMeanings = { broken: 'failed', unknown: 'waiting', kept: 'good' } as const;
const opinionMeanings = {
  favourable: 'good',
  favourable_with_reservations: 'waiting',
  back_to_co_construction: 'neutral',
  unfavourable: 'failed',
} as const;

/** A column that is empty for every row is only exported. The label is public; the rest needs `mayRead`. */
export function requestColumns<Row extends Identified>(
  lang: Lang,
  { requests, opinions }: Known,
  mayRead: (row: Row) => boolean = () => true,
): DataColumn<Row>[] {
  const w = inLang(labelRequestWords, lang);
  const rulesOf = (row: Row): readonly RuleAnswer[] => (mayRead(row) && requests.get(row.id)?.rules) || [];
  const hasRules = [...requests.values()].some((one) => one.rules.length > 0);
  const asked = new Map([...requests].map(([id, one]) => [id, one.chosen]));
  return [
    labelColumn({ id: 'label', head: w.asked }, asked, lang),
    {
      type: 'choice',
      id: 'regles',
      head: w.rules,
      value: (row) => worstVerdict(rulesOf(row)),
      choices: stateChoices(
        { broken: w.broken, unknown: w.unknown, kept: w.kept },
        verdictMeanings,
        verdicts,
      ),
      cell: (row) => <FoldedRules lang={lang} rules={rulesOf(row)} />,
      wraps: true,
      searchable: false,
      filter: hasRules,
      exportOnly: !hasRules,
    },
    ...verdicts.map(
      (verdict): DataColumn<Row> => ({
        type: 'text',
        id: ruleColumnIds[verdict],
        head: w[verdict],
        value: (row) =>
          rulesOf(row)
            .filter((one) => one.verdict === verdict)
            .map((one) => one.rule.says[lang])
            .join(valueSeparator) || null,
        wraps: true,
        searchable: false,
        exportOnly: true,
      }),
    ),
    {
      type: 'choice',
      id: 'avis-comite',
      head: w.opinion,
      value: (row) => (mayRead(row) && opinions.get(row.id)) || null,
      choices: stateChoices(
        inLang(requestExportNames['avis-comite'].values, lang),
        opinionMeanings,
        adviceOutcomes,
      ),
      searchable: false,
      filter: opinions.size > 0,
      exportOnly: opinions.size === 0,
    },
  ];
}
