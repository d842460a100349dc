// The side panel of one row: `?fiche=<key>`.
import type { VNode } from 'preact';
import { inLang } from '../base/i18n.ts';
import { formatNumber } from '../base/numbers.ts';
import { Icon } from '../ui/icons/icon.tsx';
import { askedPage } from '../ui/paged.tsx';
import { TurboFrame } from '../ui/turbo-frame.tsx';
import type { Panel } from './list.ts';
import { listWords } from './messages.ts';
import { panelFrame } from './names.ts';
import { addressWith, type ListProps } from './props.ts';
import { orderedKeys, pageSizeOf } from './rows.ts';

/** A row that the filters no longer keep still opens, without previous and next. */
async function readPanel<Row>({ list }: ListProps<Row>, key: string): Promise<Panel | null> {
  if (!list.panel || key === '') return null;
  if (typeof list.rows !== 'function' && !list.rows.some((row) => list.key(row) === key)) return null;
  return list.panel(key);
}

/** The frame is empty unless the address names a row that the reader may see. */
export async function panelView<Row>(props: ListProps<Row>): Promise<VNode> {
  const { visit, list, query } = props;
  const w = inLang(listWords, visit.lang);
  const key = visit.url.searchParams.get('fiche') ?? '';
  const panel = await readPanel(props, key);
  if (!panel) return <TurboFrame id={panelFrame} />;
  const keys = await orderedKeys(list, query, visit.lang);
  const place = keys.indexOf(key);
  const isInOrder = place >= 0 && !list.sections && query.collapsed.length === 0;
  const pageOf = (at: number): [string, string][] => {
    const page = isInOrder ? Math.floor(at / pageSizeOf(list)) + 1 : askedPage(visit);
    return page > 1 ? [['page', String(page)]] : [];
  };
  const step = (rel: 'prev' | 'next', at: number): VNode | null => {
    const other = place < 0 ? undefined : keys[at];
    if (other === undefined) return null;
    return (
      <a
        id={`list-panel-${rel}`}
        class="tool"
        rel={`${rel} nofollow`}
        href={addressWith(props, {}, ...pageOf(at), ['fiche', other])}
        aria-label={w[rel]}
        data-turbo-frame={panelFrame}
      >
        <Icon name={rel === 'prev' ? 'up' : 'down'} />
      </a>
    );
  };
  return (
    <TurboFrame id={panelFrame}>
      <section class="list-panel" aria-labelledby="list-panel-title" data-key={key}>
        <div class="list-panel-head">
          <h2 id="list-panel-title" tabindex={-1}>
            {panel.path ? <a href={visit.href(panel.path)}>{panel.title}</a> : panel.title}
          </h2>
          {place >= 0 && (
            <p>{w.covers(formatNumber(place + 1, visit.lang), formatNumber(keys.length, visit.lang))}</p>
          )}
          {step('prev', place - 1)}
          {step('next', place + 1)}
          <a
            class="tool"
            href={addressWith(props, {}, ...pageOf(place))}
            aria-label={w.close}
            data-closes=""
            rel="nofollow"
          >
            <Icon name="close" />
          </a>
        </div>
        <div class="list-panel-body">{panel.body}</div>
      </section>
    </TurboFrame>
  );
}
