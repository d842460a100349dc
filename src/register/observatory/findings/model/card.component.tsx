import type { ComponentChildren, VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { dotsOf, dotsText } from '#kit/blocks/dots.ts';
import { type FindingPicture, type ShownFinding, sentenceOf } from './finding.rules.ts';
import { noteText } from './shown.rules.ts';

interface CardProps {
  readonly finding: ShownFinding;
  readonly lang: Lang;
  /** The level of the sentence's heading; null where the sentence is already above the card. */
  readonly level?: 2 | 3 | 4 | null;
  /** The number of its note, which the page prints under the id `note-<number>`. Without it the note is in the card. */
  readonly noteNumber?: number;
  /** At the foot of the card. */
  readonly children?: ComponentChildren;
}

/** Several cards go in an element of the class `finding-cards`. */
export function FindingCard({ finding, lang, level = 3, noteNumber, children }: CardProps): VNode {
  const Heading = `h${level ?? 3}` as const;
  return (
    <div class="finding" data-kind={finding.picture.kind}>
      {level && <Heading class="finding-sentence">{sentenceOf(finding, lang)}</Heading>}
      {finding.statement?.[lang] && <p class="finding-statement">{finding.statement[lang]}</p>}
      <p class="finding-caption">
        {finding.caption[lang]}
        {noteNumber && (
          <sup>
            <a href={`#note-${noteNumber}`} aria-label={`Note ${noteNumber}`}>
              {noteNumber}
            </a>
          </sup>
        )}
      </p>
      <FindingDrawing picture={finding.picture} lang={lang} />
      {finding.caveat && <p class="finding-caveat">{finding.caveat[lang]}</p>}
      {!noteNumber && <p class="finding-note">{noteText(finding, lang)}</p>}
      {children}
    </div>
  );
}

/** The notes of cards that were numbered from `first`, in the same order. */
export function FindingNotes(props: {
  readonly findings: readonly ShownFinding[];
  readonly lang: Lang;
  readonly first?: number;
}): VNode {
  const { findings, lang, first = 1 } = props;
  return (
    <ol class="finding-notes" start={first}>
      {findings.map((finding, rank) => (
        <li key={rank} id={`note-${first + rank}`}>
          {noteText(finding, lang)}
        </li>
      ))}
    </ol>
  );
}

/** Labels and values are text, so the picture is its own alternative. */
export function FindingDrawing({ picture, lang }: { picture: FindingPicture; lang: Lang }): VNode {
  if (picture.kind === 'dots') {
    const { lit, all } = dotsOf(picture);
    const columns = all > 75 ? 20 : Math.max(12, Math.ceil(all / 5));
    return (
      <div class="finding-dots">
        <svg aria-hidden="true" viewBox={`0 0 ${columns * 10} ${Math.ceil(all / columns) * 10}`}>
          {Array.from({ length: all }, (_, at) => (
            <circle
              key={at}
              cx={(at % columns) * 10 + 5}
              cy={Math.floor(at / columns) * 10 + 5}
              r="4.2"
              data-state={at < lit ? 'own' : undefined}
            />
          ))}
        </svg>
        <p>{dotsText(picture, lang)}</p>
      </div>
    );
  }
  const largest = Math.max(...picture.items.map((one) => one.value)) || 1;
  return (
    <ol class={`finding-${picture.kind}`}>
      {picture.items.map(({ label, value, text, note, isHighlighted }, rank) => (
        <li
          key={rank}
          data-state={isHighlighted ? 'own' : undefined}
          style={{ '--size': (value / largest).toFixed(3) }}
        >
          {picture.kind === 'steps' ? (
            <>
              <span>
                <strong>{text[lang]}</strong> {label[lang]}
              </span>{' '}
              {note && <small>{note[lang]}</small>}
            </>
          ) : (
            <>
              <span>{label[lang]}</span> <span class="finding-value">{text[lang]}</span>
            </>
          )}
        </li>
      ))}
    </ol>
  );
}
