import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import type { SirenHolder } from '#register/public.ts';
import { sharedSirenWords } from './shared-sirens.messages.ts';
import { countedHolders, leftOutHolders, type SharedSiren } from './shared-sirens.rules.ts';

interface Props {
  readonly visit: Visit;
  readonly shared: readonly SharedSiren[];
  /** The rule set's page. */
  readonly path: string;
}

export function holdersText(holders: readonly SirenHolder[]): string {
  return holders.map((one) => `${one.name} (${one.territoryName})`).join(', ');
}

export function SharedSirenNotice({ visit, shared, path }: Props): VNode | null {
  const w = inLang(sharedSirenWords, visit.lang);
  const count = shared.filter((one) => !one.isSettled).length;
  if (count === 0) return null;
  return (
    <Notice kind="warning" text={w.warning}>
      <p>
        <a href={visit.href(`${path}#siren`)}>{w.toChooseCount + formatNumber(count, visit.lang)}</a>
      </p>
    </Notice>
  );
}

export function SharedSirenTable({ visit, shared, path }: Props): VNode {
  const w = inLang(sharedSirenWords, visit.lang);
  return (
    <PagedTable
      visit={visit}
      id="siren"
      caption={w.sharedSirens}
      rows={shared}
      columns={[
        { head: 'SIREN', cell: ({ siren }) => <a href={visit.href(`${path}/siren/${siren}`)}>{siren}</a> },
        { head: w.counted, text: true, cell: (one) => holdersText(countedHolders(one)) },
        { head: w.leftOut, text: true, cell: (one) => holdersText(leftOutHolders(one)) || '—' },
        { head: w.state, cell: (one) => (one.isSettled ? w.settled : w.toChoose) },
      ]}
    />
  );
}
