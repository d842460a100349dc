// Keeps a questionnaire up to date while it is answered.
import { backgroundWords } from '../forms/autosave.messages.ts';
import { pageLang } from '../forms/background.island.ts';
import { formOf } from '../forms/unsaved.island.ts';
import { startAttachments } from './attachments.island.ts';
import { questionnaireMarker, refresh } from './refresh.island.ts';
import { updateVisibility } from './visibility.island.ts';

let timer: number | undefined;
/** Set while a button is sent the ordinary way, after its request failed. */
let isPlainSubmit = false;

export function startQuestionnaires(): void {
  startAttachments();
  const follow = (delay: number) => (event: Event) => {
    const form = formOf(event);
    const watched = form?.querySelector<HTMLElement>(questionnaireMarker)?.dataset['watched']?.split(' ');
    if (!form || !watched) return;
    updateVisibility(form);
    // A list's search box chooses in it without an event.
    const target = event.target as Element;
    const name = (target.closest('.picker-search')?.nextElementSibling ?? target).getAttribute('name');
    if (form.ariaBusy || !name || !watched.includes(name.split('.')[0] ?? '')) return;
    window.clearTimeout(timer);
    timer = window.setTimeout(() => void refresh(form, null), delay);
  };
  document.addEventListener('input', follow(600));
  document.addEventListener('change', follow(0));
  document.addEventListener('submit', async (event) => {
    const { target: form, submitter: button } = event;
    if (!(form instanceof HTMLFormElement) || !form.querySelector(questionnaireMarker)) return;
    window.clearTimeout(timer);
    if (!(button instanceof HTMLButtonElement) || button.name !== 'redraw' || isPlainSubmit) return;
    event.preventDefault();
    if (form.ariaBusy) return;
    form.ariaBusy = 'true';
    const outcome = await refresh(form, button);
    form.ariaBusy = null;
    // The browser's error page would take the place of what was typed.
    if (outcome === 'offline') button.after(offlineNotice(form));
    if (outcome !== 'other-page') return;
    isPlainSubmit = true;
    form.requestSubmit(button);
    isPlainSubmit = false;
  });
}

function offlineNotice(form: HTMLFormElement): HTMLElement {
  form.querySelector('[data-offline]')?.remove();
  const notice = Object.assign(document.createElement('span'), { className: 'field-error', role: 'alert' });
  notice.dataset['offline'] = '';
  notice.textContent = ` ${backgroundWords.offline[pageLang()]}`;
  return notice;
}
