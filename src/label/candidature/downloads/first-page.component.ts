import { inLang } from '#kit/base/i18n.ts';
import { type DocumentPart, inRows } from '#kit/pdf/designed-document.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { langOf, textIn } from '../letters/model/rules.ts';
import { dataBlock, type Printing } from './answer-blocks.component.ts';
import { downloadWords } from './messages.ts';
import { planInBrief } from './plan.component.ts';
import type { PrintedDossier } from './queries.ts';

const placesNamedMax = 4;

/** Who asks for what, the ambition, the findings, the plan in brief, then the champions. */
export function firstPage({ content, call }: PrintedDossier, printing: Printing): DocumentPart[] {
  const { lang } = printing;
  const w = inLang(downloadWords, lang);
  const { summary, label, carrier, territory = [], overview = [] } = content;
  const places = content.placeNames ?? territory;
  const lead = [
    w.applies(carrier, call.name[lang]),
    label && labelRequestWords.askedIs[lang](label.name[lang]),
    places.length > 0 && places.length <= placesNamedMax && w.covers(places.join(', ')),
  ];
  const ambition = content.plan?.ambition;
  const texts: DocumentPart[] = ambition ? [{ kind: 'lead', text: ambition }] : [];
  if (summary)
    texts.push({
      kind: ambition ? 'paragraph' : 'lead',
      text: textIn(summary, lang),
      lang: langOf(summary, lang),
    });
  const champions = content.plan ? overview.filter((block) => block.kind === 'champions') : [];
  const reasons = overview.filter((block) => !champions.includes(block));
  return [
    { kind: 'heading', level: 1, text: w.summary },
    { kind: 'paragraph', muted: true, text: lead.filter(Boolean).join(' ') },
    ...texts,
    ...inRows(
      reasons.map((block) => dataBlock(block, '', printing)),
      3,
    ),
    ...planInBrief(content, lang),
    ...champions.map((block) => dataBlock(block, '', printing)),
  ];
}
