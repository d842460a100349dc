import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { withoutLiteralMarks } from '#kit/formats/plain-text.ts';
import type { Embed } from '#kit/formats/rich-text.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { dossierWords } from '../../../core/dossier.messages.ts';
import { type DifferenceBudget, type TextPart, textDifference } from '../../../core/text-difference.rules.ts';
import { WordDifference } from '../../../core/word-difference.component.tsx';
import { blockTitle } from '../../../model/rich-answer-text.rules.ts';
import { limitRefusals } from '../answers/messages.ts';
import type { LimitFault } from '../answers/rules.ts';
import { AnswerText, type ShownText } from '../answers/text.component.tsx';
import { comparedTexts } from './compared.component.ts';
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

/** The words that differ. The syntax's marks are shown only where nothing else has changed. */
function difference(
  { before, take, current, after }: ShownProposal,
  budget: DifferenceBudget,
  lang: Lang,
): TextPart[] {
  const blocks = [current, after].flatMap((answer) => answer?.rich?.blocks ?? []);
  const titleOf = (embed: Embed): string => {
    const block = embed.kind === 'block' && blocks.find(({ id }) => id === embed.id);
    return block ? blockTitle(embed, block, lang) : embed.label;
  };
  const compare = (read: Reading): TextPart[] =>
    textDifference(...comparedTexts(before, take.written.text, { read, titleOf, lang }), budget);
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
  const compared = isCompared && difference(proposal, budget, lang);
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
