// The markup of a report's figures, charts, lists and map.

import type { VNode } from 'preact';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { barLengths } from '#kit/pdf/pdf-document.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Logo } from '#register/parts.tsx';
import { summaryIn } from '#register/public.ts';
import type { Bar, Champion, DatedItem, Entry } from '../core/rules.ts';
import { readingWords } from './messages.ts';
import { detailsOf, previousBarText, valueText } from './wording.component.ts';

interface EntryProps {
  readonly entry: Entry;
  readonly year: number;
  readonly lang: Lang;
}

export type LogoAddress = (hash: string) => string;

interface LabelProps extends Omit<EntryProps, 'year'> {
  /** The address of the page that holds the annex, if it is another. */
  readonly notesAt?: string | undefined;
}

/** The label, and the number that leads to its note. */
function Label({ entry: { label, number }, lang, notesAt = '' }: LabelProps): VNode {
  const name = `${readingWords.openNote[lang]} ${number}${readingWords.colon[lang]}${label[lang]}`;
  return (
    <>
      <span class="report-label">{label[lang]}</span>
      <a class="report-mark" href={`${notesAt}#note-${number}`} aria-label={name} title={name}>
        {number}
      </a>
    </>
  );
}

function Details({ lines }: { readonly lines: readonly string[] }): VNode {
  return (
    <>
      {lines.map((line) => (
        <p key={line} class="report-detail">
          {line}
        </p>
      ))}
    </>
  );
}

export function Figure({ details, ...props }: LabelProps & { readonly details: readonly string[] }): VNode {
  const value = valueText(props.entry, props.lang);
  return (
    <li>
      <p class="report-figure-name">
        <Label {...props} />
      </p>
      <p class="report-number" data-long={value.length > 10 || undefined}>
        {value}
      </p>
      <Details lines={details} />
    </li>
  );
}

function Bars({ bars, entry, year, lang }: EntryProps & { readonly bars: readonly Bar[] }): VNode {
  const lengths = barLengths(bars);
  return (
    <ul class="report-bars">
      {bars.map((bar, rank) => (
        <li key={bar.label.fr}>
          <span>{bar.label[lang]}</span>{' '}
          <span>
            <strong>{bar.text[lang]}</strong>{' '}
            <span class="report-detail">{previousBarText(entry, bar, year, lang)}</span>
          </span>
          <svg aria-hidden="true" width="100%" height="8">
            <rect width={`${(100 * (lengths[rank] ?? 0)).toFixed(1)}%`} height="8" rx="4" />
          </svg>
        </li>
      ))}
    </ul>
  );
}

interface ChampionProps {
  readonly champion: Champion;
  readonly lang: Lang;
  readonly logoAddress: LogoAddress;
}

function ChampionCard({ champion, lang, logoAddress }: ChampionProps): VNode {
  const { name, logo, isNew, detail } = champion;
  const summary = summaryIn(champion, lang);
  return (
    <li>
      <Logo name={name} logo={null} src={logo && logoAddress(logo)} />
      <div>
        <p>
          <strong>{name}</strong> {isNew && <span class="report-new">{readingWords.isNew[lang]}</span>}
        </p>
        {detail[lang] && <p class="report-sector">{detail[lang]}</p>}
        {summary && (
          <p class="report-detail" lang={summary.lang}>
            {summary.text}
          </p>
        )}
      </div>
    </li>
  );
}

function Timeline({ items, lang }: { readonly items: readonly DatedItem[]; readonly lang: Lang }): VNode {
  return (
    <ol class="report-timeline">
      {items.map(({ when, title, details }) => (
        <li key={when.fr + title.fr}>
          <p class="report-when">{when[lang]}</p>
          <div>
            <p>
              <strong>{title[lang]}</strong>
            </p>
            <Details lines={details.map((one) => one[lang])} />
          </div>
        </li>
      ))}
    </ol>
  );
}

type PanelProps = EntryProps & { readonly logoAddress: LogoAddress };

function PanelContent(props: PanelProps): VNode | null {
  const { entry, lang, logoAddress } = props;
  const { display } = entry;
  switch (display.kind) {
    case 'figure':
      return null;
    case 'chart':
      return <Bars {...props} bars={display.bars} />;
    case 'timeline':
      return <Timeline items={display.items} lang={lang} />;
    case 'champions':
      return (
        <ul class="report-champions">
          {display.champions.map((one) => (
            <ChampionCard key={one.name} champion={one} lang={lang} logoAddress={logoAddress} />
          ))}
        </ul>
      );
    case 'map':
      return (
        <div class="report-map">
          <div>
            <img
              src={`data:image/svg+xml;base64,${Buffer.from(display.svg).toString('base64')}`}
              alt={readingWords.mapAlt[lang]}
            />
            <p class="report-detail">{display.credit}</p>
          </div>
          <Bars {...props} bars={display.towns} />
        </div>
      );
    case 'table':
      return (
        <DataTable<readonly Said[]>
          caption={entry.label[lang]}
          hideCaption
          rows={display.rows}
          columns={display.head.map((head, rank) => ({
            head: head[lang],
            text: true,
            cell: (row) => row[rank]?.[lang],
          }))}
        />
      );
  }
}

export function Entries({
  entries,
  ...props
}: Omit<PanelProps, 'entry'> & { readonly entries: readonly Entry[] }): VNode {
  const { year, lang } = props;
  const figures = entries.filter((one) => one.display.kind === 'figure');
  const others = entries.filter((one) => one.display.kind !== 'figure');
  return (
    <>
      {figures.length > 0 && (
        <ul class="report-figures">
          {figures.map((entry) => (
            <Figure key={entry.key} entry={entry} lang={lang} details={detailsOf(entry, year, lang)} />
          ))}
        </ul>
      )}
      {others.length > 0 && (
        <div class="report-panels">
          {others.map((entry) => (
            <div key={entry.key} data-kind={entry.display.kind}>
              <h3>
                <Label entry={entry} lang={lang} />
              </h3>
              <Details lines={detailsOf(entry, year, lang)} />
              <PanelContent entry={entry} {...props} />
            </div>
          ))}
        </div>
      )}
    </>
  );
}
