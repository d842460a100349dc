import type { ComponentChildren } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { mayWithAny, type Viewer } from '#kit/context/viewer.ts';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { councilPermissions } from '../core/permissions.ts';
import { citation } from '../core/wording.rules.ts';
import { lawBehind, type Refused } from '../model/refusals.rules.ts';
import { sayRefusal } from './refusals.messages.ts';

export interface ActButtonProps {
  readonly visit: Visit;
  /** The address that carries out the act. */
  readonly action: string;
  readonly label: ComponentChildren;
  readonly kind?: 'secondary' | 'quiet' | 'danger';
  /** What stands against it now: the button stays, and says why. */
  readonly refusals?: readonly Refused[];
  readonly large?: boolean;
  /** Where the reason is already written on the page, once for several buttons; else it is written beside this one. */
  readonly reasonAt?: string;
}

/** One act, one button: it posts, or it stays visible with the reason why not. */
export function ActButton({ visit, action, label, kind, refusals = [], large, reasonAt }: ActButtonProps) {
  const size = large ? 'large' : undefined;
  if (refusals.length === 0) {
    return (
      <form method="post" action={visit.href(action)}>
        <IdempotencyKey visit={visit} />
        <button class="button" type="submit" data-kind={kind} data-size={size}>
          {label}
        </button>
      </form>
    );
  }
  const why = reasonAt ?? `why${action.replaceAll('/', '-')}`;
  return (
    <div class="blocked">
      <button class="button" type="button" data-kind={kind} aria-disabled="true" aria-describedby={why}>
        {label}
      </button>
      {!reasonAt && <BlockedReason visit={visit} id={why} refusals={refusals} />}
    </div>
  );
}

/** Why an act cannot be done now, each reason with its article. */
export function BlockedReason({
  visit,
  id,
  refusals,
}: {
  visit: Visit;
  id: string;
  refusals: readonly Refused[];
}) {
  return (
    <p class="blocked-reason" id={id}>
      {refusals.map((refused) => {
        const article = lawBehind(refused)?.article;
        return (
          <span key={refused.code}>
            {sayRefusal(refused, visit.lang)} {article && `(${citation(article, visit.lang)})`}{' '}
          </span>
        );
      })}
    </p>
  );
}

/**
 * Every refusal of an act at once, each with the article of law behind it. Nothing when there is none. `data-keep`: it
 * stays on the page that refreshes itself, until the next act.
 */
export function RefusalNotice({ lang, refusals }: { lang: Lang; refusals: readonly Refused[] }) {
  if (refusals.length === 0) return null;
  return (
    <div class="notice" data-kind="error" role="alert" tabindex={-1} id="refusal" data-keep="refusal">
      <p class="notice-title">
        <span class="notice-kind">{lang === 'fr' ? 'Refusé\u00a0:' : 'Refused:'}</span>{' '}
        {lang === 'fr' ? 'l’action n’a pas été effectuée' : 'nothing was changed'}
      </p>
      <ul>
        {refusals.map((refused) => (
          <li key={refused.code}>
            {sayRefusal(refused, lang)} <Law lang={lang} refused={refused} />
          </li>
        ))}
      </ul>
    </div>
  );
}

/** « L2121-17 CGCT : le conseil ne délibère que si… » */
function Law({ lang, refused }: { lang: Lang; refused: Refused }) {
  const article = lawBehind(refused);
  if (!article) return null;
  return (
    <small>
      {citation(article.article, lang)}
      {lang === 'fr' ? '\u00a0: ' : ': '}
      {article[lang]}.
    </small>
  );
}

export function keepsBothDesks(viewer: Viewer): boolean {
  const organisationId = viewer.acting?.organisationId;
  return (
    mayWithAny(viewer, councilPermissions, 'chair_desk.keep', organisationId) &&
    mayWithAny(viewer, councilPermissions, 'presence.note', organisationId)
  );
}

/** For a person who keeps both desks, the forms of a desk say which one they were sent from, so that they lead back to it. */
export function fromDesk(visit: Visit): Visit {
  if (!keepsBothDesks(visit.viewer)) return visit;
  const desk = visit.path.endsWith('/bureau') ? 'bureau' : 'secretariat';
  return {
    ...visit,
    href: (path) => visit.href(/^\/conseil\/seances\/[^?#]+$/.test(path) ? `${path}?depuis=${desk}` : path),
  };
}
