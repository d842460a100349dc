// The toolbar is one stop for Tab. Arrows move among its buttons, and in its menus.
import type { EditorView } from 'prosemirror-view';
import { element } from '../base/element.island.ts';
import { button, words } from './dom.ts';
import type { Action, Tool } from './tools.ts';

export interface Toolbar {
  readonly dom: HTMLElement;
  /** Shows what applies at the cursor. */
  update(): void;
}

export function createToolbar(view: EditorView, groups: readonly (readonly Tool[])[]): Toolbar {
  const dom = element('div', { class: 'editor-tools', role: 'toolbar', 'aria-label': words().toolbar });
  const controls = new Map<HTMLElement, Tool>();
  for (const group of groups) {
    const box = dom.appendChild(element('div'));
    for (const tool of group) {
      const control = box.appendChild(toolButton(view, tool));
      control.tabIndex = controls.size === 0 ? 0 : -1;
      controls.set(control, tool);
    }
  }
  // The text keeps its selection, and a phone its keyboard.
  dom.addEventListener('mousedown', (event) => event.preventDefault());
  dom.addEventListener('keydown', (event) => {
    const next = moveFocus(event, [...controls.keys()], 'ArrowLeft', 'ArrowRight');
    if (next) for (const control of controls.keys()) control.tabIndex = control === next ? 0 : -1;
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    view.focus();
  });
  const update = (): void => {
    for (const [control, tool] of controls) {
      if ('menu' in tool) continue;
      control.ariaDisabled = String(!tool.run(view.state));
      if (tool.isOn) control.ariaPressed = String(tool.isOn(view.state));
    }
  };
  update();
  return { dom, update };
}

function perform(view: EditorView, { run }: Action): void {
  view.focus();
  run(view.state, view.dispatch, view);
}

function toolButton(view: EditorView, tool: Tool): HTMLElement {
  const control = button('', () =>
    'menu' in tool ? toggleMenu(view, control, tool.menu) : perform(view, tool),
  );
  control.title = tool.label;
  control.innerHTML = `<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d="${tool.icon}"/></svg>`;
  control.append(
    element('span', { class: tool.showsLabel ? 'editor-tool-name' : 'visually-hidden' }, tool.label),
  );
  if ('menu' in tool) Object.assign(control, { ariaHasPopup: 'menu', ariaExpanded: 'false' });
  return control;
}

/** A menu lists what can be done at the cursor, and closes when it loses the focus. */
function toggleMenu(view: EditorView, opener: HTMLElement, actions: readonly Action[]): void {
  if (opener.ariaExpanded === 'true') {
    view.focus();
    return;
  }
  const items = actions
    .filter(({ run }) => run(view.state))
    .map((action) =>
      Object.assign(
        button(action.label, () => perform(view, action)),
        {
          role: action.isOn ? 'menuitemcheckbox' : 'menuitem',
          ariaChecked: action.isOn ? String(action.isOn(view.state)) : null,
        },
      ),
    );
  const menu = element(
    'div',
    { class: 'menu-box menu-options', role: 'menu', 'aria-label': opener.title },
    ...items,
  );
  menu.addEventListener('focusout', ({ relatedTarget }) => {
    if (menu.contains(relatedTarget as Node | null) || opener.ariaExpanded === 'false') return;
    opener.ariaExpanded = 'false';
    menu.remove();
  });
  menu.addEventListener('keydown', (event) => {
    event.stopPropagation();
    moveFocus(event, items, 'ArrowUp', 'ArrowDown');
    if (event.key === 'Escape' || event.key === 'Tab') opener.focus();
  });
  opener.ariaExpanded = 'true';
  opener.after(menu);
  menu.style.setProperty('--opener', `${opener.offsetLeft}px`);
  items[0]?.focus();
}

function moveFocus(
  event: KeyboardEvent,
  among: readonly HTMLElement[],
  back: string,
  forth: string,
): HTMLElement | undefined {
  const at = among.indexOf(event.target as HTMLElement);
  const rank = { [back]: at - 1, [forth]: (at + 1) % among.length, Home: 0, End: -1 }[event.key];
  if (rank === undefined) return undefined;
  event.preventDefault();
  among.at(rank)?.focus();
  return among.at(rank);
}
