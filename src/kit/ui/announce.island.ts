/** A screen reader ignores a live region that arrives with its text. */
const delayMs = 150;
/** The text is then removed, so that nobody meets it while reading the page. */
const keptMs = 3_000;

const region = Object.assign(document.createElement('div'), { className: 'visually-hidden' });
// In a narrow window a side panel hides the rest of the page, and a hidden region is not read.
region.style.visibility = 'visible';
region.setAttribute('aria-live', 'polite');
region.setAttribute('aria-atomic', 'true');
region.addEventListener('turbo:before-morph-element', (event) => event.preventDefault());
document.addEventListener('turbo:before-cache', () => region.remove());

let timer: ReturnType<typeof setTimeout> | undefined;
let lastSaid = '';

/** Has a screen reader say a text that is not on the page. A later text replaces one that is still waiting. */
export function announce(text: string): void {
  clearTimeout(timer);
  region.textContent = '';
  if (!region.isConnected) document.body.append(region);
  timer = setTimeout(() => {
    // Orca drops a message that is the same as the one before.
    lastSaid = text === lastSaid ? `${text}\u00a0` : text;
    region.textContent = lastSaid;
    timer = setTimeout(() => region.replaceChildren(), keptMs);
  }, delayMs);
}
