import type { VNode } from 'preact';
import { inLang } from '../base/i18n.ts';
import { Notice } from '../ui/notice.tsx';
import { chipWords, listWords } from './messages.ts';
import type { ListProps } from './props.ts';
import { queryParameters, withParameters } from './query.ts';
import { faultText, filterFaults, isBlocked, type UnappliedFilter } from './unapplied.ts';

/** Says why each filter cannot be applied, with a link that removes it and keeps the others. */
export function UnappliedNotice<Row>({ visit, list, query }: ListProps<Row>): VNode | null {
  const { lang } = visit;
  const w = inLang(listWords, lang);
  const faults = filterFaults(query);
  if (faults.length === 0) return null;
  const addressWithout = ({ parameters }: UnappliedFilter): string => {
    const others = queryParameters(query).filter(
      ([name, value]) => !parameters.some((one) => one[0] === name && one[1] === value),
    );
    return visit.href(withParameters(list.path, others));
  };
  const isWarning = isBlocked(query);
  return (
    <div id="list-unapplied">
      <Notice kind={isWarning ? 'warning' : 'info'} role="status" title={isWarning ? w.blocked : undefined}>
        {faults.map((fault, rank) => (
          <p key={rank}>
            {faultText(fault, lang)}{' '}
            <a href={addressWithout(fault)} rel="nofollow">
              {chipWords.remove[lang](fault.label.slice(0, 100))}
            </a>
          </p>
        ))}
      </Notice>
    </div>
  );
}
