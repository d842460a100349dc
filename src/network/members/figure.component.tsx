import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { asMinimum } from '#register/public.ts';
import { siteLink } from '../model/member.rules.ts';
import { networkWords, valueText } from '../model/messages.ts';
import type { Total } from '../model/summary.rules.ts';

interface Props {
  readonly lang: Lang;
  /** The territory's address. */
  readonly url: string | null;
  readonly total: Total | null;
}

/** A territory's figure, which opens its own page for it. */
export function FigureLink({ lang, url, total }: Props): VNode {
  if (!total) return <span class="unknown">{networkWords.unknown[lang]}</span>;
  const text = asMinimum(valueText(total.measure, total.value, lang), total, lang);
  return url === null || total.path === null ? (
    <span>{text}</span>
  ) : (
    <a href={siteLink(url, total.path, lang)}>{text}</a>
  );
}
