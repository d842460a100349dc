import { element } from '../base/element.island.ts';
import { type InLang, inLang } from '../base/i18n.ts';
import { pageLang } from '../forms/background.island.ts';
import { editorWords } from './messages.ts';

export function words(): InLang<typeof editorWords> {
  return inLang(editorWords, pageLang());
}

export function button(label: string, action: () => void): HTMLButtonElement {
  const made = element('button', { type: 'button', class: 'tool' }, label);
  made.addEventListener('click', action);
  return made;
}

/** It belongs to no form: Enter does not send the page's, and typing does not mark it as changed. */
export function textBox(onEnter: () => void): HTMLInputElement {
  const input = element('input', { type: 'text', form: '', autocomplete: 'off' });
  input.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' || event.isComposing) return;
    event.preventDefault();
    onEnter();
  });
  return input;
}

/** WebKit collects a field that is not in the page, even while its dialog is open. Turbo redraws only the head and body. */
export function chooseFile(accept: string, take: (file: File) => void): void {
  const input = document.documentElement.appendChild(element('input', { type: 'file', accept }));
  input.style.display = 'none';
  for (const end of ['change', 'cancel']) input.addEventListener(end, () => input.remove());
  input.addEventListener('change', () => input.files?.[0] && take(input.files[0]));
  input.click();
}
