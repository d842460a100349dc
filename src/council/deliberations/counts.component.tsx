import type { VNode } from 'preact';
import { Mark } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { CitedDeliberation } from '../model/deliberation.rules.ts';
import { resultWords } from '../votes/messages.ts';
import { deliberationWords } from './messages.ts';

const senses = [
  ['for', 'for', 'letterFor'],
  ['against', 'against', 'letterAgainst'],
  ['abstain', 'abstention', 'letterAbstain'],
] as const;

interface Props {
  readonly visit: Pick<Visit, 'lang'>;
  readonly counts: CitedDeliberation['counts'];
}

/** For, against and abstentions. A count that no source gives is said to be unknown, and one that was worked out is marked. */
export function VoteCounts({ visit, counts }: Props): VNode {
  const w = inLang(deliberationWords, visit.lang);
  const labels = { for: w.countFor, against: w.countAgainst, abstain: w.countAbstain };
  return (
    <ul class="counts">
      {senses.map(([name, sense, letter]) => (
        <li key={name} class="count" data-sense={sense}>
          <span class="count-number">{counts[name].value ?? <span class="unknown">{w.unknown}</span>}</span>{' '}
          <span class="sense-letter" aria-hidden="true">
            {resultWords[letter][visit.lang]}
          </span>{' '}
          <span class="count-label">
            {labels[name]}{' '}
            {counts[name].value !== null && counts[name].mark !== 'S' && (
              <Mark visit={visit} mark={counts[name].mark} of={w.markedCount} />
            )}
          </span>
        </li>
      ))}
    </ul>
  );
}
