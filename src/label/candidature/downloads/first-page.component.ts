import { inLang } from '#kit/base/i18n.ts';
import { type DocumentPart, inRows } from '#kit/pdf/designed-document.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { openingSentences } from '../../model/answer-subjects.rules.ts';
import { withoutCodes } from '../../model/overview.rules.ts';
import { langOf, textIn } from '../letters/model/rules.ts';
import { dataBlock, type Printing } from './answer-blocks.component.ts';
import { downloadWords } from './messages.ts';
import type { PrintedDossier } from './queries.ts';

const placesNamedMax = 4;

/** Who asks for what, the project, then the findings and the champions. */
export function firstPage({ content, call }: PrintedDossier, printing: Printing): DocumentPart[] {
  const { lang } = printing;
  const w = inLang(downloadWords, lang);
  const { summary, label, carrier, territory = [], overview = [] } = content;
  const places = territory.map(withoutCodes);
  const lead = [
    w.applies(carrier, call.name[lang]),
    label && labelRequestWords.askedIs[lang](label.name[lang]),
    places.length > 0 && places.length <= placesNamedMax && w.covers(places.join(', ')),
  ];
  return [
    { kind: 'heading', level: 1, text: w.summary },
    { kind: 'paragraph', muted: true, text: lead.filter(Boolean).join(' ') },
    summary
      ? { kind: 'lead', text: textIn(summary, lang), lang: langOf(summary, lang) }
      : { kind: 'lead', text: openingSentences(call.content, content.answers) },
    ...inRows(
      overview.map((block) => dataBlock(block, '', printing)),
      3,
    ),
  ];
}
