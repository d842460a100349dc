// The editors of cells that hold choices or several lines, made of the browser's own controls.
import type { ICellEditorComp, ICellEditorParams } from 'ag-grid-community';
import { plainWords } from '#kit/base/text.ts';
import { button, element } from './element.island.ts';
import { listSeparator } from './grid.rules.ts';

export interface ChoiceParams {
  readonly choices: readonly string[];
  readonly label: string;
  readonly done: string;
}

type Params = ICellEditorParams<unknown, string> & ChoiceParams;

function startsWithKey(label: string, key: string | null): boolean {
  return key?.length === 1 && plainWords(key) !== '' && plainWords(label).startsWith(plainWords(key));
}

export class OneChoice implements ICellEditorComp {
  readonly #select = element('select', { className: 'grid-select' });

  init({ choices, value, eventKey, label, stopEditing }: Params): void {
    const labels = new Set(['', ...choices, value ?? '']);
    this.#select.append(...[...labels].map((one) => new Option(one, one)));
    this.#select.value = choices.find((one) => startsWithKey(one, eventKey)) ?? value ?? '';
    this.#select.ariaLabel = label;
    // The arrow keys change the value too, and must not close the editor.
    let isPointer = eventKey === null;
    this.#select.onpointerdown = () => {
      isPointer = true;
    };
    this.#select.onkeydown = () => {
      isPointer = false;
    };
    this.#select.onchange = () => isPointer && stopEditing(true);
  }

  getGui(): HTMLElement {
    return this.#select;
  }

  afterGuiAttached(): void {
    this.#select.focus();
  }

  getValue(): string {
    return this.#select.value;
  }
}

/** Enter saves, as in any cell; with Shift or Alt, it adds a line. */
export class SeveralLines implements ICellEditorComp {
  readonly #area = element('textarea', { className: 'grid-lines', rows: 5 });

  init({ value, eventKey, label }: Params): void {
    this.#area.value = eventKey?.length === 1 ? eventKey : (value ?? '');
    this.#area.ariaLabel = label;
    this.#area.onkeydown = (event) => {
      const addsLine = event.key === 'Enter' && (event.shiftKey || event.altKey);
      if (addsLine) this.#area.setRangeText('\n', this.#area.selectionStart, this.#area.selectionEnd, 'end');
      if (event.key === 'Enter') event.preventDefault();
      if (addsLine || /^(?:Arrow|Home|End|Page)/.test(event.key)) event.stopPropagation();
    };
  }

  getGui(): HTMLElement {
    return this.#area;
  }

  afterGuiAttached(): void {
    this.#area.closest('[role=dialog]')?.setAttribute('aria-label', this.#area.ariaLabel ?? '');
    this.#area.focus();
    this.#area.setSelectionRange(this.#area.value.length, this.#area.value.length);
  }

  getValue(): string {
    return this.#area.value;
  }
}

export class SeveralChoices implements ICellEditorComp {
  readonly #group = element('div', { className: 'grid-choices', role: 'group' });
  #boxes: HTMLInputElement[] = [];
  #key: string | null = null;

  init({ choices, value, eventKey, label, done, stopEditing }: Params): void {
    const ticked = value ? value.split(listSeparator) : [];
    this.#key = eventKey;
    this.#boxes = [...new Set([...ticked, ...choices])].map((one) =>
      element('input', { type: 'checkbox', value: one, checked: ticked.includes(one) }),
    );
    this.#group.ariaLabel = label;
    // With a tabindex, a click on a label keeps the focus inside the editor.
    const labels = this.#boxes.map((box) => element('label', { tabIndex: -1 }, box, box.value));
    this.#group.append(
      element('div', {}, ...labels),
      button(done, () => stopEditing(true), 'secondary'),
    );
    this.#group.onkeydown = (event) => {
      const index = this.#boxes.indexOf(event.target as HTMLInputElement);
      const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
      const following = [...this.#boxes.slice(index + 1), ...this.#boxes];
      const next = step
        ? this.#boxes.at((index + step) % this.#boxes.length)
        : following.find((box) => startsWithKey(box.value, event.key));
      if (!next) return;
      event.preventDefault();
      next.focus();
    };
  }

  getGui(): HTMLElement {
    return this.#group;
  }

  afterGuiAttached(): void {
    this.#group.closest('[role=dialog]')?.setAttribute('aria-label', this.#group.ariaLabel ?? '');
    (this.#boxes.find((box) => startsWithKey(box.value, this.#key)) ?? this.#boxes[0])?.focus();
  }

  getValue(): string {
    return this.#boxes.flatMap((box) => (box.checked ? [box.value] : [])).join(listSeparator);
  }
}
