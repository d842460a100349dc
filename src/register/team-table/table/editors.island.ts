// The editors of cells that hold choices or several lines, made of the browser's own controls.
import type { ICellEditorComp, ICellEditorParams } from 'ag-grid-community';
import { foldedText } from '#kit/base/text.ts';
import { announceMatches } from '#kit/forms/matches.island.ts';
import { button, choiceTag, element } from './element.island.ts';
import { type GridChoice, type GridColumn, listSeparator } from './grid.rules.ts';
import { fill, type GridWords } from './grid-words.rules.ts';
import { labelsOf } from './sheet.island.ts';

export interface EditorParams {
  readonly gridColumn: GridColumn;
  readonly words: GridWords;
}

type Params = ICellEditorParams<unknown, string> & EditorParams;

function plain(text: string): string {
  return foldedText(text) || text.trim();
}

/** Those that are the typed text come first, then those that start with it. */
function matching(choices: readonly GridChoice[], typed: string): GridChoice[] {
  const sought = plain(typed);
  const rankOf = ({ label }: GridChoice): number =>
    sought === '' || plain(label) === sought ? 0 : plain(label).startsWith(sought) ? 1 : 2;
  return choices.filter(({ label }) => plain(label).includes(sought)).sort((a, b) => rankOf(a) - rankOf(b));
}

/** The name of the choice that the typed text would create, if any. */
function newChoice(column: GridColumn, choices: readonly GridChoice[], typed: string): string | null {
  const name = typed.trim();
  const isNew = name !== '' && !choices.some(({ label }) => plain(label) === plain(name));
  return column.takesChoices && isNew ? name : null;
}

function searchBox({ gridColumn, words, eventKey }: Params): HTMLInputElement {
  return element('input', {
    type: 'text',
    autocomplete: 'off',
    maxLength: 100,
    value: eventKey?.length === 1 ? eventKey.trim() : '',
    placeholder: gridColumn.takesChoices ? words.findOrAddChoice : words.findChoice,
    ariaLabel: gridColumn.head,
  });
}

function nameDialog(editor: HTMLElement, name: string | null): void {
  editor.closest('[role=dialog]')?.setAttribute('aria-label', name ?? '');
}

/** A search box above the choices. Only Enter, Tab or a click chooses: leaving it changes nothing. */
export class OneChoice implements ICellEditorComp {
  readonly #box = element('div', { className: 'grid-choices' });
  readonly #list = element('div', { id: 'grid-options', role: 'listbox', tabIndex: -1 });
  #search = element('input');
  #labels: string[] = [];
  #active = 0;
  #value = '';

  init(params: Params): void {
    const { gridColumn, value, stopEditing } = params;
    const search = searchBox(params);
    this.#value = value ?? '';
    this.#search = Object.assign(search, {
      role: 'combobox',
      ariaExpanded: 'true',
      ariaAutoComplete: 'list',
    });
    search.setAttribute('aria-controls', this.#list.id);
    search.oninput = () => this.#draw(params);
    search.onkeydown = (event) => {
      const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
      if (event.key === 'Enter' || event.key === 'Tab')
        this.#value = this.#labels[this.#active] ?? this.#value;
      if (/^(?:Arrow|Home|End|Page)/.test(event.key)) event.stopPropagation();
      if (!step) return;
      event.preventDefault();
      this.#activate(Math.max(0, Math.min(this.#labels.length - 1, this.#active + step)));
    };
    this.#list.ariaLabel = gridColumn.head;
    this.#list.onclick = ({ target }) => {
      const rank = [...this.#list.children].findIndex((option) => option.contains(target as Node));
      this.#value = this.#labels[rank] ?? this.#value;
      stopEditing(true);
    };
    this.#box.append(search, this.#list);
    this.#draw(params);
  }

  #draw({ gridColumn, words }: Params): void {
    const [typed, all] = [this.#search.value, gridColumn.choices ?? []];
    const options = matching(all, typed).map((one): [string, Node | string] => [one.label, choiceTag(one)]);
    if (typed !== '') announceMatches(options.length);
    const created = newChoice(gridColumn, all, typed);
    if (created) options.push([created, fill(words.createChoice, { name: created })]);
    if (typed === '' && this.#value !== '') options.push(['', words.clear]);
    this.#labels = options.map(([label]) => label);
    this.#list.replaceChildren(
      ...options.map(([, content], rank) =>
        element('div', { id: `grid-option-${rank}`, role: 'option' }, content),
      ),
    );
    if (options.length === 0)
      this.#list.append(element('div', { role: 'option', ariaDisabled: 'true' }, words.noChoice));
    this.#activate(typed === '' ? this.#labels.indexOf(this.#value) : 0);
  }

  #activate(rank: number): void {
    this.#active = rank;
    const options = [...this.#list.children];
    for (const [at, option] of options.entries())
      option.ariaSelected = String(at === rank && at < this.#labels.length);
    this.#search.setAttribute('aria-activedescendant', options[rank]?.id ?? '');
    options[rank]?.scrollIntoView({ block: 'nearest' });
  }

  getGui(): HTMLElement {
    return this.#box;
  }

  afterGuiAttached(): void {
    nameDialog(this.#box, this.#list.ariaLabel);
    this.#search.focus();
    this.#activate(this.#active);
  }

  getValue(): string {
    return this.#value;
  }
}

/** Enter saves, as in any cell; with Shift or Alt, it adds a line. */
export class SeveralLines implements ICellEditorComp {
  readonly #area = element('textarea', { className: 'grid-lines', rows: 5 });

  init({ value, eventKey, gridColumn }: Params): void {
    this.#area.value = eventKey?.length === 1 ? eventKey : (value ?? '');
    this.#area.ariaLabel = gridColumn.head;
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
    nameDialog(this.#area, this.#area.ariaLabel);
    this.#area.focus();
    this.#area.setSelectionRange(this.#area.value.length, this.#area.value.length);
  }

  getValue(): string {
    return this.#area.value;
  }
}

/** Tick boxes under a search box. There, Enter ticks the first match or creates the choice; with nothing typed, it saves. */
export class SeveralChoices implements ICellEditorComp {
  readonly #group = element('div', { className: 'grid-choices', role: 'group' });
  readonly #list = element('div');
  #search = element('input');
  #choices: GridChoice[] = [];
  #ticked = new Set<string>();

  init(params: Params): void {
    const { gridColumn, value, words, stopEditing } = params;
    const known = gridColumn.choices ?? [];
    this.#ticked = new Set(labelsOf(gridColumn, value ?? ''));
    const first = [...this.#ticked].map(
      (label) => known.find((one) => one.label === label) ?? { label, colour: null },
    );
    this.#choices = [...new Set([...first, ...known])];
    this.#search = searchBox(params);
    this.#search.oninput = () => this.#draw(params);
    this.#group.ariaLabel = gridColumn.head;
    this.#group.append(
      this.#search,
      this.#list,
      button(words.done, () => stopEditing(true), 'secondary'),
    );
    this.#group.onkeydown = (event) => this.#press(event, params);
    this.#draw(params);
  }

  #press(event: KeyboardEvent, params: Params): void {
    const controls = [this.#search, ...this.#list.querySelectorAll<HTMLElement>('input, button')];
    const index = controls.indexOf(event.target as HTMLElement);
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const typed = this.#search.value;
    if (/^(?:Arrow|Home|End|Page)/.test(event.key)) event.stopPropagation();
    if (step) controls.at((index + step) % controls.length)?.focus();
    else if (event.key === 'Enter' && typed !== '' && controls[index]?.matches('[type=text], button')) {
      const found = index === 0 ? matching(this.#choices, typed)[0]?.label : undefined;
      this.#tick(found ?? newChoice(params.gridColumn, this.#choices, typed), params);
      event.stopPropagation();
    } else return;
    event.preventDefault();
  }

  #tick(label: string | null, params: Params): void {
    if (label === null) return;
    if (!this.#choices.some((one) => one.label === label)) this.#choices.unshift({ label, colour: null });
    this.#ticked.add(label);
    this.#search.value = '';
    this.#search.focus();
    this.#draw(params);
  }

  #draw(params: Params): void {
    const { gridColumn, words } = params;
    const typed = this.#search.value;
    const lines: HTMLElement[] = matching(this.#choices, typed).map((choice) => {
      const box = element('input', { type: 'checkbox', checked: this.#ticked.has(choice.label) });
      box.onchange = () => (box.checked ? this.#ticked.add(choice.label) : this.#ticked.delete(choice.label));
      // With a tabindex, a click on a label keeps the focus inside the editor.
      return element('label', { tabIndex: -1 }, box, choiceTag(choice));
    });
    if (typed !== '') announceMatches(lines.length);
    const created = newChoice(gridColumn, this.#choices, typed);
    if (created)
      lines.push(button(fill(words.createChoice, { name: created }), () => this.#tick(created, params)));
    this.#list.replaceChildren(...(lines.length > 0 ? lines : [element('p', {}, words.noChoice)]));
  }

  getGui(): HTMLElement {
    return this.#group;
  }

  afterGuiAttached(): void {
    nameDialog(this.#group, this.#group.ariaLabel);
    this.#search.focus();
  }

  getValue(): string {
    return [...this.#ticked].join(listSeparator);
  }
}
