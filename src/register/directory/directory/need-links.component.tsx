import type { VNode } from 'preact';
import { formatNumber } from '#kit/base/numbers.ts';
import { targetInPlace } from '#kit/http/embeds.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type ActorRequest, addressOf } from '#register/actors/model/filters.rules.ts';
import type { ActorCounts } from '#register/actors/search/filters.queries.ts';

interface Props {
  readonly visit: Visit;
  readonly request: ActorRequest;
  readonly counts: ActorCounts;
}

/** Narrows the results to one need in one tap, without opening the filters. Nothing once a need is chosen. */
export function NeedLinks({ visit, request: { filters, sort }, counts }: Props): VNode | null {
  const { lang, path } = visit;
  const facet = counts.own.find(({ key }) => key === 'need');
  if (!facet || facet.choices.length === 0 || facet.applied.length > 0) return null;
  const others = (filters.own ?? []).filter(([name]) => name !== 'need');
  return (
    <ul class="need-links" aria-label={facet.label[lang]}>
      {facet.choices.map(({ code, label, count }) => {
        const address = addressOf(path, { filters: { ...filters, own: [...others, ['need', code]] }, sort });
        return (
          <li key={code}>
            <a class="pill" href={visit.href(address)} target={targetInPlace(path)}>
              {label[lang]} <span class="facet-count">{formatNumber(count, lang)}</span>
            </a>
          </li>
        );
      })}
    </ul>
  );
}
