// Knows which forms hold answers that are not saved.

/** Without a text area, a form is long from this many questions on. */
const longFormMin = 5;

export type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;

/** What each field of a form held at one moment. */
export type Snapshot = ReadonlyMap<Control, string>;

/** A form that is `released` was sent, or its author agreed to lose it. */
const states = new WeakMap<HTMLFormElement, 'typed' | 'released'>();

export function watchTyping(): void {
  for (const name of ['input', 'change']) document.addEventListener(name, noteTyping, true);
  document.addEventListener('turbo:submit-start', ({ target }) => release(target as HTMLFormElement));
  document.addEventListener('turbo:submit-end', (event) => {
    if (!(event as CustomEvent<{ success?: boolean }>).detail.success)
      states.set(event.target as HTMLFormElement, 'typed');
  });
  // After Turbo and the other scripts: the browser itself sends this one.
  addEventListener('submit', ({ target, defaultPrevented }) => {
    if (!defaultPrevented) release(target as HTMLFormElement);
  });
}

function noteTyping(event: Event): void {
  const form = formOf(event);
  if (form && !(form.ariaBusy && isReleased(form))) states.set(form, 'typed');
}

export function formOf({ target }: Event): HTMLFormElement | null {
  return target instanceof HTMLFormElement ? target : ((target as Partial<Control> | null)?.form ?? null);
}

export function release(form: HTMLFormElement): void {
  states.set(form, 'released');
}

export function isUntouched(form: HTMLFormElement): boolean {
  return !states.has(form);
}

export function isReleased(form: HTMLFormElement): boolean {
  return states.get(form) === 'released';
}

/** For a script that changed the answers, so that the fields no longer show it. */
export function markUnsaved(form: HTMLFormElement): void {
  form.dataset['unsaved'] = '';
  form.dispatchEvent(new Event('input', { bubbles: true }));
}

/** The server sets `data-unsaved` on a form that comes back with what was typed. */
export function isUnsaved(form: HTMLFormElement): boolean {
  const state = states.get(form);
  if (state === 'released') return false;
  return 'unsaved' in form.dataset || (state === 'typed' && controlsOf(form).some(isChanged));
}

/** Whether it takes long enough to fill in that it must not be lost. */
export function isGuarded(form: HTMLFormElement): boolean {
  if ('autosave' in form.dataset || form.closest('.list-panel')) return true;
  const controls = controlsOf(form);
  return (
    controls.some((one) => one.type === 'textarea') ||
    new Set(controls.map((one) => one.name)).size >= longFormMin
  );
}

/** The fields in which a person answers. */
export function controlsOf(form: HTMLFormElement): Control[] {
  const answers = ':is(input, textarea, select)[name]:not([type=hidden], [type=submit], [readonly])';
  return [...form.elements].filter((one): one is Control => one.matches(answers));
}

export function snapshotOf(form: HTMLFormElement): Snapshot {
  const controls = controlsOf(form).filter((one) => one.type !== 'file');
  return new Map(controls.map((one) => [one, currentValue(one)]));
}

/** Takes these values as the stored ones, but for the named fields. False if one of those holds a change. */
export function markSaved(form: HTMLFormElement, snapshot: Snapshot, except: readonly string[]): boolean {
  const leftOut = [...snapshot.keys()].filter((one) => except.includes(one.name));
  for (const [control, value] of snapshot) if (!leftOut.includes(control)) control.dataset['stored'] = value;
  if (leftOut.length === 0) delete form.dataset['unsaved'];
  return !('unsaved' in form.dataset) && !leftOut.some(isChanged);
}

export function hasChangedSince(snapshot: Snapshot): boolean {
  return [...snapshot].some(([control, value]) => currentValue(control) !== value);
}

/** By name, what the server holds of the form's text areas. */
export function storedLongTexts(form: HTMLFormElement): Record<string, string> {
  const areas = controlsOf(form).filter((one) => one.type === 'textarea');
  return Object.fromEntries(areas.map((one) => [one.name, storedValue(one)]));
}

export function storedValue(control: Control): string {
  return control.dataset['stored'] ?? drawnValue(control);
}

function isChanged(control: Control): boolean {
  return currentValue(control) !== storedValue(control);
}

export function isBox(control: Control): control is HTMLInputElement {
  return control.type === 'checkbox' || control.type === 'radio';
}

export function currentValue(control: Control): string {
  return isBox(control) ? String(control.checked) : control.value.trim();
}

function drawnValue(control: Control): string {
  if (control instanceof HTMLSelectElement)
    return (
      ([...control.options].findLast((one) => one.defaultSelected) ?? control.options[0])?.value.trim() ?? ''
    );
  const { defaultValue } = control;
  return isBox(control) ? String(control.defaultChecked) : defaultValue.trim();
}
