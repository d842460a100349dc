// Adds the browser's colour picker beside a colour's code. The code stays the field, since a picker cannot be blank.
import { parseColour } from '#kit/base/colour.ts';
import { paletteOf } from '../core/palette.rules.ts';

export function startColourPickers(): void {
  for (const event of ['turbo:load', 'turbo:render']) document.addEventListener(event, addPicker);
  document.addEventListener('input', ({ target }) => {
    const [picker, code] = (target as Element).closest?.('.colour-picker')?.querySelectorAll('input') ?? [];
    if (!picker || !code) return;
    if (target === picker) code.value = picker.value;
    else picker.value = parseColour(code.value) ?? picker.value;
  });
  for (const event of ['input', 'preview:ready']) document.addEventListener(event, showInPreview);
}

/** Shows the colour, the logo and the name of the form in the preview beside it, before they are saved. */
function showInPreview(): void {
  const form = document.querySelector<HTMLInputElement>('input[data-colour-picker]')?.form;
  const body = document.querySelector<HTMLIFrameElement>('.site-preview iframe')?.contentDocument?.body;
  const brand = body?.querySelector('.brand');
  if (!form || !body || !brand) return;
  const typed = new FormData(form);
  const colour = parseColour(String(typed.get('colour')));
  body.toggleAttribute('data-brand', colour !== null);
  body.style.cssText = Object.entries(colour ? paletteOf(colour) : {})
    .map(([name, shade]) => `${name}:${shade}`)
    .join(';');
  const file = typed.get('files');
  const isChosen = file instanceof File && file.size > 0;
  const hidesName = typed.has('hidesName') && (isChosen || brand.querySelector('img') !== null);
  brand.lastElementChild?.setAttribute('class', hidesName ? 'visually-hidden' : 'brand-text');
  for (const name of body.querySelectorAll('.brand-name')) name.textContent = String(typed.get('name'));
  if (!isChosen) return;
  // The page's policy allows `data:` pictures, and no `blob:` ones.
  const reader = new FileReader();
  reader.onload = () =>
    brand.firstElementChild?.replaceWith(
      Object.assign(new Image(), { className: 'brand-logo', alt: '', src: String(reader.result) }),
    );
  reader.readAsDataURL(file);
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
