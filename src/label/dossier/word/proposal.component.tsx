import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { withoutLiteralMarks } from '#kit/formats/plain-text.ts';
import { richParts } from '#kit/formats/rich-text.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { dossierWords } from '../../core/dossier.messages.ts';
import { type DifferenceBudget, type TextPart, textDifference } from '../../core/text-difference.rules.ts';
import { WordDifference } from '../../core/word-difference.component.tsx';
import { limitRefusals } from '../answers/messages.ts';
import type { LimitFault } from '../answers/rules.ts';
import { AnswerText, type ShownText } from '../answers/text.component.tsx';
import { situationWords, wordImportWords as w } from './messages.ts';
import { sizeText } from './notices.component.tsx';
import type { Proposal } from './proposals.rules.ts';
import { excerpt, isMostlySame, withoutMarks, withShortContext } from './readable.rules.ts';

export interface ShownProposal extends Proposal {
  readonly rank: number;
  readonly title: string;
  readonly current: (ShownText & { readonly blankReason: string | null }) | undefined;
  readonly after: ShownText;
}

export function limitText({ code, text }: LimitFault, lang: Lang): string {
  return limitRefusals[code][lang].replace('{text}', formatNumber(Number(text), lang));
}

type Reading = (source: string) => string;

/** A picture is named by its description and its size. One that the other text lacks also has the start of its id, so that it shows as a change. */
function comparedText(text: string, other: string, read: Reading, lang: Lang): string {
  const sources = richParts(text).map((part) => {
    if (!('id' in part)) return read(part.source);
    const details = [
      !other.includes(`:${part.id}`) && part.id.slice(0, part.kind === 'block' ? undefined : 6),
      part.width && `${part.width} mm`,
      part.isBeside && w.beside[lang],
    ];
    const name = w[part.kind === 'block' ? 'data' : 'picture'][lang];
    return `[${[name, part.label, ...details].filter(Boolean).join(', ')}]`;
  });
  return sources.join('\n\n');
}

/** The words that differ. The syntax's marks are shown only where nothing else has changed. */
function difference(before: string, after: string, budget: DifferenceBudget, lang: Lang): TextPart[] {
  const compare = (read: Reading): TextPart[] =>
    textDifference(comparedText(before, after, read, lang), comparedText(after, before, read, lang), budget);
  const words = compare(withoutMarks);
  return words.every(({ kind }) => kind === 'same') ? compare(withoutLiteralMarks) : words;
}

interface Props {
  readonly visit: Visit;
  readonly proposal: ShownProposal;
  readonly images: string;
  readonly budget: DifferenceBudget;
}

/** What accepting would do to one answer. */
export function ProposalView({ visit, proposal, images, budget }: Props): VNode {
  const { lang } = visit;
  const { rank, title, situation, before, take, add, current, after } = proposal;
  const { text } = take.written;
  const isCompared = before.trim() !== '' && !take.fault;
  const compared = isCompared && difference(before, text, budget, lang);
  const parts = compared && (situation !== 'replaces' || isMostlySame(compared)) && compared;
  const summary = (label: string, source: string): VNode => (
    <p>
      <strong>{label}</strong> {excerpt(source)} ({sizeText(source, lang)})
    </p>
  );
  const folded = (label: string, answer: ShownText): VNode => (
    <details>
      <summary>{label}</summary>
      <AnswerText visit={visit} answer={answer} images={images} topHeading={3} />
    </details>
  );
  return (
    <section class="word-proposal" data-question={proposal.question} data-situation={situation}>
      <h2>
        {rank}. {title}
      </h2>
      <p>{situationWords[situation][lang]}</p>
      {current?.blankReason && <p>{dossierWords.leftBlank[lang](current.blankReason)}</p>}
      {take.fault && <Notice kind="warning" text={`${limitText(take.fault, lang)} ${w.overLimit[lang]}`} />}
      {add?.fault && !take.fault && <p class="muted">{w.cannotAdd[lang]}</p>}
      <div class="conflict-version">
        {parts ? (
          <WordDifference visit={visit} parts={withShortContext(parts)} />
        ) : (
          <>
            {before.trim() !== '' && summary(w.inTotem[lang], before)}
            {summary(w.inFile[lang], text)}
          </>
        )}
      </div>
      {current && before.trim() !== '' && folded(w.readCurrent[lang], current)}
      {!take.fault && text !== '' && folded(w.readAll[lang], after)}
    </section>
  );
}
