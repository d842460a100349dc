import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { remedyOf } from '#kit/context/mail-failures.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Pause } from './failures.queries.ts';
import { failureWords, mailWords, remedyWords } from './messages.ts';

/** For the sign-in pages. It is the same for every visitor, and gives neither cause nor time. */
export function SignInPauseNotice({ lang }: { lang: Lang }): VNode {
  return <Notice kind="warning" title={mailWords.paused[lang]} text={mailWords.signInPaused[lang]} />;
}

interface PauseProps {
  readonly lang: Lang;
  readonly pause: Pause | null;
  /** For the administrator: also says which setting to correct. */
  readonly showsRemedy?: boolean;
}

/** Says why sending is paused, and when it is tried again. Nothing while mail leaves. */
export function PauseNotice({ lang, pause, showsRemedy }: PauseProps): VNode | null {
  if (pause === null) return null;
  const w = inLang(mailWords, lang);
  return (
    <Notice kind="warning" title={w.paused} text={failureWords[pause.failure][lang]}>
      {showsRemedy && pause.failure === 'configuration' && <p>{remedyWords[remedyOf(pause.answer)][lang]}</p>}
      <p>
        {w.resumes} {w.retryAt(formatInstant(pause.until, lang))}
      </p>
    </Notice>
  );
}
