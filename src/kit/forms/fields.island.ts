// Adds a search box to each long list of names, announces conditional questions and the browser's refusals, and fetches the Markdown editor where a page needs it.
import { foldedText } from '../base/text.ts';
import { announce } from '../ui/announce.island.ts';
import { announceQuestions } from './conditions.island.ts';
import { countPlainText } from './length.island.ts';
import { pickerWords } from './messages.ts';

declare const MARKDOWN_EDITOR_HREF: string;

/** A shorter list is read at a glance. */
const optionsMin = 12;

export function startFields(): void {
  for (const event of ['turbo:load', 'turbo:render', 'turbo:frame-render'])
    document.addEventListener(event, enhance);
  document.addEventListener('input', ({ target }) => {
    if (target instanceof HTMLInputElement && target.matches('.picker-search input')) filter(target);
    countPlainText(target);
  });
  document.addEventListener('keydown', (event) => {
    const { target, key } = event;
    if (!(target instanceof HTMLInputElement) || !target.matches('.picker-search input')) return;
    if (key !== 'Enter' && key !== 'ArrowDown') return;
    // Enter would send the form with whoever was chosen before.
    event.preventDefault();
    listOf(target)?.focus();
  });
  document.addEventListener('change', ({ target }) => {
    const chosen = target instanceof HTMLSelectElement ? target.selectedOptions[0] : (target as HTMLElement);
    const met = chosen?.matches(':checked') ? (chosen.dataset['meets']?.split(' ') ?? []) : [];
    const form = chosen?.closest('form');
    announceQuestions(
      met.flatMap((number) => [...(form?.querySelectorAll(`[data-when="${number}"]`) ?? [])]),
    );
  });
  document.addEventListener('invalid', announceRefusal, true);
  enhance();
}

/**
 * Orca does not read the browser's own message. The check stays, since the server cannot make it:
 * a date that is half typed would be sent as an empty one.
 */
function announceRefusal({ target }: Event): void {
  const field = target as HTMLInputElement;
  const first = [...(field.form?.elements ?? [])].find((one) => one.matches(':invalid:not(fieldset)'));
  if (field === first) announce(field.validationMessage);
}

function words(): (typeof pickerWords)['fr'] {
  return pickerWords[document.documentElement.lang === 'en' ? 'en' : 'fr'];
}

function enhance(): void {
  if (document.querySelector('text-editor')) void import(MARKDOWN_EDITOR_HREF);
  for (const line of document.querySelectorAll('.field-length')) countPlainText(line.previousElementSibling);
  for (const list of document.querySelectorAll<HTMLSelectElement>('select[data-picker]')) {
    if (list.options.length < optionsMin || list.previousElementSibling?.matches('.picker-search')) continue;
    const { search } = words();
    const input = Object.assign(document.createElement('input'), {
      type: 'search',
      autocomplete: 'off',
      placeholder: search,
      ariaLabel: search,
      ariaDescription: list.labels[0]?.textContent?.trim() ?? null,
    });
    input.setAttribute('aria-controls', list.id);
    const box = Object.assign(document.createElement('div'), { className: 'picker-search' });
    box.append(input, Object.assign(document.createElement('span'), { role: 'status' }));
    list.before(box);
  }
}

function listOf(input: HTMLInputElement): HTMLSelectElement | null {
  const list = input.parentElement?.nextElementSibling;
  return list instanceof HTMLSelectElement ? list : null;
}

/** Leaves the names that hold every typed word, and chooses a name that is left alone. */
function filter(input: HTMLInputElement): void {
  const list = listOf(input);
  const status = input.nextElementSibling;
  if (!list || !status) return;
  const typed = foldedText(input.value).split(' ').filter(Boolean);
  const names = [...list.options].filter((option) => option.value !== '');
  for (const option of names) {
    const name = foldedText(option.text);
    option.hidden = !typed.every((word) => name.includes(word));
  }
  const [first, ...others] = names.filter((option) => !option.hidden && !option.disabled);
  const isAlone = first !== undefined && others.length === 0;
  if (isAlone) first.selected = true;
  else if (list.selectedOptions[0]?.hidden && list.options[0]?.value === '') list.selectedIndex = 0;
  if (typed.length === 0) status.textContent = '';
  else
    status.textContent = isAlone ? words().chosen(first.text) : words().found(first ? others.length + 1 : 0);
}
