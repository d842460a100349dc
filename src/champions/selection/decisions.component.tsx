import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import type { Decision } from '../evaluator/select.rules.ts';
import { reasonText, selectionWords, verdictNames } from './messages.ts';
import type { CurrentRun } from './queries.ts';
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
  const twice = run.sameSirens;
  if (twice.length === 0) return null;
  const names = twice.slice(0, 10).map((all) => all.join(' / '));
  return (
    <Notice
      kind="info"
      text={`${selectionWords.sameSiren[lang]}${names.join(', ')}${twice.length > 10 ? '…' : '.'}`}
    />
  );
}
