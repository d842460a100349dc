// A page that redraws itself must not lose a click, or give it to another button.

/** A press held for longer than this no longer delays the page. */
const longestPressMs = 1_000;

export function keepClicks(): void {
  waitForRelease();
  replaceChangedButtons();
  dropOvertakenAnswer();
}

/** When a form is sent while the answer to the previous one is being read, Turbo still draws that answer, which cancels the new form. */
function dropOvertakenAnswer(): void {
  let answered: string | undefined;
  let isOvertaken = false;
  document.addEventListener('turbo:submit-start', () => {
    isOvertaken = answered !== undefined;
  });
  const noteAnswer = (event: Event): void => {
    answered = answerOf(event)?.location.href;
    isOvertaken = false;
  };
  // Not on `turbo:submit-end`: in WebKit, the answer's visit may begin before that event.
  document.addEventListener('turbo:before-fetch-response', (event) => {
    if (event.target instanceof HTMLFormElement) noteAnswer(event);
  });
  document.addEventListener('turbo:submit-end', (event) => {
    if (!answerOf(event)) noteAnswer(event);
  });
  // A link that is followed meanwhile is the reader's choice.
  document.addEventListener('turbo:click', () => {
    isOvertaken = false;
  });
  document.addEventListener('turbo:before-visit', (event) => {
    if (isOvertaken && (event as CustomEvent<{ url: string }>).detail.url === answered)
      event.preventDefault();
    answered = undefined;
  });
}

function answerOf(event: Event): { readonly location: URL } | undefined {
  return (event as CustomEvent<{ fetchResponse?: { location: URL } }>).detail.fetchResponse;
}

/** A browser fires no click when the button moves or goes between the press and the release. */
function waitForRelease(): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const waiting: (() => void)[] = [];
  const releaseIn = (ms: number): void => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      timer = undefined;
      for (const resume of waiting.splice(0)) resume();
    }, ms);
  };
  // The click follows the release in the same task, so it comes before the timer.
  const release = (): void => {
    if (timer !== undefined) releaseIn(0);
  };
  document.addEventListener('pointerdown', () => releaseIn(longestPressMs), true);
  for (const name of ['mouseup', 'pointercancel']) document.addEventListener(name, release, true);
  document.addEventListener('turbo:before-render', (event) => {
    if (timer === undefined) return;
    event.preventDefault();
    waiting.push((event as CustomEvent<{ resume: () => void }>).detail.resume);
  });
}

/**
 * Morphing reuses elements by position, so the focused « End » of one speaker could become « Start » of the next.
 * A button that would do something else is a new element, without the focus.
 */
function replaceChangedButtons(): void {
  document.addEventListener('turbo:before-morph-element', (event) => {
    const { target } = event;
    const fresh = (event as CustomEvent<{ newElement?: Element }>).detail.newElement;
    if (!(target instanceof HTMLFormElement) || !fresh || effectOf(target) === effectOf(fresh)) return;
    for (const button of target.querySelectorAll('button')) button.replaceWith(button.cloneNode(true));
  });
}

function effectOf(form: Element): string {
  const buttons = [...form.querySelectorAll('button')].map(({ name, value }) => [name, value]);
  return JSON.stringify([form.getAttribute('action'), buttons]);
}
