// Turbo shows nothing when a form gets no answer, as during a restart of the server, and puts a proxy's error page in its place.
import { showUnavailable } from '../ui/keep-upload.island.ts';
import { isDraft, schedule } from './autosave.island.ts';
import { backgroundWords } from './autosave.messages.ts';
import { pageLang } from './background.island.ts';

/** Says so at the end of the form, which keeps what was typed. Drafts and live pages have their own notice. */
export function tellOfNoAnswer(): void {
  document.addEventListener('turbo:submit-start', ({ target }) => {
    if (target instanceof HTMLFormElement) target.querySelector('[data-unavailable]')?.remove();
  });
  document.addEventListener('turbo:fetch-request-error', ({ target: form, defaultPrevented }) => {
    if (!(form instanceof HTMLFormElement) || defaultPrevented || isDraft(form)) return;
    if (form.getAttribute('method')?.toLowerCase() !== 'post') return;
    showUnavailable(form, backgroundWords.noAnswer[pageLang()]);
  });
  document.addEventListener('turbo:before-fetch-response', (event) => {
    const { target: form, detail } = event as CustomEvent<{ fetchResponse: { response: Response } }>;
    if (!(form instanceof HTMLFormElement) || !form.matches('[method=post]') || event.defaultPrevented)
      return;
    const { status, headers } = detail.fetchResponse.response;
    // Totem's own pages state their language.
    if (status < 500 || headers.has('content-language')) return;
    event.preventDefault();
    showUnavailable(form, backgroundWords.noAnswer[pageLang()]);
    if (isDraft(form)) schedule(form);
  });
}
