// The grid's headings: each column's menu, and the forms that add or rename a column without leaving the table.
import type { IHeaderComp, IHeaderParams } from 'ag-grid-community';
import { button, element, parsePage } from './element.island.ts';

export interface MenuItem {
  readonly label: string;
  run(): void;
}

/** A heading whose content the column's definition makes. */
export class Heading implements IHeaderComp {
  #content: HTMLElement = element('span');

  /** `name` leaves the heading's button out of what is read with each cell. */
  init({ content, name, eGridHeader }: IHeaderParams & { content(): HTMLElement; name?: string }): void {
    this.#content = content();
    if (name) eGridHeader.ariaLabel = name;
  }

  getGui(): HTMLElement {
    return this.#content;
  }

  refresh(): boolean {
    return false;
  }
}

/** Opens under a heading, and gives it the focus back. */
export function openMenu(heading: HTMLElement, label: string, items: readonly MenuItem[]): void {
  const menu = element('div', { className: 'grid-menu', popover: 'auto', role: 'menu', ariaLabel: label });
  const buttons = items.map((item) => {
    const onclick = (): void => {
      menu.hidePopover();
      item.run();
    };
    return element('button', { type: 'button', role: 'menuitem', tabIndex: -1, onclick }, item.label);
  });
  menu.append(...buttons);
  menu.onkeydown = (event) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.key === 'Tab' || event.key === 'Escape') menu.hidePopover();
    else if (step)
      buttons.at((buttons.indexOf(event.target as HTMLButtonElement) + step) % buttons.length)?.focus();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  menu.addEventListener('beforetoggle', ({ newState }) => {
    if (newState !== 'closed') return;
    if (menu.contains(document.activeElement)) heading.focus();
    setTimeout(() => menu.remove());
  });
  heading.closest('.grid-frame')?.append(menu);
  menu.showPopover();
  const { left, bottom } = heading.getBoundingClientRect();
  menu.style.left = `${Math.max(8, Math.min(left, innerWidth - menu.offsetWidth - 8))}px`;
  menu.style.top = `${Math.max(8, Math.min(bottom, innerHeight - menu.offsetHeight - 8))}px`;
  buttons[0]?.focus();
}

interface FormDialog {
  /** Of the page that has the form. */
  readonly address: string;
  readonly closeLabel: string;
  readonly failure: string;
  /** With the address that the form led to. */
  done(address: string): void;
}

/** Shows a page's own form over the table. If it cannot be fetched, the browser goes to that page. */
export async function openForm({ address, closeLabel, failure, done }: FormDialog): Promise<void> {
  const dialog = element('dialog', { className: 'grid-dialog', onclose: () => dialog.remove() });
  const alert = element('p', { role: 'alert' });
  const draw = async (answer: Response): Promise<boolean> => {
    const page = parsePage(await answer.text());
    const form = page.querySelector<HTMLFormElement>('main form:has([name=retour])');
    if (!form) return false;
    const title = page.querySelector('h1')?.textContent ?? '';
    const faults = page.querySelector<HTMLElement>('.error-summary');
    for (const back of form.querySelectorAll('a:not([href^="#"])'))
      back.replaceWith(button(closeLabel, () => dialog.close()));
    form.onsubmit = (event) => {
      event.preventDefault();
      void send(form);
    };
    dialog.ariaLabel = title;
    dialog.replaceChildren(element('h2', {}, title), ...(faults ? [faults] : []), form, alert);
    if (!dialog.open) {
      document.body.append(dialog);
      dialog.showModal();
    }
    (faults ?? form.querySelector<HTMLElement>('input:not([type=hidden])'))?.focus();
    return true;
  };
  const send = async (form: HTMLFormElement): Promise<void> => {
    const body = new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, String(value)]));
    const answer = await fetch(form.action, { method: 'POST', body }).catch(() => null);
    if (answer?.ok && answer.redirected) {
      dialog.close();
      // Its `close` event comes later, and the saved form would meanwhile raise the warning about unsaved text.
      dialog.remove();
      done(answer.url);
    } else if (!answer || !(await draw(answer))) alert.textContent = failure;
  };
  if (!(await fetch(address).then(draw, () => false))) location.assign(address);
}
