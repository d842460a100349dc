import type { ComponentChildren, VNode } from 'preact';
import { MethodLink } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { markdownHtml } from '#kit/formats/markdown.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { ContactBlock } from '#kit/pdf/designed-document.ts';
import { documentColours } from '#kit/pdf/document-colours.ts';
import { headlines } from '../content/headlines.rules.ts';
import { type Content, entriesOf, type Section, type SectionKey } from '../core/rules.ts';
import { Entries, Figure, type LogoAddress } from './entries.component.tsx';
import { Highlights, PhotoFigure } from './highlights.component.tsx';
import { readingWords } from './messages.ts';
import {
  annexLead,
  contactOf,
  headlineDetails,
  headlinesTitle,
  noteGroups,
  textLanguage,
} from './wording.component.ts';

interface ContentProps {
  readonly content: Content;
  readonly lang: Lang;
}

/** The colour of the report's documents, on which white text can be read. */
function colourStyle({ colour }: Content): Record<string, string> {
  return { '--report-colour': documentColours(colour).deep };
}

interface CoverProps {
  readonly visit: Visit;
  readonly reportKey: number;
  readonly content: Content;
  /** They hold the title. */
  readonly children: ComponentChildren;
}

export function Cover({ visit, reportKey, content, children }: CoverProps): VNode {
  return (
    <div class="report-cover" style={colourStyle(content)}>
      <div>
        <p class="report-territory">{content.territory}</p>
        {children}
      </div>
      {content.cover && <PhotoFigure visit={visit} reportKey={reportKey} photo={content.cover} />}
    </div>
  );
}

export function Headlines({
  content,
  lang,
  notesAt,
}: ContentProps & { readonly notesAt?: string }): VNode | null {
  const entries = headlines(content);
  if (entries.length === 0) return null;
  return (
    <ul class="report-headlines" data-count={entries.length}>
      {entries.map((entry) => (
        <Figure
          key={entry.key}
          entry={entry}
          lang={lang}
          notesAt={notesAt}
          details={headlineDetails(entry, content.year, lang)}
        />
      ))}
    </ul>
  );
}

function SectionText({ section, lang }: { readonly section: Section; readonly lang: Lang }): VNode | null {
  const { key, text, signedBy } = section;
  if (!text[lang]) return null;
  return (
    <div class={key === 'introduction' ? 'report-foreword' : undefined}>
      <div
        class="prose"
        lang={textLanguage(text, lang)}
        dangerouslySetInnerHTML={{ __html: markdownHtml(text[lang], { topHeading: 3 }) }}
      />
      {signedBy && <p class="report-signature">{signedBy}</p>}
    </div>
  );
}

function Annex({ content, lang }: ContentProps): VNode {
  return (
    <section id="annex" data-report="">
      <h2>{readingWords.annex[lang]}</h2>
      <p class="report-detail">{annexLead(content, lang)}</p>
      <div class="report-notes">
        {noteGroups(content, lang).map(({ notes, shared }) => (
          <div key={notes[0]?.number}>
            {notes.map(({ number, label, text }) => (
              <p key={number} id={`note-${number}`}>
                <strong>
                  {number}. <span>{label}</span>
                </strong>{' '}
                {text}
              </p>
            ))}
            <p class="report-shared">{shared}</p>
          </div>
        ))}
      </div>
    </section>
  );
}

function ContactDetails({ contact }: { readonly contact: ContactBlock }): VNode {
  const { title, name, address, lines } = contact;
  return (
    <section id="contact" data-report="">
      <h2>{title}</h2>
      <address class="report-contact">
        <p>
          <strong>{name}</strong>
          {address.map((line) => (
            <span key={line}>{line}</span>
          ))}
        </p>
        <ul>
          {lines.map(({ text, link }) => (
            <li key={text}>{link ? <a href={link}>{text}</a> : text}</li>
          ))}
        </ul>
      </address>
    </section>
  );
}

interface BodyProps {
  readonly visit: Visit;
  readonly reportKey: number;
  readonly content: Content;
  readonly logoAddress: LogoAddress;
  /** In a draft, the link that edits a part. */
  readonly editLink?: (part: SectionKey | 'headlines', title: string) => VNode;
}

/** A report after its cover, published or not. */
export function ReportBody({ visit, reportKey, content, logoAddress, editLink }: BodyProps): VNode {
  const { lang } = visit;
  const { year, sections } = content;
  const w = inLang(readingWords, lang);
  const contact = contactOf(content, visit.site, lang);
  return (
    <>
      {content.label && (
        <p>
          <a href={content.label.url}>{content.label.text[lang]}</a>
        </p>
      )}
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
      {headlines(content).length > 0 && (
        <section data-report="">
          <h2>{headlinesTitle(content, lang)}</h2>
          {editLink?.('headlines', headlinesTitle(content, lang))}
          <Headlines content={content} lang={lang} />
        </section>
      )}
      {sections.map((section) => (
        <section key={section.key} id={section.key} data-report="">
          <h2>{section.title[lang]}</h2>
          {editLink?.(section.key, section.title[lang])}
          <SectionText section={section} lang={lang} />
          {section.highlights && (
            <Highlights visit={visit} reportKey={reportKey} highlights={section.highlights} />
          )}
          <Entries entries={section.entries} year={year} lang={lang} logoAddress={logoAddress} />
        </section>
      ))}
      {entriesOf(content).length > 0 && <Annex content={content} lang={lang} />}
      <MethodLink visit={visit} section="report" />
      {contact && <ContactDetails contact={contact} />}
    </>
  );
}
