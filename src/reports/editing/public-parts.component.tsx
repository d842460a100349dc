import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { isInternal } from '../content/assembly.rules.ts';
import { headlines } from '../content/headlines.rules.ts';
import {
  type Content,
  championsOf,
  type Entry,
  entriesOf,
  highlightsOf,
  printedPhotos,
  publicPath,
  type Settings,
} from '../core/rules.ts';
import { readingWords } from '../reading/messages.ts';
import { contactOf, valueText } from '../reading/wording.component.ts';
import { publishWords } from './messages.ts';

interface Props {
  readonly visit: Visit;
  readonly reportKey: number;
  readonly content: Content;
  readonly settings: Settings;
}

/** Says what publishing this report makes public. */
export function PublicParts({ visit, reportKey, content, settings }: Props): VNode {
  const { lang } = visit;
  const w = inLang(publishWords, lang);
  const entries = entriesOf(content);
  const label = (entry: Entry): string => entry.label[lang];
  const withValue = (entry: Entry): string => `${label(entry)} (${valueText(entry, lang)})`;
  const items = entries.flatMap(({ display }) => (display.kind === 'timeline' ? display.items : []));
  const commitments = settings.externalCommitments ? entries.filter((one) => one.key === 'commitments') : [];
  const contact = contactOf(content, visit.site, lang);
  const parts: readonly (readonly [title: string, names: readonly string[]])[] = [
    [w.headlines, headlines(content).map(withValue)],
    [w.sections, content.sections.map((one) => one.title[lang])],
    [w.plan, entries.filter((one) => one.section === 'plan').map(label)],
    [w.highlights, highlightsOf(content).map((one) => one.title[lang])],
    [w.photos, printedPhotos(content).map((one) => one.alt[lang])],
    [w.champions, championsOf(content).map((one) => one.name)],
    [w.lists, items.map((one) => one.title[lang])],
    [w.confidential, entries.filter((one) => one.fingerprint ?? one.previous?.fingerprint).map(label)],
    [w.internal, entries.filter(isInternal).map(withValue)],
    [w.external, commitments.map(label)],
    [w.contact, contact ? [...contact.address, ...contact.lines.map((one) => one.text)] : []],
  ];
  return (
    <>
      <p>{w.where(visit.site.publicUrl + visit.href(`${publicPath}/${reportKey}`))}</p>
      <ul>
        {parts
          .filter(([, names]) => names.length > 0)
          .map(([title, names]) => (
            <li key={title}>
              <strong>{title}</strong>
              {readingWords.colon[lang] + names.join(' · ')}
            </li>
          ))}
      </ul>
    </>
  );
}
