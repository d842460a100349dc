import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { candidatureConflicts } from '../../candidature/candidatures/membership.queries.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { callLimit } from './label-limit.queries.ts';
import { type LabelLimit, labelExcess } from './label-limit.rules.ts';
import { limitWords } from './messages.ts';

/** A call's limit, beside the decisions that a page shows. */
export interface ShownLimit extends LabelLimit {
  readonly call: Candidature['call'];
  /** The slugs of the page's candidatures that would use a place. */
  readonly asked: readonly string[];
  /** How many other draft decisions grant the label. */
  readonly others: number;
}

/** One for each call that has a maximum. `mayGrant` says which of the candidatures the page may label. */
export async function limitsOf(
  { ctx, viewer }: Visit,
  candidatures: readonly Candidature[],
  mayGrant: (candidature: Candidature) => boolean = () => true,
): Promise<ShownLimit[]> {
  const byCall = Map.groupBy(
    candidatures.filter((one) => one.state === 'advised'),
    (one) => `${one.call.slug} ${one.standing}`,
  );
  const limits: ShownLimit[] = [];
  for (const shown of byCall.values()) {
    const [first] = shown;
    const limit = first && (await callLimit(ctx, first));
    if (!first || !limit) continue;
    // The count must not reveal a draft on which the reader has a conflict of interest.
    const conflicts = await candidatureConflicts(ctx, viewer);
    const slugs = shown.map((one) => one.slug);
    limits.push({
      call: first.call,
      maximum: limit.maximum,
      granted: limit.granted,
      asked: shown
        .filter((one) => mayGrant(one) && limit.candidates.includes(one.slug))
        .map((one) => one.slug),
      others: limit.drafted.filter((slug) => !slugs.includes(slug) && !conflicts.has(slug)).length,
    });
  }
  return limits;
}

export function isExceeded(limit: ShownLimit): boolean {
  return limit.asked.length > 0 && labelExcess(limit, limit.asked.length) > 0;
}

export function LabelLimits({ visit, limits }: { visit: Visit; limits: readonly ShownLimit[] }): VNode {
  const w = inLang(limitWords, visit.lang);
  return (
    <>
      {limits.map((limit, rank) => {
        const { call, maximum, granted, asked, others } = limit;
        const withOthers = others > 0 ? labelExcess(limit, asked.length + others) : 0;
        return (
          <Notice
            key={rank}
            kind={isExceeded(limit) || withOthers > 0 ? 'warning' : 'info'}
            title={call.name[visit.lang]}
            text={w.used(maximum, granted)}
          >
            {isExceeded(limit) && <p>{w.excess(asked.length, labelExcess(limit, asked.length))}</p>}
            {others > 0 && (
              <p>
                {w.others(others)} {withOthers > 0 && w.excessWithOthers(withOthers)}
              </p>
            )}
          </Notice>
        );
      })}
    </>
  );
}
