import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { bracketed } from '../core/wording.rules.ts';
import { namesOf } from '../model/seat-names.rules.ts';
import { closedSessionNow } from '../model/sitting.rules.ts';
import { ActButton } from '../sittings/act-button.component.tsx';
import type { SittingProps } from '../sittings/props.component.ts';
import { videoWords } from '../video/messages.ts';
import { closedSessionWords } from './closed-session.messages.ts';

/** All that the public and the hall screen are shown while a closed session lasts. */
export function ClosedToPublic({ visit, hall }: { visit: Visit; hall?: 'hall' }) {
  const w = inLang(closedSessionWords, visit.lang);
  if (hall)
    return (
      <div class="hall-part hall-wide">
        <p class="hall-speaker" role="status">
          {w.publicSentence}
        </p>
        <p class="hall-affiliation">{w.publicHint}</p>
      </div>
    );
  return <Notice kind="info" role="status" title={w.publicSentence} text={w.publicHint} />;
}

/** On a desk: where one decides of a closed session, or ends the one under way. */
export function ClosedSessionDesk({ visit, sitting }: SittingProps) {
  const w = inLang(closedSessionWords, visit.lang);
  const closed = closedSessionNow(sitting);
  const base = `/conseil/seances/${sitting.slug}/huis-clos`;
  if (closed)
    return (
      <Notice kind="warning">
        <p>
          <strong>{w.deskNotice(closed.at)}</strong>
        </p>
        {sitting.broadcast.live !== null && <p>{videoWords.cutIt[visit.lang]}</p>}
        <details>
          <summary>{w.end}</summary>
          <p>{w.endHint}</p>
          <ActButton visit={visit} action={`${base}/fin`} kind="danger" label={w.endNow} />
        </details>
      </Notice>
    );
  if (sitting.state !== 'opened') return null;
  return (
    <p>
      <a href={visit.href(base)}>{w.propose}</a>
    </p>
  );
}

/** The requests for a closed session and what was decided: a fact of the sitting, public once it is over. */
export function ClosedSessionHistory({ visit, sitting }: SittingProps) {
  const { lang } = visit;
  const w = inLang(closedSessionWords, lang);
  const askedBy = (numbers: readonly number[]): string => {
    const names = namesOf(sitting, numbers);
    return names === null ? w.askedBy(numbers) : w.askedByNames(names);
  };
  if (sitting.closedSessions.length === 0) return null;
  return (
    <section class="stack" data-gap="small" aria-labelledby="closed-sessions">
      <h2 id="closed-sessions">{w.history}</h2>
      <ul>
        {sitting.closedSessions.map((one) => (
          <li key={one.id}>
            {w.title} {w[one.result]}, {w.fromTo(one.at, one.endedAt)}, {askedBy(one.requesterSeats)}
            {lang === 'fr' ? '\u00a0: ' : ': '}
            {w.voices(one)}
            {bracketed(sitting.rules.closedSessionMembers.article, lang)}.
          </li>
        ))}
      </ul>
    </section>
  );
}
