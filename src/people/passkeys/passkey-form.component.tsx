import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { MailNote } from '#kit/forms/mail-note.tsx';
import { toOne } from '#kit/forms/mailed.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { passkeyRefusals, passkeyWords } from './messages.ts';
import { answerField, type Purpose, supportsPasskeys } from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly purpose: Purpose;
  readonly action: string;
  readonly button: string;
  readonly secondary?: boolean;
  /** For a confirmation: the hash of the request that it confirms. */
  readonly requestHash?: string;
  readonly children: ComponentChildren;
}

/** A form that `passkey.island.ts` completes with the authenticator's answer before it is sent. */
export function PasskeyForm({
  visit,
  purpose,
  action,
  button,
  secondary,
  requestHash,
  children,
}: Props): VNode {
  const w = inLang(passkeyWords, visit.lang);
  if (!supportsPasskeys(visit.site.publicUrl)) return <Notice kind="warning" text={w.needsHttps} />;
  const { origin } = new URL(visit.site.publicUrl);
  return (
    <form
      class="form"
      method="post"
      action={action}
      data-passkey={purpose}
      data-request={requestHash}
      data-origin={origin}
      data-wrong-origin={w.wrongOrigin(origin)}
      data-unsupported={w.unsupported}
      data-cancelled={w.cancelled}
      data-known={passkeyRefusals.PASSKEY_KNOWN[visit.lang]}
      data-no-challenge={w.noChallenge}
      data-waiting={w.waiting}
    >
      {children}
      <input type="hidden" name={answerField} value="" />
      <noscript>
        <p class="muted">{passkeyRefusals.NO_ANSWER[visit.lang]}</p>
      </noscript>
      <div role="alert" hidden>
        <div class="notice" data-kind="error">
          <p />
        </div>
      </div>
      <MailNote visit={visit} mails={purpose === 'add' ? toOne : null} />
      <div class="form-actions">
        <button type="submit" class="button" data-kind={secondary ? 'secondary' : undefined}>
          {button}
        </button>
      </div>
    </form>
  );
}
