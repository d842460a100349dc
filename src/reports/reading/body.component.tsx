import type { VNode } from 'preact';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { markdownHtml } from '#kit/formats/markdown.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact, Unknown } from '#kit/ui/fact.tsx';
import { headlines } from '../content/assembly.rules.ts';
import { type Bar, type Content, type Entry, entriesOf } from '../core/rules.ts';
import { readingWords } from './messages.ts';
import {
  basisText,
  noteFacts,
  previousBarText,
  previousText,
  remarksOf,
  valueText,
} from './wording.component.ts';

interface EntryProps {
  readonly entry: Entry;
  readonly year: number;
  readonly lang: Lang;
}

function Note({ entry, year, lang }: EntryProps): VNode {
  return (
    <>
      {remarksOf(entry, lang).map((text) => (
        <p key={text} class="report-remark">
          {text}
        </p>
      ))}
      <details class="figure-proof">
        <summary>
          {readingWords.openNote[lang]}
          <span class="visually-hidden">{readingWords.colon[lang] + entry.label[lang]}</span>
        </summary>
        <dl class="report-note">
          {noteFacts(entry, year, lang).map(({ label, value }) => (
            <Fact key={label} term={label}>
              {value}
            </Fact>
          ))}
        </dl>
      </details>
    </>
  );
}

function Card(props: EntryProps): VNode {
  const { entry, year, lang } = props;
  return (
    <li class="figure">
      <p class="figure-label">{entry.label[lang]}</p>
      <p class="figure-value">
        <span class="figure-number">
          {valueText(entry, lang) ?? <Unknown text={readingWords.unknown[lang]} />}
        </span>{' '}
        {entry.basis && <span class="figure-label">{entry.basis[lang]}</span>}
      </p>
      {entry.previous && <p class="figure-perimeter">{previousText(entry, year, lang)}</p>}
      <Note {...props} />
    </li>
  );
}

function Bars({ bars, entry, year, lang }: EntryProps & { readonly bars: readonly Bar[] }): VNode {
  const basis = basisText(entry, year, lang);
  const longest = Math.max(1, ...bars.map((bar) => bar.value));
  return (
    <>
      <h3>{entry.label[lang]}</h3>
      {basis && <p class="figure-label">{basis}</p>}
      <ul class="report-bars">
        {bars.map((bar) => (
          <li key={bar.label.fr}>
            <span>{bar.label[lang]}</span>{' '}
            <span>
              <strong>{bar.text[lang]}</strong>{' '}
              <span class="figure-label">{previousBarText(entry, bar, year, lang)}</span>
            </span>
            <svg aria-hidden="true" width="100%" height="10">
              <rect width={`${((100 * bar.value) / longest).toFixed(1)}%`} height="10" rx="2" />
            </svg>
          </li>
        ))}
      </ul>
    </>
  );
}

function Panel(props: EntryProps): VNode | null {
  const { entry, lang } = props;
  const { display } = entry;
  if (display.kind === 'figure') return null;
  return (
    <div class="figure" data-kind={display.kind}>
      {display.kind === 'chart' ? (
        <Bars {...props} bars={display.bars} />
      ) : (
        <DataTable<readonly Said[]>
          caption={entry.label[lang]}
          rows={display.rows}
          columns={display.head.map((head, rank) => ({
            head: head[lang],
            text: true,
            cell: (row) => row[rank]?.[lang],
          }))}
        />
      )}
      <Note {...props} />
    </div>
  );
}

export function Entries({
  entries,
  ...props
}: Omit<EntryProps, 'entry'> & { readonly entries: readonly Entry[] }): VNode {
  const figures = entries.filter((one) => one.display.kind === 'figure');
  return (
    <>
      {figures.length > 0 && (
        <ul class="report-figures">
          {figures.map((entry) => (
            <Card key={entry.key} entry={entry} {...props} />
          ))}
        </ul>
      )}
      {figures.length < entries.length && (
        <div class="report-panels">
          {entries.map((entry) => (
            <Panel key={entry.key} entry={entry} {...props} />
          ))}
        </div>
      )}
    </>
  );
}

/** A report's sections, published or not. */
export function ReportBody({ visit, content }: { readonly visit: Visit; readonly content: Content }): VNode {
  const { lang } = visit;
  const { year, sections } = content;
  const w = inLang(readingWords, lang);
  const first = headlines(content);
  return (
    <>
      {sections.length > 2 && (
        <nav class="no-print" aria-label={w.contents}>
          <ul class="report-links">
            {sections.map(({ key, title }) => (
              <li key={key}>
                <a href={`#${key}`}>{title[lang]}</a>
              </li>
            ))}
          </ul>
        </nav>
      )}
      {first.length > 0 && (
        <section data-report="">
          <h2>{w.headlines}</h2>
          <Entries entries={first} year={year} lang={lang} />
        </section>
      )}
      {sections.map(({ key, title, text, entries }) => (
        <section key={key} id={key} data-report="">
          <h2>{title[lang]}</h2>
          {text[lang] && (
            <div
              class="prose"
              lang={text.en === text.fr ? 'fr' : undefined}
              dangerouslySetInnerHTML={{ __html: markdownHtml(text[lang], { topHeading: 3 }) }}
            />
          )}
          <Entries entries={entries} year={year} lang={lang} />
        </section>
      ))}
      {entriesOf(content).length > 0 && (
        <section class="prose" data-report="">
          <h2>{w.method}</h2>
          {w.methodText.map((text) => (
            <p key={text}>{text}</p>
          ))}
        </section>
      )}
    </>
  );
}
