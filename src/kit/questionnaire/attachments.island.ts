// Attaches or removes a file at its question, while the rest of the form stays as it is.
import { inLang } from '../base/i18n.ts';
import { saveNow } from '../forms/autosave.island.ts';
import { explanation, holdButtons, pageLang, postInBackground } from '../forms/background.island.ts';
import { attachmentWords } from './attachments.messages.ts';
import { refresh } from './refresh.island.ts';

export function startAttachments(): void {
  document.addEventListener('change', ({ target }) => {
    if (!(target instanceof HTMLInputElement) || !target.files?.length) return;
    const question = target.closest<HTMLElement>('[data-slot]');
    if (question && target.form) holdButtons(target.form, attach(target.form, question, target));
  });
  document.addEventListener('click', ({ target }) => {
    const button = (target as Element).closest<HTMLButtonElement>('button[data-removal]');
    const question = button?.closest<HTMLElement>('[data-slot]');
    if (question && button?.form) holdButtons(button.form, remove(button.form, question, button));
  });
}

async function attach(
  form: HTMLFormElement,
  question: HTMLElement,
  input: HTMLInputElement,
): Promise<boolean> {
  const w = inLang(attachmentWords, pageLang());
  const files = [...(input.files ?? [])];
  const names = files.map((one) => one.name).join(', ');
  showStatus(question, 'field-hint', [w.sending(names)]);
  const body = new FormData();
  body.set('slot', question.dataset['slot'] ?? '');
  for (const file of files) body.append('files', file);
  const address = await uploadAddress(form, question);
  const outcome = address ? await postInBackground(address, body) : null;
  if (input.files?.[0] === files[0]) input.value = '';
  if (!outcome?.ok) {
    const reason = outcome ? explanation(outcome) : [w.saveFirst];
    showStatus(question, 'field-error', [`${w.notAttached(names)} `, ...reason]);
    return false;
  }
  await refresh(form, null);
  clearFaults(question);
  showStatus(question, 'field-hint', [w.attached(names)]);
  return true;
}

/** A draft has no address before its first save. */
async function uploadAddress(form: HTMLFormElement, question: HTMLElement): Promise<string | undefined> {
  const shown = (): string | undefined =>
    question.querySelector<HTMLElement>('[data-upload]')?.dataset['upload'];
  if (shown()) return shown();
  await saveNow(form, true);
  await refresh(form, null);
  return shown();
}

async function remove(
  form: HTMLFormElement,
  question: HTMLElement,
  button: HTMLButtonElement,
): Promise<boolean> {
  const { removal = '', filename = '' } = button.dataset;
  const outcome = await postInBackground(
    removal,
    new URLSearchParams({ act: 'remove-file', piece: button.value }),
  );
  if (!outcome.ok) {
    showStatus(question, 'field-error', explanation(outcome));
    return false;
  }
  question.querySelector<HTMLElement>('input[type=file]')?.focus();
  await refresh(form, null);
  showStatus(question, 'field-hint', [attachmentWords.removed[pageLang()](filename)]);
  return true;
}

/** The server's "this document is missing" is no longer true. */
function clearFaults(question: HTMLElement): void {
  const frame = question.closest('fieldset');
  frame?.removeAttribute('data-state');
  for (const fault of frame?.querySelectorAll('.field-error:not([role])') ?? []) fault.remove();
}

function showStatus(question: HTMLElement, className: string, content: readonly (string | Node)[]): void {
  const status = question.querySelector('[role=status]');
  status?.setAttribute('class', className);
  status?.replaceChildren(...content);
}
