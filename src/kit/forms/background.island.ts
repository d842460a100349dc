// Sends a form's data while its page stays on screen, and makes the form's buttons wait for it.
import type { Lang } from '../base/i18n.ts';
import { backgroundHeader } from '../http/background-header.ts';
import { backgroundWords } from './autosave.messages.ts';
import type { BackgroundRefusal } from './background.ts';

export interface Failure extends BackgroundRefusal {
  readonly ok: false;
  /** After `offline`, the server may or may not have done it. */
  readonly cause: 'offline' | 'signedOut' | 'refused';
}

export function pageLang(): Lang {
  return document.documentElement.lang === 'en' ? 'en' : 'fr';
}

export async function postInBackground<Answer>(
  address: string,
  body: URLSearchParams | FormData | Blob,
  options: Pick<RequestInit, 'keepalive' | 'signal'> = {},
): Promise<{ readonly ok: true; readonly answer: Answer } | Failure> {
  const failure = (cause: Failure['cause'], text: keyof typeof backgroundWords): Failure => ({
    ok: false,
    cause,
    message: backgroundWords[text][pageLang()],
  });
  const headers = { accept: 'application/json', [backgroundHeader]: 'yes' };
  const request: RequestInit = { ...options, method: 'POST', headers, body, redirect: 'manual' };
  const response = await fetch(address, request).catch(() => null);
  if (response?.type === 'opaqueredirect') return failure('signedOut', 'signedOut');
  const answer: (Answer & Partial<BackgroundRefusal>) | null = await response?.json().catch(() => null);
  if (answer && response?.ok) return { ok: true, answer };
  const status = response?.status ?? 0;
  if (answer?.message && status < 500)
    return { ok: false, cause: 'refused', message: answer.message, theirs: answer.theirs };
  if (status === 413) return failure('refused', 'tooLarge');
  return [403, 404, 410].includes(status) ? failure('refused', 'gone') : failure('offline', 'offline');
}

/** The sentence, followed after an expired session by a link that leaves this page open. */
export function explanation({ cause, message }: Failure): (string | Node)[] {
  if (cause !== 'signedOut') return [message];
  const lang = pageLang();
  const link = Object.assign(document.createElement('a'), {
    href: lang === 'en' ? '/en/connexion' : '/connexion',
    target: '_blank',
    textContent: backgroundWords.signIn[lang],
  });
  return [`${message} `, link, '.'];
}

const running = new WeakMap<HTMLFormElement, Set<Promise<boolean>>>();
const heldButtons = new WeakMap<HTMLFormElement, HTMLElement | null>();

/** A button pressed during `work` acts after it, unless it answers false. */
export function holdButtons(form: HTMLFormElement, work: Promise<boolean>): void {
  const all = running.get(form) ?? new Set();
  running.set(form, all.add(work));
  void work.then((mayGoOn) => {
    all.delete(work);
    if (!mayGoOn) heldButtons.delete(form);
    const button = heldButtons.get(form);
    if (all.size > 0 || button === undefined) return;
    heldButtons.delete(form);
    if (form.isConnected && button?.isConnected !== false) form.requestSubmit(button);
  });
}

/** Sent during a save, a form would carry the old version and conflict with it. Sent during an upload, it would lack the file. */
export function startHoldingButtons(): void {
  const hold = (event: SubmitEvent): void => {
    const form = event.target as HTMLFormElement;
    if (!running.get(form)?.size) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    heldButtons.set(form, event.submitter);
  };
  addEventListener('submit', hold, true);
}
