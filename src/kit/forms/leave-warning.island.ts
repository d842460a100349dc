// Asks before what was typed in a long form, or in the side panel, is lost. A draft is saved first, and asks only if that fails.
import { visit } from '@hotwired/turbo';
import { isDraft, saveDrafts } from './autosave.island.ts';
import { autosaveWords } from './autosave.messages.ts';
import { pageLang } from './background.island.ts';
import { isGuarded, isUnsaved, isUntouched, release } from './unsaved.island.ts';
import { abandonCopy } from './unsent/copies.island.ts';

/** How long a link waits for a draft to be saved. */
const patienceMs = 4_000;

/** The part of the Navigation API that is used. Not every browser has it. */
interface Traversal extends Event {
  readonly navigationType: string;
  readonly hashChange: boolean;
  readonly destination: { readonly sameDocument: boolean };
}

export function startLeaveWarning(): void {
  addEventListener('beforeunload', (event) => {
    if (formsAtRisk(document).length === 0) return;
    void saveDrafts();
    event.preventDefault();
  });
  document.addEventListener('turbo:before-visit', (event) => {
    const { url } = (event as CustomEvent<{ url: string }>).detail;
    if (event.defaultPrevented || (isLive() && new URL(url).pathname === location.pathname)) return;
    guard(event, null, () => visit(url, { action: 'advance' }));
  });
  addEventListener('submit', guardOtherForms, true);
  // Turbo cannot cancel the Back button.
  (window as { navigation?: EventTarget }).navigation?.addEventListener('navigate', (event) => {
    const { navigationType, hashChange, destination, cancelable } = event as Traversal;
    if (navigationType !== 'traverse' || hashChange || !destination.sameDocument || !cancelable) return;
    void saveDrafts();
    if (!mayDiscard(document)) event.preventDefault();
  });
}

/** Whether this part of the page may go: nothing was typed in it, or the person agrees to lose it. */
export function mayDiscard(part: ParentNode, except: HTMLFormElement | null = null): boolean {
  const forms = formsAtRisk(part, except);
  if (forms.length > 0 && !confirm(autosaveWords.leave[pageLang()])) return false;
  forms.forEach(abandonCopy);
  forms.forEach(release);
  return true;
}

/** A live page keeps what was typed when it is drawn again. */
function isLive(): boolean {
  return 'live' in document.body.dataset;
}

/** Sending one form draws the page again without what was typed in the others. */
function guardOtherForms(event: SubmitEvent): void {
  const form = event.target as HTMLFormElement;
  // The browser sends a form with `data-turbo="false"`, and `beforeunload` asks.
  if (isLive() || !form.matches('[method=post]:not([data-turbo=false])')) return;
  if (event.submitter?.dataset['turbo'] === 'false') return;
  // After a conflict, a page offers several ways to send the text that came back.
  for (const other of formsAtRisk(document, form))
    if (isUntouched(other) && other.getAttribute('action') === form.getAttribute('action')) release(other);
  guard(event, form, () => form.requestSubmit(event.submitter));
}

function guard(event: Event, sent: HTMLFormElement | null, resume: () => void): void {
  const hasDraft = formsAtRisk(document, sent).some(isDraft);
  if (!hasDraft && mayDiscard(document, sent)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  if (!hasDraft) return;
  const { body } = document;
  const waited = new Promise((resolve) => setTimeout(resolve, patienceMs));
  void Promise.race([saveDrafts(), waited]).then(() => {
    if (document.body === body && mayDiscard(document, sent)) resume();
  });
}

function formsAtRisk(part: ParentNode, except: HTMLFormElement | null = null): HTMLFormElement[] {
  const forms = [...part.querySelectorAll<HTMLFormElement>('form[method=post]')];
  return forms.filter((form) => form !== except && isUnsaved(form) && isGuarded(form));
}
