import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { type Change, figureChanges, pledgeChanges } from './changes.rules.ts';
import { noteFigures, pledgeText } from './documents.component.ts';
import type { NoteFacts } from './facts.queries.ts';
import { changeWords } from './pledges.messages.ts';
import { isRequest } from './requests.rules.ts';
import type { CouncilNote } from './rules.ts';

interface Props {
  readonly lang: Lang;
  readonly note: CouncilNote;
  readonly facts: NoteFacts;
}

/** What has changed since the note was sent, or else saved, and where it disagrees with the dossier. */
export function NoteChanges({ lang, note, facts }: Props): VNode {
  const w = inLang(changeWords, lang);
  const then = note.sent ?? note.written;
  const changes: Change<string>[] = [
    ...pledgeChanges(then, note).map(({ before, now }) => ({
      before: before && pledgeText(before),
      now: now && pledgeText(now),
    })),
    ...figureChanges(then, noteFigures(facts).figures),
  ];
  const differing = note.pledges.flatMap((one) =>
    one.recorded && isRequest(one) ? pledgeText(one.recorded) : [],
  );
  const kind = note.settledAt ? 'info' : 'warning';
  return (
    <>
      {changes.length > 0 && (
        <Notice kind={kind} title={note.sent ? w.sinceSent : w.sinceWritten}>
          <ul>
            {changes.map(({ before, now }) => (
              <li key={`${before}/${now}`}>
                {before && (
                  <div>
                    {now ? w.before : w.removed} <span lang="fr">{before}</span>
                  </div>
                )}
                {now && (
                  <div>
                    {before ? w.now : w.added} <strong lang="fr">{now}</strong>
                  </div>
                )}
              </li>
            ))}
          </ul>
          {!note.sent && !note.settledAt && <p>{w.review}</p>}
        </Notice>
      )}
      {differing.length > 0 && (
        <Notice kind={kind} title={w.differs}>
          <ul lang="fr">
            {differing.map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
        </Notice>
      )}
    </>
  );
}
