import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatHour } from '#kit/dates/instant.ts';
import { capitalised, citation } from '../core/wording.rules.ts';
import { type Quorum, quorumOf } from '../law/quorum.rules.ts';
import { councilWords } from '../model/messages.ts';
import { quorumRequiredNow } from '../model/quorum-required.rules.ts';
import type { ItemNow, SittingNow } from '../model/sitting.rules.ts';
import { quorumCountNow } from '../sittings/checks.rules.ts';
import { quorumSentence } from '../sittings/quorum-alarm.rules.ts';

/** What the quorum was each time this item was put under discussion, reached or not. */
export function QuorumFoundLine({
  lang,
  sitting,
  item,
}: {
  lang: Lang;
  sitting: Pick<SittingNow, 'convocation' | 'seats' | 'rules'>;
  item: Pick<ItemNow, 'quorum' | 'carriedFrom' | 'recusals'>;
}) {
  const w = inLang(councilWords, lang);
  if (item.quorum.length === 0) return null;
  const notRequired = (at: Date) => {
    const rule = quorumRequiredNow(sitting, item, at);
    if (rule.required === 'yes') return null;
    const says = rule.says[lang];
    return `${capitalised(says)} (${citation(rule.article, lang)}).`;
  };
  return (
    <ul class="muted">
      {item.quorum.map((found) => {
        const count = {
          inOffice: found.inOffice,
          notCountedL1111_6_II: found.notCounted,
          present: found.present,
          proxies: 0,
        };
        const judged = { required: found.required, reached: found.reached === 'reached' };
        return (
          <li key={found.at.getTime()}>
            {w.quorumFound(formatHour(found.at, lang), quorumSentence(count, judged)[lang])}{' '}
            {item.carriedFrom !== null &&
              w.quorumNotRequired(citation(sitting.rules.secondConvocation.article ?? '', lang))}
            {item.carriedFrom === null && notRequired(found.at)}
          </li>
        );
      })}
    </ul>
  );
}

/** Members present against the quorum, as a sentence and a bar. */
export function QuorumMeter({ lang, sitting }: { lang: Lang; sitting: SittingNow }) {
  const w = inLang(councilWords, lang);
  const count = quorumCountNow(sitting);
  const { inOffice, present } = count;
  const { required, reached } = quorumOf(count);
  return (
    <div class="quorum" data-state={reached ? 'reached' : 'not-reached'}>
      <p class="quorum-text">
        <strong>{w.presentOf(present)}</strong> {w.outOf(inOffice)} {quorumSaid(w, { required, reached })}
      </p>
      <QuorumBar inOffice={inOffice} present={present} required={required} />
    </div>
  );
}

export function QuorumBar({
  inOffice,
  present,
  required,
}: Record<'inOffice' | 'present' | 'required', number>): VNode {
  return (
    <svg class="quorum-bar" viewBox={`0 0 ${inOffice} 10`} preserveAspectRatio="none" aria-hidden="true">
      <rect class="quorum-all" width={inOffice} height="10" />
      <rect class="quorum-present" width={present} height="10" />
      {required > 0 && (
        <rect class="quorum-need" x={required - inOffice / 100} width={inOffice / 100} height="10" />
      )}
    </svg>
  );
}

/** « Quorum atteint (63 requis). », or that the assembly asks for none. */
export function quorumSaid(
  w: {
    readonly quorumReached: (required: number) => string;
    readonly quorumMissing: (required: number) => string;
    readonly quorumNone: string;
  },
  quorum: Quorum,
): string {
  if (quorum.required === 0) return w.quorumNone;
  return quorum.reached ? w.quorumReached(quorum.required) : w.quorumMissing(quorum.required);
}
