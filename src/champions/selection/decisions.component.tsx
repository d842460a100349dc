import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import type { Decision } from '../evaluator/select.rules.ts';
import { reasonText, selectionWords, verdictNames } from './messages.ts';
import type { CurrentRun } from './queries.ts';
import { withVerdict } from './run.rules.ts';
import { traceOf } from './trace.rules.ts';

interface Props {
  readonly visit: Visit;
  readonly run: CurrentRun;
  readonly rows: readonly Decision[];
  readonly id: string;
  readonly caption: string;
}

export function DecisionTable({ visit, run, ...table }: Props): VNode {
  const { lang } = visit;
  const w = inLang(selectionWords, lang);
  const company = (one: Decision): VNode => <bdi>{run.actors.get(one.company.id)?.name}</bdi>;
  return (
    <PagedTable<Decision>
      {...table}
      visit={visit}
      size={50}
      columns={[
        { head: w.company, cell: company },
        { head: w.result, cell: (one) => <span class="nowrap">{verdictNames[one.verdict][lang]}</span> },
        { head: w.reason, text: true, cell: (one) => reasonText(traceOf(run, one), lang) },
      ]}
    />
  );
}

export function SameSirenNotice({ run, lang }: { run: CurrentRun; lang: Lang }): VNode | null {
  const admitted = withVerdict(run, 'in').flatMap((one) => run.actors.get(one.company.id) ?? []);
  // The programme office said that these are different companies.
  const distinct = new Set(run.sharedSirens.filter((one) => one.counted.length > 1).map((one) => one.siren));
  const twice = [...Map.groupBy(admitted, (one) => one.siren)].filter(
    ([siren, all]) => siren && all.length > 1 && !distinct.has(siren),
  );
  if (twice.length === 0) return null;
  const names = twice.slice(0, 10).map(([, all]) => all.map((one) => one.name).join(' / '));
  return (
    <Notice
      kind="warning"
      text={`${selectionWords.sameSiren[lang]}${names.join(', ')}${twice.length > 10 ? '…' : '.'}`}
    />
  );
}
