// Keeps a questionnaire up to date while it is answered. The server draws the form again; this copies what changed into the page.

type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;

const marker = '[data-questionnaire]';
let pending: AbortController | undefined;
let timer: number | undefined;
/** Set while a button is sent the ordinary way, after its request failed. */
let isPlainSubmit = false;

export function startQuestionnaires(): void {
  const later = (delay: number) => (event: Event) => {
    // A list's search box chooses in it without an event.
    const list = (event.target as Element).closest('.picker-search')?.nextElementSibling;
    const { form, name = '' } = (list ?? event.target) as Partial<Control>;
    const watched = form?.querySelector<HTMLElement>(marker)?.dataset['watched']?.split(' ');
    if (!form || form.ariaBusy || !name || !watched?.includes(name.split('.')[0] ?? '')) return;
    window.clearTimeout(timer);
    timer = window.setTimeout(() => void refresh(form, null), delay);
  };
  document.addEventListener('input', later(600));
  document.addEventListener('change', later(0));
  document.addEventListener('submit', async (event) => {
    const { target: form, submitter: button } = event;
    if (!(form instanceof HTMLFormElement) || !form.querySelector(marker)) return;
    window.clearTimeout(timer);
    if (!(button instanceof HTMLButtonElement) || button.name !== 'redraw' || isPlainSubmit) return;
    event.preventDefault();
    if (form.ariaBusy) return;
    form.ariaBusy = 'true';
    const isDone = await refresh(form, button);
    form.ariaBusy = null;
    if (isDone) return;
    isPlainSubmit = true;
    form.requestSubmit(button);
    isPlainSubmit = false;
  });
}

/** False if the server did not answer with the same questionnaire. */
async function refresh(form: HTMLFormElement, button: HTMLButtonElement | null): Promise<boolean> {
  pending?.abort();
  pending = new AbortController();
  const body = new URLSearchParams();
  for (const [name, value] of new FormData(form)) if (typeof value === 'string') body.append(name, value);
  body.set('redraw', button?.value ?? 'refresh');
  const html = await fetch(form.getAttribute('action') ?? '', {
    method: 'POST',
    body: form.enctype === 'multipart/form-data' ? multipart(body) : body,
    signal: pending.signal,
  })
    .then((answer) => answer.text())
    .catch(() => '');
  const drawn = new DOMParser().parseFromString(html, 'text/html');
  const [was, now] = [form, drawn].map((one) => one.querySelector<HTMLElement>(marker));
  const fresh = now?.closest('form');
  if (!fresh || was?.dataset['questionnaire'] !== now?.dataset['questionnaire']) return false;
  for (const part of document.querySelectorAll<HTMLElement>('[data-item], [data-refreshed]')) {
    const other = drawn.getElementById(part.id);
    if (other && 'item' in part.dataset) part.hidden = other.hidden;
    else if (other && other.innerHTML !== part.innerHTML)
      part.replaceChildren(...other.cloneNode(true).childNodes);
  }
  copyValues(form, fresh, body);
  if (button && button.value !== 'refresh') replaceRows(button, drawn);
  return true;
}

/** Takes what the server filled in, unless the field was changed meanwhile. */
function copyValues(form: HTMLFormElement, fresh: HTMLFormElement, sent: URLSearchParams): void {
  const selector = `input:is([type=text], [type=date], [name=_version]), textarea, select, ${marker} > input`;
  const values = new Map([...fresh.querySelectorAll<Control>(selector)].map((one) => [one.name, one.value]));
  for (const control of form.querySelectorAll<Control>(selector)) {
    const value = values.get(control.name);
    if (value === undefined || control.value !== sent.get(control.name)) continue;
    if (value.trim() !== control.value.trim()) control.value = value;
  }
}

function replaceRows(button: HTMLButtonElement, drawn: Document): void {
  const item = button.closest('[data-item]');
  const fresh = item && drawn.getElementById(item.id);
  if (!item || !fresh) return;
  item.replaceWith(fresh);
  const adders = [...fresh.querySelectorAll<HTMLButtonElement>('button[value^="add "]')];
  const place = button.value.replace(/^\w+/, 'add');
  const adder = adders.find((one) => `${place} `.startsWith(`${one.value} `));
  const rows = (adder?.closest('fieldset') ?? fresh).querySelectorAll('[data-row]');
  const added =
    button.value === place && rows[rows.length - 1]?.querySelector<Control>('input, select, textarea');
  (added || adder)?.focus();
}

/** A form that takes files is read in no other encoding. */
function multipart(fields: URLSearchParams): FormData {
  const body = new FormData();
  for (const [name, value] of fields) body.append(name, value);
  return body;
}
