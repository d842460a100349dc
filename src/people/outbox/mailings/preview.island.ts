// Draws a mailing's preview, its recipients and its warnings again after a pause in the typing, and names its button.

const pauseMs = 900;
let timer: ReturnType<typeof setTimeout> | undefined;
let running: AbortController | undefined;

async function refresh(form: HTMLFormElement): Promise<void> {
  running?.abort();
  running = new AbortController();
  const body = new URLSearchParams();
  for (const [name, value] of new FormData(form)) body.append(name, String(value));
  body.set('act', 'preview');
  const response = await fetch(form.action, { method: 'POST', body, signal: running.signal });
  const page = new DOMParser().parseFromString(await response.text(), 'text/html');
  for (const part of document.querySelectorAll('[data-mail-part]')) {
    const fresh = page.getElementById(part.id);
    if (fresh && fresh.innerHTML !== part.innerHTML) part.replaceChildren(...fresh.childNodes);
  }
}

/** Without scripts the label stays, since it could not follow the choice. */
function nameButton(): void {
  const form = document.querySelector<HTMLFormElement>('form[data-mailing]');
  const button = form?.querySelector('button[type=submit]:not([name], [data-kind])');
  if (!form || !button) return;
  const label = form.dataset[new FormData(form).get('when') === 'later' ? 'sendLater' : 'sendNow'] ?? '';
  // Pressing the button ends a field's edit, and a browser may drop a click whose text is replaced meanwhile.
  if (button.textContent !== label) button.textContent = label;
}

export function startMailPreview(): void {
  nameButton();
  for (const event of ['change', 'turbo:load']) document.addEventListener(event, nameButton);
  document.addEventListener('input', ({ target }) => {
    const form = target instanceof Element && target.closest<HTMLFormElement>('form[data-mailing]');
    if (!form) return;
    clearTimeout(timer);
    // Without an answer, the last preview stays, and the « Aperçu » button still works.
    timer = setTimeout(() => refresh(form).catch(() => {}), pauseMs);
  });
  document.addEventListener('submit', () => {
    clearTimeout(timer);
    running?.abort();
  });
}
