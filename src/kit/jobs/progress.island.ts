// Shows a job's progress in place. Loading the page again each second would take the focus from its reader.
import { progressHeader } from './progress-header.ts';

const followed = '.progress[data-followed]';
const pauseMs = 1_000;
/** The bar moves at each answer, and the sentence less often, so that a screen reader can say something else. */
const answersPerSentence = 5;
/** Not 503, which is also how Totem refuses a job. */
const proxyFailures = [502, 504];

/** A progress page always comes by a full load. */
export function startProgress(): void {
  const shown = document.querySelector(followed);
  if (!shown) return;
  const leaving = new AbortController();
  document.addEventListener('turbo:visit', () => leaving.abort());
  const start = (): void => {
    // Cancels the reload that the `Refresh` header asks for, which the browser plans once the page has loaded.
    setTimeout(() => leaving.signal.aborted || window.stop());
    void follow(shown, leaving.signal);
  };
  if (document.readyState === 'complete') start();
  else addEventListener('load', start);
}

async function follow(shown: Element, signal: AbortSignal): Promise<void> {
  for (let count = 1; !signal.aborted; count++) {
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    // A redirect is left to the reload: the page that it leads to may be given only once.
    const html = await fetch(location.href, {
      redirect: 'manual',
      signal,
      headers: { [progressHeader]: '1' },
    })
      .then((answer) => (proxyFailures.includes(answer.status) ? null : answer.text()))
      .catch(() => null);
    if (html === null) continue;
    const page = new DOMParser().parseFromString(html, 'text/html');
    const fresh = page.querySelector(followed);
    if (!fresh || page.title !== document.title) return location.reload();
    showBar(shown, fresh);
    if (count % answersPerSentence === 0) showSentence(shown, fresh);
  }
}

function showBar(shown: Element, fresh: Element): void {
  const bar = shown.querySelector('progress');
  const value = fresh.querySelector('progress')?.getAttribute('value');
  if (value) bar?.setAttribute('value', value);
  else bar?.removeAttribute('value');
}

function showSentence(shown: Element, fresh: Element): void {
  const sentence = shown.querySelector('p');
  const text = fresh.querySelector('p')?.textContent ?? '';
  if (sentence && sentence.textContent !== text) sentence.textContent = text;
}
