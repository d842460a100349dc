import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Correction } from '../model/sitting.rules.ts';
import { correctionsPath } from '../sittings/corrections.rules.ts';
import { mentionWords } from './correction-phrases.rules.ts';
import { correctionTitle } from './corrections.rules.ts';

interface Props {
  readonly visit: Visit;
  readonly sittingSlug: string;
  readonly corrections: readonly Correction[] | undefined;
  readonly says?: 'included' | 'notIncluded';
}

/** Tells that there are corrections, each with a link to its original values and its reason. */
export function CorrectionsNotice({
  visit,
  sittingSlug,
  corrections = [],
  says = 'included',
}: Props): VNode | null {
  const { lang } = visit;
  if (corrections.length === 0) return null;
  return (
    <Notice kind="info" title={mentionWords.corrections[lang]} text={mentionWords[says][lang]}>
      <ul>
        {corrections.map((one) => (
          <li key={one.number}>
            <a href={`${visit.href(correctionsPath(sittingSlug))}#rectificatif-${one.number}`}>
              {correctionTitle(one, lang)}
            </a>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
