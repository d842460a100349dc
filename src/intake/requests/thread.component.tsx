import type { VNode } from 'preact';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { daysBetween } from '#kit/dates/calendar.ts';
import { civilDay, formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { messageWords, reasonNames, resolutionNames, threadRefusals, threadWords } from './messages.ts';
import { type AskedRequest, isMessage, type RequestState, type TurnKind, waitsForTeam } from './rules.ts';

export { messageWords, reasonNames, threadRefusals, threadWords };

/** How a module names the two sides. */
export interface ThreadWording {
  readonly states: Readonly<Partial<Record<RequestState, Said>>>;
  readonly turns: Readonly<Partial<Record<TurnKind, Said>>>;
  /** `days` are left, or below 0 once the deadline has passed. */
  deadline(due: string, days: number, lang: Lang): string;
}

const tones: Readonly<Record<RequestState, string>> = {
  asked: 'warning',
  promised: 'info',
  answered: 'info',
  resolved: 'success',
};

interface Props {
  readonly visit: Visit;
  readonly request: AskedRequest;
  readonly wording: ThreadWording;
}

function turnName(
  request: AskedRequest,
  kind: TurnKind,
  said: string,
  wording: ThreadWording,
): Said | undefined {
  if (!isMessage(request)) return wording.turns[kind];
  if (kind !== 'resolved') return reasonNames.message;
  return said === '' ? messageWords.closed : messageWords.reply;
}

/** Why it was asked, whose turn it is, and until when. */
export function RequestSigns({ visit, request, wording }: Props): VNode {
  const { lang, ctx } = visit;
  const { due, state, resolution } = request;
  if (isMessage(request))
    return (
      <p class="row">
        <span class="badge" data-tone={tones[state]}>
          {messageWords[state === 'resolved' ? 'closed' : 'waiting'][lang]}
        </span>
      </p>
    );
  const days = due === null ? null : daysBetween(civilDay(ctx.now()), due);
  const late = waitsForTeam(state) && days !== null && days < 0;
  return (
    <p class="row">
      <span class="badge">{reasonNames[request.reason][lang]}</span>{' '}
      <span class="badge" data-tone={late ? 'error' : tones[state]}>
        {late ? threadWords.late[lang] : wording.states[state]?.[lang]}
      </span>{' '}
      {waitsForTeam(state) && due !== null && days !== null && (
        <span>
          {threadWords.due[lang]} {wording.deadline(due, days, lang)}
        </span>
      )}
      {resolution !== null && <span>{resolutionNames[resolution][lang]}</span>}
    </p>
  );
}

/** The messages of a request, oldest first. `versionPath` leads to a version of the application. */
export function RequestTurns({
  visit,
  request,
  wording,
  versionPath,
}: Props & { readonly versionPath: (version: number) => string }): VNode {
  const { lang } = visit;
  return (
    <ol class="stack" data-gap="small">
      {request.turns.map(({ number, kind, version, by, at, said }) => (
        <li key={number}>
          <p class="muted">
            <strong>{turnName(request, kind, said, wording)?.[lang]}</strong>
            {version !== null && (
              <>
                {' ('}
                <a href={visit.href(versionPath(version))}>{threadWords.inVersion[lang](version)}</a>)
              </>
            )}
            , {by ?? threadWords.someone[lang]},{' '}
            <time datetime={at.toISOString()}>{formatInstant(at, lang)}</time>
          </p>
          <TypedText text={said} />
        </li>
      ))}
    </ol>
  );
}
