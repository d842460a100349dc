import { inLang } from '#kit/base/i18n.ts';
import type { FirstPage } from '#kit/pdf/dossier.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { openingSentences } from '../../model/answer-subjects.rules.ts';
import { withoutCodes } from '../../model/overview.rules.ts';
import { langOf, textIn } from '../letters/model/rules.ts';
import { dataBlock, type Printing } from './answer-blocks.component.ts';
import { downloadWords } from './messages.ts';
import type { PrintedDossier } from './queries.ts';

const placesNamedMax = 4;

/** Who asks for what, the project, then the findings and the champions. */
export function firstPage({ content, call }: PrintedDossier, printing: Printing): FirstPage {
  const { lang } = printing;
  const w = inLang(downloadWords, lang);
  const { summary, label, carrier, territory = [], overview = [] } = content;
  const places = territory.map(withoutCodes);
  const lead = [
    w.applies(carrier, call.name[lang]),
    label && labelRequestWords.askedIs[lang](label.name[lang]),
    places.length > 0 && places.length <= placesNamedMax && w.covers(places.join(', ')),
  ];
  return {
    title: w.summary,
    lead: lead.filter(Boolean).join(' '),
    summary: summary
      ? { text: textIn(summary, lang), lang: langOf(summary, lang) }
      : { text: openingSentences(call.content, content.answers), lang: undefined },
    blocks: overview.map((block) => dataBlock(block, '', printing)),
  };
}
