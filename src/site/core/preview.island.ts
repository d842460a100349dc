// The switches of `SitePreview`. They keep their state from one page of the editor to the next.

const chosen: { isPhone: boolean; address?: string | undefined } = { isPhone: false };

export function startSitePreview(): void {
  document.addEventListener('click', ({ target }) => {
    const button = (target as Element).closest?.<HTMLElement>('.site-preview button');
    if (!button) return;
    if (button.dataset['address']) chosen.address = button.dataset['address'];
    else chosen.isPhone = !chosen.isPhone;
    applyChoices();
  });
  // A frame's `load` does not bubble.
  document.addEventListener('load', ({ target }) => prepare(target), true);
  document.addEventListener('turbo:render', applyChoices);
  // A form that leads back to its own page keeps the frame, which would show the site as it was.
  document.addEventListener('turbo:morph', () =>
    document.querySelector<HTMLIFrameElement>('.site-preview iframe')?.contentWindow?.location.reload(),
  );
  prepare(document.querySelector('.site-preview iframe'));
}

function applyChoices(): void {
  const frame = document.querySelector<HTMLIFrameElement>('.site-preview iframe');
  if (!frame) return;
  document.querySelector('.site-preview [data-phone]')?.setAttribute('aria-pressed', String(chosen.isPhone));
  const buttons = [...document.querySelectorAll<HTMLElement>('.site-preview [data-address]')];
  const pressed = buttons.find((one) => one.dataset['address'] === chosen.address);
  if (pressed && chosen.address && pressed.ariaPressed !== 'true') {
    for (const one of buttons) one.ariaPressed = String(one === pressed);
    // Setting `src` would add a step to the browser's history.
    frame.contentWindow?.location.replace(chosen.address);
  } else prepare(frame);
}

/** Its links and forms lead nowhere, since no other page may be framed. The chosen section is outlined. */
function prepare(frame: EventTarget | null): void {
  if (!(frame instanceof HTMLIFrameElement)) return;
  const [preview, page] = [frame.closest<HTMLElement>('.site-preview'), frame.contentDocument];
  if (!preview || !page?.querySelector('main')) return;
  for (const event of ['click', 'submit']) page.addEventListener(event, stayOnPage, true);
  const shown = page.querySelector(`[data-section="${CSS.escape(preview.dataset['shown'] ?? '')}"]`);
  shown?.classList.add('previewed');
  // `scrollIntoView` would scroll the editor too.
  if (shown) page.documentElement.scrollTop += shown.getBoundingClientRect().top - 120;
  frame.dispatchEvent(new Event('preview:ready', { bubbles: true }));
}

function stayOnPage(event: Event): void {
  if (event.type === 'submit' || (event.target as Element).closest('a')) event.preventDefault();
}
