import { inLang } from '#kit/base/i18n.ts';
import { assert } from '#kit/base/result.ts';
import { ErrorSummary } from '#kit/forms/fields.tsx';
import { TypingField } from '#kit/forms/unsent/typing-field.tsx';
import { type Form, formOf } from '#kit/http/form.ts';
import type { Route } from '#kit/http/route.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { sessionCookieName } from '../core/session.rules.ts';
import { confirmRequest } from './challenge.actions.ts';
import { passkeyRefusals, passkeyWords, protectedActions } from './messages.ts';
import { PasskeyForm } from './passkey-form.component.tsx';
import { approvedPasskeys, isPasskeyRequired } from './queries.ts';
import { answerField, type Field, fieldsOf, passkeysPath, requestHashOf } from './rules.ts';

export interface Protection {
  /** What the confirmation page says is being confirmed. */
  readonly action: keyof typeof protectedActions;
  /** For a route with several forms: the name of this one, if it is not `action`. */
  readonly actionOf?: (form: Form) => keyof typeof protectedActions | null;
  /** For a route that does several things: whether this form needs a passkey. */
  readonly when?: (form: Form, params: Visit['params'], visit: Visit) => boolean | Promise<boolean>;
  /** Even from a sender who has none, where the instance requires none. */
  readonly always?: boolean;
}

/** `dispatch` may run one request under several mandates, and its challenge serves once. */
const confirmed = new WeakSet<Request>();

async function needsPasskey({ ctx, viewer }: Visit): Promise<boolean> {
  return (await isPasskeyRequired(ctx)) || (await approvedPasskeys(ctx, found(viewer.personId))).length > 0;
}

/** Whether the sender would need no passkey any more once this one is removed. */
export async function isLastProtection({ ctx, viewer }: Visit, id: string | undefined): Promise<boolean> {
  const approved = await approvedPasskeys(ctx, found(viewer.personId));
  return approved.every((one) => one.id === id?.toLowerCase()) && !(await isPasskeyRequired(ctx));
}

/**
 * The only place that enforces passkeys. The route's POST runs once an approved passkey of its sender has signed for this
 * address and these fields. Until then the answer is 428: a page that holds the fields and sends them again.
 */
export function requirePasskey(route: Route, { action, actionOf, when, always }: Protection): Route {
  if (route.method !== 'POST') return route;
  assert(!route.upload, 'a page cannot send files again');
  const screen: Screen = async (visit) => {
    if (!always && !(await needsPasskey(visit))) return route.screen(visit);
    const form = await visit.form();
    if (when && !(await when(form, visit.params, visit))) return route.screen(visit);
    const fields = fieldsOf(form);
    const address = visit.url.pathname + visit.url.search;
    const request: Pending = {
      action: actionOf?.(form) ?? action,
      address,
      fields,
      hash: requestHashOf(address, fields),
    };
    if (!confirmed.has(visit.request)) {
      if (form.all(answerField).length === 0) return confirmationPage(visit, request, []);
      const done = await confirmRequest(visit.ctx, visit.site, {
        personId: found(visit.viewer.personId),
        sessionToken: visit.cookie(sessionCookieName) ?? '',
        path: visit.address,
        requestHash: request.hash,
        answer: form.text(answerField),
      });
      if (!done.ok) return confirmationPage(visit, request, done.refusals);
      confirmed.add(visit.request);
    }
    return route.screen({ ...visit, form: async () => formOf(new URLSearchParams(fields)) });
  };
  return { ...route, screen };
}

interface Pending {
  readonly action: Protection['action'];
  readonly address: string;
  readonly fields: readonly Field[];
  readonly hash: string;
}

async function confirmationPage(
  visit: Visit,
  request: Pending,
  refusals: readonly string[],
): Promise<Response> {
  const { lang } = visit;
  const w = inLang(passkeyWords, lang);
  const title = protectedActions[request.action][lang];
  const equipped = (await approvedPasskeys(visit.ctx, found(visit.viewer.personId))).length > 0;
  const hidden = request.fields.map(([name, value]) => (
    <input key={name} type="hidden" name={name} value={value} />
  ));
  const state = { values: {}, faults: refusals.map((code) => ({ field: null, code })) };
  const body = (
    <>
      <ErrorSummary lang={lang} state={state} sentences={inLang(passkeyRefusals, lang)} />
      {equipped ? (
        <PasskeyForm
          visit={visit}
          purpose="confirm"
          action={request.address}
          button={w.confirm}
          requestHash={request.hash}
        >
          {hidden}
          <TypingField visit={visit} />
        </PasskeyForm>
      ) : (
        <form class="form" method="post" action={request.address}>
          {hidden}
          <TypingField visit={visit} />
          <p class="notice" data-kind="warning">
            {w.noApproved}
          </p>
          <div class="form-actions">
            <button type="submit" class="button">
              {w.retry}
            </button>
          </div>
        </form>
      )}
      <p>
        <a href={visit.href(passkeysPath)} target="_blank" rel="noopener">
          {w.openPasskeys}
        </a>
      </p>
    </>
  );
  // Some of these addresses have no page for the language links to lead to.
  return page(
    { ...visit, address: '/mon-espace' },
    { title, heading: { lead: w.confirmLead }, status: 428, body },
  );
}
