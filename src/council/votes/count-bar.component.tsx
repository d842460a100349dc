import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { PartsBar } from '#kit/ui/record/parts-bar.tsx';
import { voiceWords } from '../sittings/voices.messages.ts';
import { resultWords } from './messages.ts';

interface Props {
  readonly lang: Lang;
  readonly counted: Readonly<Record<'for' | 'against' | 'abstain' | 'blank' | 'null', number>>;
}

/** A vote's count as one bar. Blank and spoilt ballots are shown if there are some. */
export function CountBar({ lang, counted }: Props): VNode {
  const w = inLang(resultWords, lang);
  const papers = [
    { label: voiceWords.blanks[lang], value: counted.blank, tone: 'light' },
    { label: voiceWords.nulls[lang], value: counted.null, tone: 'rest' },
  ] as const;
  const parts = [
    { label: w.for, value: counted.for, tone: 'for' },
    { label: w.against, value: counted.against, tone: 'against' },
    { label: w.abstain(counted.abstain), value: counted.abstain, tone: 'abstention' },
    ...papers.filter((one) => one.value > 0),
  ] as const;
  return <PartsBar parts={parts.map((one) => ({ ...one, text: String(one.value) }))} />;
}
