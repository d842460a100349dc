// The controls of a picture's width and row in the editor.
import { element } from '../base/element.island.ts';
import { inLang } from '../base/i18n.ts';
import { pictureRowWords } from '../formats/picture-rows.messages.ts';
import { widthChoices, widthLabel } from '../formats/picture-rows.ts';
import type { PictureLayout } from '../formats/rich-text.ts';
import { pageLang } from '../forms/background.island.ts';

export interface PictureControls {
  readonly labels: readonly HTMLElement[];
  show(layout: PictureLayout, followsPicture: boolean): void;
}

/** They belong to no form. */
export function pictureControls(change: (layout: Required<PictureLayout>) => void): PictureControls {
  const w = inLang(pictureRowWords, pageLang());
  const list = element('select', { form: '' });
  const box = element('input', { type: 'checkbox', form: '' });
  const boxLabel = element('label', { class: 'editor-beside' }, box, w.beside);
  for (const control of [list, box])
    control.addEventListener('change', () =>
      change({ width: Number(list.value) || null, isBeside: box.checked }),
    );
  return {
    labels: [element('label', {}, w.width, list), boxLabel],
    show: ({ width, isBeside = false }, followsPicture) => {
      const value = String(width ?? '');
      if (![...list.options].some((option) => option.value === value))
        list.replaceChildren(
          new Option(w.automatic, ''),
          ...widthChoices(width).map((one) => new Option(widthLabel(one, pageLang()), String(one))),
        );
      list.value = value;
      box.checked = isBeside;
      boxLabel.hidden = !followsPicture;
    },
  };
}
