// The markup of a report's figures, charts, lists and map.

import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { BlockDrawing } from '#kit/ui/block.tsx';
import type { Entry } from '../core/rules.ts';
import { entryBlock } from './entry-block.component.ts';
import { readingWords } from './messages.ts';
import { detailsOf, valueText } from './wording.component.ts';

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

type PanelProps = EntryProps & { readonly logoAddress: LogoAddress };

export function Entries({
  entries,
  year,
  lang,
  logoAddress,
}: Omit<PanelProps, 'entry'> & { readonly entries: readonly Entry[] }): VNode {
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
            <div key={entry.key} class="block" data-kind={entry.display.kind}>
              <h3>
                <Label entry={entry} lang={lang} />
              </h3>
              <Details lines={detailsOf(entry, year, lang)} />
              <BlockDrawing
                block={entryBlock(entry, year, lang)}
                lang={lang}
                imageAddress={({ sha256 }) => logoAddress(sha256)}
              />
            </div>
          ))}
        </div>
      )}
    </>
  );
}
