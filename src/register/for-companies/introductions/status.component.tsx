// What the visitor's page and the company's pages share.

import type { VNode } from 'preact';
import { type Meaning, meaningColours } from '#kit/base/colours.ts';
import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import type { TradeShow } from '#kit/context/trade-show.ts';
import { mailWords } from './mail.messages.ts';
import { outcomeNames, requestWords, showWords, stageNames } from './request.messages.ts';
import type { Outcome, Stage } from './rules.ts';

export const personalHeaders = { 'cache-control': 'private, no-store', 'x-robots-tag': 'noindex' } as const;

export const stageMeanings: Readonly<Record<Stage, Meaning>> = {
  unconfirmed: 'neutral',
  team: 'waiting',
  company: 'waiting',
  accepted: 'good',
  declined: 'failed',
  refused: 'failed',
  withdrawn: 'neutral',
  closed: 'neutral',
};

export function StageTag({ stage, lang }: { stage: Stage; lang: Lang }): VNode {
  return (
    <span class="choice-tag" data-colour={meaningColours[stageMeanings[stage]]}>
      {stageNames[stage][lang]}
    </span>
  );
}

/** The question, or the answer that this side gave. */
export function OutcomeLine({ outcome, lang }: { outcome: Outcome | null; lang: Lang }): VNode {
  const { yourOutcome, whatCame } = requestWords;
  return (
    <p>
      <strong>
        {outcome ? yourOutcome[lang](outcomeNames[outcome][lang].toLowerCase()) : whatCame[lang]}
      </strong>
    </p>
  );
}

/** Where and when the meeting is asked for, as it stands today. */
export function ShowLine({
  show,
  slug,
  lang,
}: {
  show: TradeShow | null;
  slug: string;
  lang: Lang;
}): VNode | null {
  if (!show) return null;
  const w = inLang(showWords, lang);
  const stand = show.stands.get(slug);
  const warning = show.isCancelled ? mailWords.cancelled[lang] : !show.stands.has(slug) && w.notInDelegation;
  return (
    <p>
      <a href={addressIn(lang, show.path)}>{show.name[lang]}</a> · {show.whereAndWhen[lang]}
      {warning ? <strong> · {warning}</strong> : stand && ` · ${w.stand(stand)}`}
    </p>
  );
}
