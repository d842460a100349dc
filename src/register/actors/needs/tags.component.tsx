import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { type Need, needFilterLabels, needText } from './need.rules.ts';
import { type Purchase, purchaseText } from './purchase.rules.ts';

/** For a company's card. */
export function NeedTags({
  needs = [],
  lang,
}: {
  needs: readonly Need[] | undefined;
  lang: Lang;
}): VNode | null {
  if (needs.length === 0) return null;
  return (
    <ul class="need-tags" aria-label={needFilterLabels.need[lang]}>
      {needs.map((need) => (
        <li key={need.kind}>{needText(need, lang)}</li>
      ))}
    </ul>
  );
}

export function PurchaseTag({
  purchase,
  lang,
}: {
  purchase: Purchase | undefined;
  lang: Lang;
}): VNode | null {
  if (!purchase) return null;
  return (
    <li class="tag" data-state="bought">
      {purchaseText(purchase, lang)}
    </li>
  );
}
