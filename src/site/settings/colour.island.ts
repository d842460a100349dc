// Adds the browser's colour picker beside a colour's code. The code stays the field, since a picker cannot be blank.
import { parseColour } from '#kit/base/colour.ts';

export function startColourPickers(): void {
  for (const event of ['turbo:load', 'turbo:render']) document.addEventListener(event, addPicker);
  document.addEventListener('input', ({ target }) => {
    const [picker, code] = (target as Element).closest?.('.colour-picker')?.querySelectorAll('input') ?? [];
    if (!picker || !code) return;
    if (target === picker) code.value = picker.value;
    else picker.value = parseColour(code.value) ?? picker.value;
  });
}

function addPicker(): void {
  const code = document.querySelector<HTMLInputElement>('.field > input[data-colour-picker]');
  if (!code) return;
  const picker = Object.assign(document.createElement('input'), {
    type: 'color',
    defaultValue: parseColour(code.value) ?? '#ffffff',
    ariaLabel: code.dataset['colourPicker'],
  });
  const row = Object.assign(document.createElement('div'), { className: 'colour-picker' });
  code.before(row);
  row.append(picker, code);
}
